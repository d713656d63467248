#include "catalog/routing/planner_search.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "catalog/timetable/position.h"

namespace chepiao {
planner_search::planner_search(timetable const& schedule,
                               planner_network const& network,
                               change_rules const& rules,
                               journey_question const& question,
                               leg_filter const& filter)
    : schedule_{schedule},
      network_{network},
      question_{question},
      filter_{filter},
      wait_max_s_{static_cast<std::int32_t>(rules.wait_max.count())},
      duration_max_s_{static_cast<std::int32_t>(rules.duration_max.count())},
      days_{schedule, network, question.from, question.date, question.not_before, duration_max_s_} {
}

std::vector<planned_journey> planner_search::run() {
  set_ends();
  set_departures();
  if (departures_.empty() || ends_.runs_in.empty()) {
    return {};
  }
  front_.emplace(departures_.size());
  bounds_.emplace(network_, ends_, question_.changes_max);
  for (auto leg = std::size_t{1}; leg <= question_.changes_max + 1; ++leg) {
    round(leg);
  }
  return best();
}

void planner_search::set_ends() {
  auto const stations = schedule_.stations.size();
  ends_.origin.resize(stations);
  ends_.destination.resize(stations);
  auto const mark = [&](std::vector<station_id> const& named, std::vector<std::uint8_t>& marks,
                        grouped<std::uint32_t> const& runs, std::vector<std::uint32_t>& out) {
    for (auto const id : named) {
      if (position(id) < stations && marks[position(id)] == 0) {
        marks[position(id)] = 1;
        auto const here = runs.of(position(id));
        out.insert(out.end(), here.begin(), here.end());
      }
    }
    std::ranges::sort(out);
    auto const doubles = std::ranges::unique(out);
    out.erase(doubles.begin(), doubles.end());
  };
  mark(question_.from, ends_.origin, network_.boarding, runs_out_);
  mark(question_.to, ends_.destination, network_.alighting, ends_.runs_in);
}

void planner_search::set_departures() {
  constexpr auto kOverdueMaxSeconds = 24 * 3600;
  auto const waits_for_late_trains = question_.delays != nullptr && days_.has_begun();
  auto const earliest = days_.from_s() - (waits_for_late_trains ? kOverdueMaxSeconds : 0);
  for (auto const position_of_run : runs_out_) {
    auto const& run = network_.runs[position_of_run];
    auto const stops = network_.stops_of(run);
    auto const add = [&](std::int32_t day, std::int32_t start) {
      auto const id = departure_id{run.service, days_.date_of(day)};
      for (auto i = std::size_t{0}; i < stops.size(); ++i) {
        auto const& stop = stops[i];
        auto const at = start + stop.departs_s;
        if (stop.boards && ends_.origin[stop.station] != 0 && at >= earliest &&
            may_begin({id, static_cast<stop_index>(i)}, stop.station, at)) {
          departures_.push_back(at);
        }
      }
    };
    days_.each(run, stops.front(), stops.back(), earliest, days_.until_s(), add);
  }
  std::ranges::sort(departures_);
  auto const doubles = std::ranges::unique(departures_);
  departures_.erase(doubles.begin(), doubles.end());
}

bool planner_search::may_begin(train_stop departure,
                               std::uint32_t station,
                               std::int32_t departs_s) const {
  if (departs_s >= days_.from_s()) {
    return days_.may_begin(station, departs_s) &&
           (question_.delays == nullptr ||
            days_.at(departs_s) + question_.delays->early_departure(departure) >=
                question_.not_before);
  }
  return question_.delays != nullptr && days_.has_begun() &&
         question_.delays->departure_delay(departure).count() >= days_.from_s() - departs_s &&
         days_.may_begin(station, days_.from_s());
}

void planner_search::round(std::size_t leg) {
  arrived_.emplace_back();
  changing_.emplace_back();
  gather(leg);
  extend(leg, goal::destination);
  if (leg == question_.changes_max + 1) {
    return;
  }
  if (!arrived_.back().empty()) {
    gather(leg);  // less is of use now
  }
  if (leg == question_.changes_max) {  // one more leg is allowed
    last_legs_.emplace(network_, ends_, days_, departures_.front(),
                       days_.until_s() + duration_max_s_);
  }
  extend(leg, goal::change);
}

void planner_search::gather(std::size_t leg) {
  if (leg == 1) {
    return;
  }
  auto const& before = changing_[leg - 2];
  auto const& after = bounds_->after_arrival(question_.changes_max + 2 - leg);
  auto wanted = std::vector<std::uint8_t>(before.size());
  for (auto i = std::size_t{0}; i < before.size(); ++i) {
    auto const& l = before[i];
    wanted[i] = useless(l.rank, l.arrives_s + after[l.station]) ? 0 : 1;
  }
  arrivals_.emplace(network_, before, wanted, departures_, question_.date, question_.delays);
}

void planner_search::extend(std::size_t leg, goal g) {
  if (leg > 1 && arrivals_->empty()) {
    return;
  }
  set_before(leg);
  set_after(leg, g);
  if (g == goal::destination || leg == 1) {
    for (auto const run : g == goal::destination ? ends_.runs_in : runs_out_) {
      extend_run(run, leg);
    }
    return;
  }
  for (auto run = std::uint32_t{0}; run < network_.runs.size(); ++run) {
    extend_run(run, leg);
  }
}

void planner_search::set_before(std::size_t leg) {
  if (leg > 1) {
    before_s_ = arrivals_->soonest_s();
  }
  before_s_.resize(ends_.origin.size());
  for (auto s = std::size_t{0}; s < before_s_.size(); ++s) {
    if ((leg == 1) != (ends_.origin[s] != 0)) {
      before_s_[s] = planner_network::kNever;
    }
  }
}

void planner_search::set_after(std::size_t leg, goal g) {
  to_end_ = g == goal::destination;
  if (!to_end_) {
    after_s_ = bounds_->after_arrival(question_.changes_max + 1 - leg);
  }
  after_s_.resize(ends_.origin.size());
  for (auto s = std::size_t{0}; s < after_s_.size(); ++s) {
    if (to_end_) {
      after_s_[s] = ends_.destination[s] != 0 ? 0 : planner_network::kNever;
    } else if (ends_.destination[s] != 0 || ends_.origin[s] != 0) {
      after_s_[s] = planner_network::kNever;
    }
  }
}

void planner_search::extend_run(std::uint32_t run, std::size_t leg) {
  auto const stops = network_.stops_of(network_.runs[run]);
  auto const first = std::ranges::find_if(stops, [&](auto const& stop) { return may_board(stop); });
  auto last = stops.end();
  while (last != first && !may_alight(*(last - 1))) {
    --last;
  }
  if (last - first < 2) {
    return;
  }
  auto r = ride{.run = run,
                .first = static_cast<std::uint16_t>(first - stops.begin()),
                .last = static_cast<std::uint16_t>(last - stops.begin() - 1)};
  set_run_after({stops.begin(), last}, leg);
  auto const earliest = leg == 1 ? departures_.front() : arrivals_->earliest_s();
  auto const latest = leg == 1 ? days_.until_s() : arrivals_->latest_s() + wait_max_s_;
  days_.each(network_.runs[run], stops[r.first], stops[r.last], earliest, latest,
             [&](std::int32_t day, std::int32_t start) {
               r.day = day;
               r.start_s = start;
               travel(r, leg);
             });
}

void planner_search::set_run_after(std::span<planner_network::stop const> stops, std::size_t leg) {
  run_after_s_.resize(stops.size());
  auto ends = planner_network::kNever;
  for (auto i = stops.size(); i > 0; --i) {
    auto const& stop = stops[i - 1];
    run_after_s_[i - 1] = ends;
    if (leads_back(stop, leg)) {
      ends = planner_network::kNever;
    } else if (may_alight(stop)) {
      ends = std::min(ends, stop.arrives_s + after_s_[stop.station]);
    }
  }
}

void planner_search::travel(ride const& r, std::size_t leg) {
  auto const stops = network_.stops_of(network_.runs[r.run]);
  auto useful = std::size_t{0};  // the lowest rank that betters anything from here on
  aboard_.clear();
  for (auto i = r.first; i <= r.last; ++i) {
    if (leads_back(stops[i], leg)) {
      aboard_.clear();
      useful = 0;
      continue;
    }
    if (!aboard_.empty() && may_alight(stops[i])) {
      alight(r, i, leg);
    }
    if (!may_board(stops[i]) || run_after_s_[i] == planner_network::kNever) {
      continue;
    }
    useful = front_->first_useful(r.start_s + run_after_s_[i], useful);
    auto const left_s = r.start_s + stops[i].departs_s - before_s_[stops[i].station];
    if (useful < departures_.size() && departures_[useful] <= left_s) {
      board(r, i, leg);
    }
  }
}

// Later legs do not call at the origin.
bool planner_search::leads_back(planner_network::stop const& stop, std::size_t leg) const {
  return leg > 1 && ends_.origin[stop.station] != 0;
}

bool planner_search::may_board(planner_network::stop const& stop) const {
  return stop.boards && before_s_[stop.station] != planner_network::kNever;
}

bool planner_search::may_alight(planner_network::stop const& stop) const {
  return stop.alights && after_s_[stop.station] != planner_network::kNever;
}

void planner_search::board(ride const& r, std::uint16_t stop, std::size_t leg) {
  auto const& here = network_.stops_of(network_.runs[r.run])[stop];
  auto const at = r.start_s + here.departs_s;
  auto made = boarding{.stop = stop};
  auto const departure = train_stop{
      .departure = {network_.runs[r.run].service, days_.date_of(r.day)}, .stop = stop_index{stop}};
  if (leg == 1) {
    // A delay that was announced during this search has no rank.
    auto const rank = std::ranges::lower_bound(departures_, at);
    if (rank == departures_.end() || *rank != at || !may_begin(departure, here.station, at)) {
      return;
    }
    made.rank = static_cast<std::uint32_t>(rank - departures_.begin());
  } else {
    auto const found = arrivals_->best_for(departure, here.station, at, wait_max_s_);
    if (!found || useless(found->rank, r.start_s + run_after_s_[stop])) {
      return;
    }
    made.rank = found->rank;
    made.before = found->label;
    made.wait_s = found->wait_s;
  }
  // The best first; among equals who waits longer, as the train before may be late.
  auto const better = [](boarding const& a, boarding const& b) {
    return std::tie(b.rank, b.wait_s) < std::tie(a.rank, a.wait_s);
  };
  aboard_.insert(std::ranges::upper_bound(aboard_, made, better), made);
}

void planner_search::alight(ride const& r, std::uint16_t stop, std::size_t leg) {
  auto const& run = network_.runs[r.run];
  auto const& here = network_.stops_of(run)[stop];
  auto const arrives = r.start_s + here.arrives_s;
  auto ends = arrives + after_s_[here.station];
  if (last_legs_ && !to_end_ && !useless(aboard_.front().rank, ends)) {
    ends = last_legs_->ends_s(here.station, arrives);
  }
  for (auto const& b : aboard_) {
    if (useless(b.rank, ends)) {
      return;  // so are those behind it
    }
    auto const id = departure_id{run.service, days_.date_of(r.day)};
    if (filter_ && !filter_(id, stop_index{b.stop}, stop_index{stop})) {
      continue;
    }
    auto const* const delays = question_.delays;
    auto const delay_s = static_cast<std::int32_t>(
        delays != nullptr ? delays->late_arrival({id, stop_index{stop}}).count() : 0);
    (to_end_ ? arrived_ : changing_)[leg - 1].push_back({.station = here.station,
                                                         .arrives_s = arrives,
                                                         .rank = b.rank,
                                                         .before = b.before,
                                                         .run = r.run,
                                                         .day = r.day,
                                                         .from = b.stop,
                                                         .to = stop,
                                                         .delay_s = delay_s});
    if (to_end_) {
      front_->add(b.rank, arrives + delay_s);
    }
    return;
  }
}

// Does it last too long for who left at that rank, or is nobody at the destination sooner by it?
bool planner_search::useless(std::uint32_t rank, std::int32_t ends_s) const {
  // ends_s may be kNever, and a departure east of the operator is negative.
  return std::int64_t{ends_s} - departures_[rank] > duration_max_s_ || front_->beats(rank, ends_s);
}

std::vector<planned_journey> planner_search::best() {
  auto out = std::vector<planned_journey>{};
  auto seen = planner_front{departures_.size()};
  for (auto leg = std::size_t{1}; leg <= arrived_.size(); ++leg) {
    auto& labels = arrived_[leg - 1];
    std::ranges::stable_sort(labels, [](planner_label const& a, planner_label const& b) {
      return std::pair{a.expected_s(), b.rank} < std::pair{b.expected_s(), a.rank};
    });
    for (auto const& l : labels) {
      if (!seen.beats(l.rank, l.expected_s())) {
        seen.add(l.rank, l.expected_s());
        out.push_back(journey_of(leg, l));
      }
    }
  }
  std::ranges::stable_sort(out, {}, [](planned_journey const& j) {
    return std::tuple{j.departs(), j.changes(), j.arrives()};
  });
  return out;
}

planned_journey planner_search::journey_of(std::size_t leg, planner_label const& last) const {
  auto out = planned_journey{};
  out.legs.push_back(leg_of(last));
  for (auto before = last.before; before != planner_label::kNone;) {
    --leg;
    auto const& l = changing_[leg - 1][before];
    out.legs.push_back(leg_of(l));
    before = l.before;
  }
  std::ranges::reverse(out.legs);
  return out;
}

direct_journey planner_search::leg_of(planner_label const& l) const {
  auto const& run = network_.runs[l.run];
  return {
      .departure = {run.service, days_.date_of(l.day)},
      .from = stop_index{l.from},
      .to = stop_index{l.to},
      .departs = days_.at(days_.start_of(run, l.day) + network_.stops_of(run)[l.from].departs_s),
      .arrives = days_.at(l.arrives_s)};
}

}  // namespace chepiao
