#include "sales/booking/waitlist/release_watch.h"

namespace chepiao {

void release_watch::await(departure_id id, std::optional<instant> at) {
  if (auto const known = times_.find(id); known != times_.end()) {
    in_order_.erase({known->second, id});
    times_.erase(known);
  }
  if (at) {
    times_.emplace(id, *at);
    in_order_.emplace(*at, id);
  }
}

std::optional<instant> release_watch::next() const {
  return in_order_.empty() ? std::nullopt : std::optional{in_order_.begin()->first};
}

std::optional<departure_id> release_watch::due(instant now) const {
  if (in_order_.empty() || in_order_.begin()->first > now) {
    return std::nullopt;
  }
  return in_order_.begin()->second;
}

}  // namespace chepiao
