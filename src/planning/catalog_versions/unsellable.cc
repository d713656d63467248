#include "planning/catalog_versions/unsellable.h"

#include <algorithm>

#include <boost/json/value_from.hpp>

#include "catalog/fare/unpriced_services.h"
#include "sales/event/itinerary.h"

namespace chepiao {

unsellable_list unsellable_in(catalog_bundle const& content, instant now) {
  auto const& schedule = *content.schedule;
  auto const all = unpriced_services(*content.prices, schedule, schedule.today(now));
  auto const names = [&](std::vector<station_id> const& stations) {
    auto out = std::vector<std::string>{};
    for (auto const id : stations) {
      out.push_back(schedule.find(id)->name);
    }
    return out;
  };
  auto out = unsellable_list{.count = all.size()};
  for (auto const& each : std::span{all}.first(std::min(all.size(), unsellable_list::kListedMax))) {
    auto const& run = *schedule.find(each.id);
    out.listed.push_back(
        {train_title(run.numbers), run.key, each.has_no_fare, names(each.from), names(each.to)});
  }
  return out;
}

boost::json::object unsellable_json(unsellable_list const& list) {
  auto services = boost::json::array{};
  for (auto const& each : list.listed) {
    services.push_back(boost::json::object{{"service", each.train},
                                           {"key", each.key},
                                           {"no_fare", each.has_no_fare},
                                           {"no_fare_from", boost::json::value_from(each.from)},
                                           {"no_fare_to", boost::json::value_from(each.to)}});
  }
  return {{"count", list.count}, {"services", std::move(services)}};
}

}  // namespace chepiao
