// The planner's search for slower journeys that are clearly cheaper.

#include <algorithm>
#include <cstdint>
#include <limits>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "catalog/routing/known_delays.h"
#include "catalog/routing/planner.h"
#include "catalog/routing/planner_days.h"
#include "catalog/routing/planner_network.h"
#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

constexpr auto kCheaperJourneysMax = std::size_t{5};
constexpr auto kNoPrice = std::numeric_limits<std::int64_t>::max() / 16;

// The highest price that is clearly cheaper than this one.
std::int64_t clearly_below(std::int64_t price) {
  return std::min(price - 1, 4 * price / 5);
}

struct priced_journey {
  planned_journey way;
  std::int64_t price = 0;
};

class cheaper_search {
 public:
  cheaper_search(planner_network const& network,
                 journey_question const& question,
                 leg_filter const& filter,
                 leg_price const& price)
      : network_{network},
        question_{question},
        filter_{filter},
        price_{price},
        days_{network.schedule,    network,
              question.from,       question.date,
              question.not_before, static_cast<std::int32_t>(network.rules.duration_max.count())},
        ends_(network.schedule.stations.size()) {
    for (auto const id : question.from) ends_[position(id)] = end::origin;
    for (auto const id : question.to) ends_[position(id)] = end::destination;
  }

  std::vector<planned_journey> run(std::span<planned_journey const> fastest) {
    auto listed = std::vector<priced_journey>{};
    auto shortest = milliseconds::max();
    for (auto const& way : fastest) {
      shortest = std::min(shortest, way.arrives() - way.departs());
      if (auto const price = price_of(way); price < kNoPrice) {
        listed.push_back({way, price});
        price_max_ = std::max(price_max_, clearly_below(price));
      }
    }
    if (listed.empty()) return {};
    auto const longest = std::min(std::chrono::ceil<seconds>(2 * shortest + std::chrono::hours{1}),
                                  network_.rules.duration_max);
    longest_s_ = static_cast<std::int32_t>(longest.count());
    find_candidates();
    std::ranges::stable_sort(candidates_, {}, [](priced_journey const& each) {
      return std::tuple{each.price, each.way.arrives() - each.way.departs(), each.way.departs()};
    });
    auto out = std::vector<planned_journey>{};
    for (auto& each : candidates_) {
      if (out.size() < kCheaperJourneysMax && is_worth_listing(each, listed)) {
        out.push_back(listed.emplace_back(std::move(each)).way);
        out.back().is_cheaper = true;
      }
    }
    return out;
  }

 private:
  enum class end : std::uint8_t { none, origin, destination };

  // A stretch of a run, which is priced when that is first needed.
  struct stretch {
    std::uint32_t run = 0;
    std::uint16_t from = 0;
    std::uint16_t to = 0;
    std::int64_t price = -1;
  };
  // A last leg on one day.
  struct onward_leg {
    std::int32_t departs_s = 0;
    std::int32_t arrives_s = 0;
    std::int32_t day = 0;
    std::uint32_t stretch = 0;
  };
  struct ride {
    stretch part;
    std::int32_t day = 0;
  };

  std::int64_t price_of(planned_journey const& way) const {
    auto sum = std::int64_t{0};
    for (auto const& leg : way.legs) {
      auto const price = price_(leg.departure, leg.from, leg.to);
      sum += price ? count(*price) : kNoPrice;
    }
    return sum;
  }

  departure_id id_of(std::uint32_t run, std::int32_t day) const {
    return {network_.runs[run].service, days_.date_of(day)};
  }

  std::int64_t price_of(stretch& part, std::int32_t day) const {
    if (part.price < 0) {
      auto const price = price_(id_of(part.run, day), stop_index{part.from}, stop_index{part.to});
      part.price = price ? count(*price) : kNoPrice;
    }
    return part.price;
  }

