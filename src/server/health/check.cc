#include "server/health/check.h"

#include <array>
#include <exception>

#include "platform/base/enum_table.h"
#include "platform/base/failure.h"

namespace chepiao::health {

std::string_view name_of(level of) {
  constexpr auto kNames = std::to_array<std::string_view>({"ok", "notice", "warning", "critical"});
  return enum_entry(kNames, of);
}

std::optional<finding> run_check(check const& what) {
  try {
    return what.run();
  } catch (std::exception const& e) {
    report_failure("the health check " + what.name, e);
    return finding{level::warning, {"无法检查，请查看日志", "Cannot be checked, see the log"}};
  }
}

}  // namespace chepiao::health
