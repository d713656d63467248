#include <set>

#include "sales/booking/decide.h"
#include "sales/live_catalog/itinerary_of.h"

namespace chepiao {

// A departure that has left the book is described too, for the orders in the read model.
result<outcome> decide(book const& b, sale const& s, describe_departures const& asked, instant) {
  if (asked.departures.size() > describe_departures::kAtOnceMax) {
    return refuse(refusal_code::invalid_field, "departures");
  }
  auto out = outcome{};
  for (auto const id : std::set<departure_id>{asked.departures.begin(), asked.departures.end()}) {
    auto const* const train = s.rules.schedule.find(id.service);
    auto const* const row = b.find(id);
    if (train != nullptr && (row == nullptr || !row->route.run)) {
      out.events.emplace_back(
          departure_described{id, itinerary_of(s.rules.schedule, *train, id.day)});
    }
  }
  return out;
}

}  // namespace chepiao
