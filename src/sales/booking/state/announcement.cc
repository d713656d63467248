#include "sales/booking/state/announcement.h"

#include <utility>

#include "catalog/timetable/call_times.h"
#include "platform/base/presale.h"
#include "sales/booking/departures/check_operation.h"

namespace chepiao {

result<announced_departure> check_announcement(book const& b,
                                               sale const& s,
                                               departure_id id,
                                               instant now) {
  auto there = TRY(check_operation(b, s, id, {}, now));
  auto const& schedule = s.rules.schedule;
  if (id.day - schedule.today(now) >= kPresaleDaysMax) {
    return refuse(refusal_code::not_on_sale, "departure_id");
  }
  auto const* const row = there.events.empty() ? b.find(id) : nullptr;
  auto out = announced_departure{.opening = std::move(there.events), .row = row, .stations = {}};
  if (row != nullptr && row->route.run) {
    for (auto const& each : row->route.run->stops) {
      out.stations.push_back(each.station.id);
      out.times.push_back({each.arrives_s, each.departs_s});
    }
  } else if (auto const* const train = schedule.find(id.service)) {
    for (auto const& each : train->calls) {
      out.stations.push_back(each.at);
      out.times.push_back({arrival_s(each), departure_s(each)});
    }
  }
  if (row != nullptr && row->stops != out.stations.size()) {  // release 0.1.0 sold other stops
    return refuse(refusal_code::not_on_sale, "departure_id");
  }
  return out;
}

result<std::size_t> announced_departure::find(stop_ref stop,
                                              std::size_t first,
                                              char const* field) const {
  auto const given = std::size_t{std::to_underlying(stop.index)};
  if (first <= given && given < stations.size() && stations[given] == stop.station) {
    return given;
  }
  for (auto i = first; i < stations.size(); ++i) {
    if (stations[i] == stop.station) {
      return i;
    }
  }
  return refuse(refusal_code::not_served, field);
}

}  // namespace chepiao
