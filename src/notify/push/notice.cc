#include "notify/push/notice.h"

#include <algorithm>
#include <array>
#include <utility>

#include "platform/base/enum_table.h"

namespace chepiao::channels {
namespace {

constexpr auto kNames =
    std::to_array<std::string_view>({"ordered", "waiting", "seats_seen", "sign_in_needed",
                                    "trouble", "over",    "test",       "trip_changed",
                                    "alert"});

}  // namespace

std::string_view name_of(event what) {
  return enum_entry(kNames, what);
}

std::optional<event> event_named(std::string_view name) {
  auto const* const at = std::ranges::find(kNames, name);
  return at == kNames.end() ? std::nullopt : std::optional{static_cast<event>(at - kNames.begin())};
}

}  // namespace chepiao::channels