  direct_journey leg_of(ride const& on) const {
    auto const& run = network_.runs[on.part.run];
    auto const stops = network_.stops_of(run);
    auto const start = days_.start_of(run, on.day);
    return {.departure = id_of(on.part.run, on.day),
            .from = stop_index{on.part.from},
            .to = stop_index{on.part.to},
            .departs = days_.at(start + stops[on.part.from].departs_s),
            .arrives = days_.at(start + stops[on.part.to].arrives_s)};
  }

  bool may_take(direct_journey const& leg) const {
    return !filter_ || filter_(leg.departure, leg.from, leg.to);
  }

  std::vector<std::uint32_t> runs_at(grouped<std::uint32_t> const& runs,
                                     std::span<station_id const> stations) const {
    auto out = std::vector<std::uint32_t>{};
    for (auto const id : stations) {
      std::ranges::copy(runs.of(position(id)), std::back_inserter(out));
    }
    std::ranges::sort(out);
    out.erase(std::ranges::unique(out).begin(), out.end());
    return out;
  }

  void find_onward_legs() {
    auto all = std::vector<std::pair<std::uint32_t, onward_leg>>{};
    for (auto const index : runs_at(network_.alighting, question_.to)) {
      auto const& run = network_.runs[index];
      auto const stops = network_.stops_of(run);
      auto const first = stretches_.size();
      auto to = std::uint16_t{0};
      for (auto from = static_cast<std::uint16_t>(stops.size()); from-- > 0;) {
        auto const is = ends_[stops[from].station];
        if (is == end::none && to != 0 && stops[from].boards)
          stretches_.push_back({index, from, to});
        if (is == end::origin) to = 0;  // later legs do not pass it
        if (is == end::destination && stops[from].alights) to = from;
      }
      auto const add = [&](std::int32_t day, std::int32_t start) {
        for (auto i = first; i < stretches_.size(); ++i) {
          auto const& boarding = stops[stretches_[i].from];
          all.push_back({boarding.station,
                         {start + boarding.departs_s, start + stops[stretches_[i].to].arrives_s,
                          day, static_cast<std::uint32_t>(i)}});
        }
      };
      days_.each(run, stops.front(), stops.back(), days_.from_s(), days_.until_s() + longest_s_,
                 add);
    }
    onward_ = {ends_.size(), all};
    is_sorted_.resize(ends_.size());
  }

  std::span<onward_leg const> onward_from(std::uint32_t station) {
    auto const legs = onward_.of(station);
    if (!is_sorted_[station]) {
      is_sorted_[station] = true;
      std::sort(
          legs.data(), legs.data() + legs.size(), [](onward_leg const& a, onward_leg const& b) {
            return a.departs_s != b.departs_s ? a.departs_s < b.departs_s : a.stretch < b.stretch;
          });
    }
    return legs;
  }

  void find_candidates() {
    find_onward_legs();
    for (auto const index : runs_at(network_.boarding, question_.from)) {
      auto const& run = network_.runs[index];
      auto const stops = network_.stops_of(run);
      days_.each(run, stops.front(), stops.back(), days_.from_s(), days_.until_s(),
                 [&](std::int32_t day, std::int32_t start) { begin_with(index, day, start); });
    }
  }

  // Adds the direct journey of this departure, and its cheapest with a change.
  void begin_with(std::uint32_t run, std::int32_t day, std::int32_t start) {
    auto const stops = network_.stops_of(network_.runs[run]);
    auto from = std::optional<std::uint16_t>{};
    auto best = priced_journey{.way = {}, .price = kNoPrice};
    for (auto i = std::uint16_t{0}; i < static_cast<std::uint16_t>(stops.size()); ++i) {
      auto const& stop = stops[i];
      auto const is = ends_[stop.station];
      if (is == end::origin) {
        if (stop.boards && days_.may_begin(stop.station, start + stop.departs_s)) from = i;
        continue;
      }
      if (!from || !stop.alights) continue;
      auto first = ride{{run, *from, i}, day};
      if (is == end::destination) {
        if (price_of(first.part, day) <= price_max_ && may_take(leg_of(first))) {
          candidates_.push_back({{.legs = {leg_of(first)}}, first.part.price});
        }
        break;
      }
      change_from(first, start + stop.arrives_s, start + stops[*from].departs_s + longest_s_, best);
    }
    if (!best.way.legs.empty()) {
      best.price = price_of(best.way);  // each stretch was priced for one of its days
      candidates_.push_back(std::move(best));
    }
  }

