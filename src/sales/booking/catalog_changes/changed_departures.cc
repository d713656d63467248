#include "sales/booking/catalog_changes/changed_departures.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "catalog/timetable/english_name.h"
#include "catalog/timetable/position.h"
#include "sales/booking/catalog_changes/same_services.h"
#include "sales/booking/catalog_changes/successors.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/state/book.h"
#include "sales/booking/state/recorded_route.h"

namespace chepiao {
namespace {

// Compares open departures with a timetable. Selling waits meanwhile, so whatever departures have
// in common is looked at once.
class route_comparer {
 public:
  explicit route_comparer(timetable const& schedule)
      : schedule_{schedule},
        services_(schedule.services.size()),
        stations_(schedule.stations.size()) {}

  bool is_unchanged(service const& train, departure_row const& row) {
    auto& known = services_[position(train.id)];
    if (known.run != row.route.run.get()) {
      known = {.run = row.route.run.get(),
               .layout = schedule_.layout_hash(train),
               .is_same = is_same_run(train, row)};
    }
    return known.is_same && row.route.day_start == day_start(train, row.id.day) &&
           (row.stock->formation().empty() ? row.layout == known.layout
                                           : is_as_opened(schedule_, train, row));
  }

 private:
  struct compared_service {
    itinerary const* run = nullptr;
    std::uint64_t layout = 0;
    bool is_same = false;
  };
  struct compared_station {
    std::optional<std::string> name_en;
    std::optional<std::int32_t> offset_s;  // one that its zone was seen to have
  };

  instant day_start(service const& train, service_day day) {
    if (train.keeps_clock_time) {
      return schedule_.service_start(train, day);
    }
    auto const [at, is_new] = day_starts_.try_emplace({train.zone, day});
    if (is_new) {
      at->second = schedule_.service_start(train, day);
    }
    return at->second;
  }

  bool is_same_station(itinerary_stop const& stop, instant departs) {
    auto const& facts = stop.station;
    auto const& place = schedule_.stations[position(facts.id)];
    auto& known = stations_[position(facts.id)];
    if (!known.name_en) {
      known.name_en = english_name(place);
    }
    if (known.offset_s != stop.departure_offset_s) {
      if (schedule_.utc_offset(facts.id, departs) != seconds{stop.departure_offset_s}) {
        return false;
      }
      known.offset_s = stop.departure_offset_s;
    }
    return facts.code == place.code && facts.name == place.name && facts.name_en == known.name_en;
  }

  bool is_same_run(service const& train, departure_row const& row) {
    auto const& run = *row.route.run;
    auto const is_same_stop = [&](itinerary_stop const& stop, call const& at) {
      return has_times_of(stop, at) && stop.boards == at.boards && stop.alights == at.alights &&
             is_same_station(stop, row.route.day_start + seconds{stop.departs_s});
    };
    return run.numbers == train.numbers && run.kind == train.kind &&
           std::ranges::equal(run.stops, train.calls, is_same_stop);
  }

  timetable const& schedule_;
  std::vector<compared_service> services_;
  std::vector<compared_station> stations_;
  std::map<std::pair<std::uint32_t, service_day>, instant> day_starts_;  // by zone and day
};

void attach_wishes(book const& b, std::vector<changed_departure>& changed) {
  b.waitlist().visit_rows([&](std::uint32_t order, waiting_row const& row) {
    for (auto i = std::size_t{0}; i < row.wishes.size(); ++i) {
      auto const id = row.wishes[i].departure;
      auto const at = std::ranges::lower_bound(changed, id, {}, &changed_departure::id);
      if (at != changed.end() && at->id == id) {
        at->wishes.push_back({.order = order, .index = static_cast<std::uint16_t>(i)});
      }
    }
  });
}

}  // namespace

std::vector<changed_departure> changed_departures(
    book const& b, timetable const& schedule, std::optional<followed_timetable> const& followed) {
  auto out = std::vector<changed_departure>{};
  auto not_running = std::vector<departure_row const*>{};
  auto comparer = route_comparer{schedule};
  auto const is_same = followed ? same_services(followed->schedule, schedule) : std::vector<bool>{};
  auto const is_known_unchanged = [&](departure_row const& row) {
    return followed && !row.withdrawn && is_same[position(row.id.service)] &&
           followed->schedule.runs(row.id) && !std::ranges::binary_search(followed->except, row.id);
  };
  b.visit_departures([&](departure_row const& row) {
    auto const runs = schedule.runs(row.id);
    if (!row.stock || (runs && is_known_unchanged(row)) || recorded_route(row) == nullptr) {
      return;
    }
    if (!runs) {
      not_running.push_back(&row);
    } else if (row.withdrawn || !comparer.is_unchanged(*schedule.find(row.id.service), row)) {
      out.push_back({.id = row.id, .run_by = row.id});
    }
  });
  std::ranges::sort(not_running, {}, &departure_row::id);
  auto const successors = find_successors(b, schedule, not_running);
  for (auto i = std::size_t{0}; i < not_running.size(); ++i) {
    if (successors[i] || !not_running[i]->is_cancelled()) {
      out.push_back({.id = not_running[i]->id, .run_by = successors[i]});
    }
  }
  std::ranges::sort(out, {}, &changed_departure::id);
  if (!out.empty()) {
    attach_wishes(b, out);
  }
  return out;
}

}  // namespace chepiao
