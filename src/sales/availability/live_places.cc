#include "sales/availability/live_places.h"

#include <chrono>

namespace chepiao {

place_counts live_places::of(service const& run, departure_id id, free_counts const* counts) const {
  auto out = place_counts{.schedule = schedule, .limits = limits, .counts = counts};
  out.policy = quotas == nullptr ? nullptr : quotas->policy_for(id);
  if (out.policy != nullptr) {
    auto const leaves = schedule.departs_at(run, id.day, stop_index{});
    out.sale = {.stops = {},
                .channel = quotas->channel(sales_channel::web),
                .before_departure = std::chrono::ceil<seconds>(leaves - now)};
  }
  return out;
}

}  // namespace chepiao
