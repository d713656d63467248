#include "catalog/feed/finding_text.h"

#include <fmt/format.h>

#include "catalog/feed/remedies.h"
#include "platform/text/ascii.h"

namespace chepiao {

std::string finding_text(import_report::finding const& finding) {
  auto const line = finding.line == 0 ? std::string{} : fmt::format(":{}", finding.line);
  return blank_controls(fmt::format("{}{}{}{}: {}", finding.file, line,
                                    finding.file.empty() ? "" : ": ", finding.reason,
                                    finding.detail));
}

std::string remedy_lines(std::string_view code, std::string_view indent) {
  auto const remedy = remedy_for(code);
  return remedy ? fmt::format("\n{0}{1}\n{0}{2}", indent, remedy->en, remedy->zh) : std::string{};
}

}  // namespace chepiao
