#include "notify/push/notice.h"

#include <algorithm>
#include <array>
#include <utility>

namespace chepiao::channels {
namespace {

constexpr auto kNames =
    std::array<std::string_view, 8>{"ordered", "waiting", "seats_seen", "sign_in_needed",
                                    "trouble", "over",    "test",       "trip_changed"};
static_assert(kNames.size() == std::to_underlying(kLastEvent) + std::size_t{1});

}  // namespace

std::string_view name_of(event what) {
  return kNames.at(std::to_underlying(what));
}

std::optional<event> event_named(std::string_view name) {
  auto const* const at = std::ranges::find(kNames, name);
  return at == kNames.end() ? std::nullopt : std::optional{static_cast<event>(at - kNames.begin())};
}

}  // namespace chepiao::channels