  void change_from(ride& first,
                   std::int32_t arrives_s,
                   std::int32_t ends_by_s,
                   priced_journey& best) {
    auto const station = network_.stops_of(network_.runs[first.part.run])[first.part.to].station;
    auto const leaves_by_s = static_cast<std::int32_t>(
        std::min<std::int64_t>(ends_by_s, arrives_s + network_.rules.wait_max.count()));
    for (auto const& way : network_.onward.of(station)) {
      auto const legs = onward_from(way.station);
      for (auto each =
               std::ranges::lower_bound(legs, arrives_s + way.least_s, {}, &onward_leg::departs_s);
           each != legs.end() && each->departs_s <= leaves_by_s; ++each) {
        if (each->arrives_s > ends_by_s) continue;
        if (price_of(first.part, first.day) > price_max_) return;
        auto& part = stretches_[each->stretch];
        auto const price = first.part.price + price_of(part, each->day);
        if (price > best.price || price > price_max_ ||
            (price == best.price && days_.at(each->arrives_s) >= best.way.arrives())) {
          continue;
        }
        auto const a = leg_of(first);
        auto const b = leg_of({part, each->day});
        if (connects(way, a, b) && may_take(a) && may_take(b)) best = {{.legs = {a, b}}, price};
      }
    }
  }

  bool connects(planner_network::way const& way,
                direct_journey const& a,
                direct_journey const& b) const {
    auto const arrival = train_stop{a.departure, a.to};
    auto const departure = train_stop{b.departure, b.from};
    auto const least = seconds{network_.least_s(way, arrival, departure)};
    auto const scheduled = std::chrono::floor<seconds>(b.departs - a.arrives);
    if (a.departure == b.departure || scheduled < least) return false;
    auto const* const delays = question_.delays;
    if (delays == nullptr) return true;
    auto const late = delays->late_arrival(arrival);
    if (late == seconds{} && delays->early_departure(departure) == seconds{}) return true;
    auto const expected = scheduled - late + delays->departure_delay(departure);
    return expected >= least && !delays->is_missed(scheduled, expected);
  }

  static bool is_worth_listing(priced_journey const& one, std::span<priced_journey const> listed) {
    auto is_beaten = false;
    for (auto const& [way, price] : listed) {
      if (way.departs() >= one.way.departs() && way.arrives() <= one.way.arrives()) {
        if (one.price > clearly_below(price)) return false;
        is_beaten = true;
      }
    }
    return is_beaten;
  }

  planner_network const& network_;
  journey_question const& question_;
  leg_filter const& filter_;
  leg_price const& price_;
  planner_days days_;
  std::vector<end> ends_;        // by station
  std::int64_t price_max_ = -1;  // of a journey that is clearly cheaper than a listed one
  std::int32_t longest_s_ = 0;
  std::vector<stretch> stretches_;  // that end at the destination
  grouped<onward_leg> onward_;      // by station
  std::vector<bool> is_sorted_;
  std::vector<priced_journey> candidates_;
};

}  // namespace

std::vector<planned_journey> planner::cheaper(journey_question const& question,
                                              std::span<planned_journey const> fastest,
                                              leg_filter const& filter,
                                              leg_price const& price) const {
  if (fastest.empty() || question.changes_max == 0) {
    return {};
  }
  return cheaper_search{*network_, question, filter, price}.run(fastest);
}

}  // namespace chepiao
