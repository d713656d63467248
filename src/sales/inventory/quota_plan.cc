#include "sales/inventory/quota_plan.h"

#include <algorithm>
#include <utility>

#include "platform/base/check.h"

namespace chepiao {
namespace {

bool is_entitled(protection const& p, sale_request const& asked) {
  auto const segments = std::to_underlying(asked.stops.to) - std::to_underlying(asked.stops.from);
  auto const channel = std::to_underlying(asked.channel);
  CHECK(channel < kChannelsMax);
  return segments >= p.segments_min && ((p.channels >> channel) & 1U) != 0 &&
         (p.boards_at.empty() ||
          std::ranges::find(p.boards_at, asked.stops.from) != p.boards_at.end());
}

stretch common(protection const& p, stretch asked) {
  return p.part ? stretch{std::max(p.part->from, asked.from), std::min(p.part->to, asked.to)}
                : asked;
}

}  // namespace

std::uint16_t kept_seats(protection const& p, std::uint16_t seats, seconds before_departure) {
  auto const share = std::uint32_t{seats} * p.permille / 1000;
  auto const full = std::max(share, std::uint32_t{p.seats});
  auto left = std::uint32_t{1000};
  for (auto const& step : p.releases) {
    if (before_departure <= step.before) {
      left = step.left_permille;
    }
  }
  return static_cast<std::uint16_t>(std::min(full * left / 1000, std::uint32_t{seats}));
}

std::uint16_t static_quota::admitted(free_view const& seats,
                                     place_class_id place_class,
                                     sale_request const& asked) const {
  auto out = int{seats.free(asked.stops)};
  for (auto const& p : plan_.protections) {
    if ((p.place_class && *p.place_class != place_class) || is_entitled(p, asked)) {
      continue;
    }
    auto const kept = kept_seats(p, seats.seats(), asked.before_departure);
    if (kept == 0) {
      continue;
    }
    auto const guarded = common(p, asked.stops);
    for (auto at = std::to_underlying(guarded.from); at < std::to_underlying(guarded.to); ++at) {
      auto const segment = stretch{stop_index{at}, stop_index{static_cast<std::uint16_t>(at + 1)}};
      out = std::min(out, seats.free(segment) - kept);
    }
  }
  return static_cast<std::uint16_t>(std::max(out, 0));
}

}  // namespace chepiao
