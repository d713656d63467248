#include "test/catalog/timetable/exact_journeys.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "catalog/routing/known_delays.h"
#include "test/catalog/timetable/reference_transfers.h"

namespace chepiao::test {
namespace {

constexpr auto kNever = instant::max();

std::size_t number(station_id id) {
  return std::to_underlying(id);
}

stop_index stop_at(std::size_t i) {
  return static_cast<stop_index>(static_cast<std::uint16_t>(i));
}

bool among(std::vector<station_id> const& list, station_id id) {
  return std::ranges::find(list, id) != list.end();
}

bool leaves_in_time(timetable const& t, journey_question const& q, station_id from, instant at) {
  return t.local_date(from, at) == q.date && at >= q.not_before;
}

instant arrival_with(known_delays const* delays, direct_journey const& leg) {
  return delays != nullptr
             ? leg.arrives + std::max(delays->arrival_delay({leg.departure, leg.to}), seconds{0})
             : leg.arrives;
}

// Tries all legs after what was travelled so far.
struct attempt {
  timetable const& t;
  change_rules const& rules;
  journey_question const& q;
  leg_filter const& filter;
  std::vector<journey_value>& out;

  bool may_follow(direct_journey const* before,
                  train_stop next,
                  station_id from,
                  instant at) const {
    if (before == nullptr) {
      auto const is_awaited = q.delays != nullptr && at < q.not_before &&
                              at + q.delays->departure_delay(next) >= q.not_before;
      auto const is_gone =
          q.delays != nullptr && at + q.delays->departure_delay(next) < q.not_before;
      return !is_gone && among(q.from, from) &&
             leaves_in_time(t, q, from, is_awaited ? q.not_before : at);
    }
    if (at < before->arrives || at > before->arrives + rules.wait_max) {
      return false;
    }
    auto const least = reference_minimum(t, rules, {before->departure, before->to}, next);
    if (!least || at < before->arrives + *least) {
      return false;
    }
    if (q.delays == nullptr || before->departure == next.departure ||
        stays_on_board(t, {before->departure, before->to}, next)) {
      return true;
    }
    auto const gap = std::chrono::floor<seconds>(at + q.delays->departure_delay(next) -
                                                 arrival_with(q.delays, *before));
    return gap >= *least &&
           !q.delays->is_missed(std::chrono::floor<seconds>(at - before->arrives), gap);
  }

  void ride(instant began,
            std::size_t changes,
            service const& s,
            service_day day,
            std::size_t i,
            bool first) const {
    auto const from = t.departs_at(s, day, stop_at(i));
    for (auto j = i + 1; j < s.calls.size(); ++j) {
      auto const& c = s.calls[j];
      if (!first && among(q.from, c.at)) {
        return;
      }
      if (!c.alights || (filter && !filter({s.id, day}, stop_at(i), stop_at(j)))) {
        continue;
      }
      auto const leg = direct_journey{.departure = {s.id, day},
                                      .from = stop_at(i),
                                      .to = stop_at(j),
                                      .departs = from,
                                      .arrives = t.arrives_at(s, day, stop_at(j))};
      if (leg.arrives - began > rules.duration_max) {
        continue;
      }
      if (among(q.to, c.at)) {
        out.push_back({began, arrival_with(q.delays, leg), changes});
      } else if (!among(q.from, c.at) && changes < q.changes_max) {
        next(&leg, began, changes + 1);
      }
    }
  }

  void next(direct_journey const* before, instant began, std::size_t changes) const {
    for (auto const& s : t.services) {
      for (auto day = q.date + -5; day < q.date + 6; day = day + 1) {
        if (!t.runs({s.id, day})) {
          continue;
        }
        for (auto i = std::size_t{0}; i + 1 < s.calls.size(); ++i) {
          auto const at = t.departs_at(s, day, stop_at(i));
          auto const circle = before != nullptr && among(q.from, s.calls[i].at);
          if (s.calls[i].boards && !circle &&
              may_follow(before, {{s.id, day}, stop_at(i)}, s.calls[i].at, at)) {
            ride(before == nullptr ? at : began, changes, s, day, i, before == nullptr);
          }
        }
      }
    }
  }
};

}  // namespace

std::vector<journey_value> values_of(std::vector<planned_journey> const& all,
                                     known_delays const* delays) {
  auto out = std::vector<journey_value>{};
  for (auto const& j : all) {
    out.push_back({j.departs(), arrival_with(delays, j.legs.back()), j.changes()});
  }
  std::ranges::sort(out);
  return out;
}

std::vector<journey_value> only_best(std::vector<journey_value> all) {
  std::ranges::sort(all);
  auto const doubles = std::ranges::unique(all);
  all.erase(doubles.begin(), doubles.end());
  auto out = std::vector<journey_value>{};
  for (auto const& a : all) {
    auto const bettered = std::ranges::any_of(all, [&](journey_value const& b) {
      return b != a && b.departs >= a.departs && b.arrives <= a.arrives && b.changes <= a.changes;
    });
    if (!bettered) {
      out.push_back(a);
    }
  }
  return out;
}

std::vector<journey_value> best_by_trying_all(timetable const& t,
                                              change_rules const& rules,
                                              journey_question const& q,
                                              leg_filter const& filter) {
  auto all = std::vector<journey_value>{};
  attempt{t, rules, q, filter, all}.next(nullptr, instant{}, 0);
  return only_best(std::move(all));
}

exact_journeys::exact_journeys(timetable const& t, change_rules const& rules, service_day date)
    : schedule_{t},
      rules_{rules},
      arrivals_(t.stations.size()),
      departures_(t.stations.size()),
      ways_(t.stations.size()) {
  auto const days_after =
      static_cast<std::int32_t>(rules.duration_max / std::chrono::hours{24}) + 2;
  for (auto const& s : t.services) {
    for (auto day = date + -6; day < date + days_after; day = day + 1) {
      if (!t.runs({s.id, day})) {
        continue;
      }
      runs_.push_back({{s.id, day}, events_.size(), events_.size() + s.calls.size()});
      for (auto i = std::size_t{0}; i < s.calls.size(); ++i) {
        auto const& c = s.calls[i];
        (i > 0 ? arrivals_ : departures_)[number(c.at)].push_back(events_.size());
        if (i > 0 && i + 1 < s.calls.size()) {
          departures_[number(c.at)].push_back(events_.size());
        }
        events_.push_back({number(c.at), t.arrives_at(s, day, stop_at(i)),
                           t.departs_at(s, day, stop_at(i)), c.boards && i + 1 < s.calls.size(),
                           c.alights && i > 0});
      }
    }
  }
  for (auto from = std::uint32_t{0}; from < t.stations.size(); ++from) {
    std::ranges::sort(arrivals_[from], {}, [&](std::size_t e) { return events_[e].arrives; });
    std::ranges::sort(departures_[from], {}, [&](std::size_t e) { return events_[e].departs; });
    for (auto to = std::uint32_t{0}; to < t.stations.size(); ++to) {
      if (auto const least =
              reference_general_minimum(t, rules, station_id{from}, station_id{to})) {
        ways_[from].emplace_back(to, *least);
      }
    }
  }
}

// For whoever boards the later legs.
exact_journeys::times exact_journeys::after_boarding(times const& after,
                                                     leg_filter const& filter) const {
  auto out = times(events_.size(), kNever);
  for (auto const& r : runs_) {
    for (auto i = r.first; i < r.end; ++i) {
      if (!events_[i].boards || is_origin_[events_[i].station]) {
        continue;
      }
      for (auto j = i + 1; j < r.end && !is_origin_[events_[j].station]; ++j) {
        auto const there = is_destination_[events_[j].station] ? events_[j].arrives : after[j];
        if (events_[j].alights && there < out[i] &&
            (!filter || filter(r.id, stop_at(i - r.first), stop_at(j - r.first)))) {
          out[i] = there;
        }
      }
    }
  }
  return out;
}

// For whoever stands at a station after leaving a run: the best of the departures in reach. Both
// ends of what is in reach only move forward in time.
exact_journeys::times exact_journeys::after_alighting(times const& boarding) const {
  auto out = times(events_.size(), kNever);
  for (auto s = std::size_t{0}; s < ways_.size(); ++s) {
    for (auto const& [to, least] : ways_[s]) {
      auto const& there = departures_[to];
      auto next = there.begin();
      auto reach = std::deque<std::size_t>{};  // rising arrivals
      for (auto const a : arrivals_[s]) {
        for (;
             next != there.end() && events_[*next].departs <= events_[a].arrives + rules_.wait_max;
             ++next) {
          while (!reach.empty() && boarding[reach.back()] >= boarding[*next]) {
            reach.pop_back();
          }
          reach.push_back(*next);
        }
        while (!reach.empty() && events_[reach.front()].departs < events_[a].arrives + least) {
          reach.pop_front();
        }
        if (!reach.empty()) {
          out[a] = std::min(out[a], boarding[reach.front()]);
        }
      }
    }
  }
  return out;
}

void exact_journeys::add_first_legs(times const& after,
                                    std::size_t changes,
                                    journey_question const& q,
                                    leg_filter const& filter,
                                    std::vector<journey_value>& out) const {
  for (auto const& r : runs_) {
    for (auto i = r.first; i < r.end; ++i) {
      if (!events_[i].boards || !is_origin_[events_[i].station] ||
          !leaves_in_time(schedule_, q, station_id(events_[i].station), events_[i].departs)) {
        continue;
      }
      auto best = kNever;
      for (auto j = i + 1; j < r.end; ++j) {
        auto const at = events_[j].station;
        auto const there = is_destination_[at] ? events_[j].arrives
                           : is_origin_[at]    ? kNever
                                               : after[j];
        if (events_[j].alights && there < best &&
            (!filter || filter(r.id, stop_at(i - r.first), stop_at(j - r.first)))) {
          best = there;
        }
      }
      if (best != kNever && best - events_[i].departs <= rules_.duration_max) {
        out.push_back({events_[i].departs, best, changes});
      }
    }
  }
}

std::vector<journey_value> exact_journeys::operator()(journey_question const& q,
                                                      leg_filter const& filter) {
  is_origin_.assign(schedule_.stations.size(), false);
  is_destination_.assign(schedule_.stations.size(), false);
  for (auto const id : q.from) {
    is_origin_[number(id)] = true;
  }
  for (auto const id : q.to) {
    is_destination_[number(id)] = true;
  }
  auto out = std::vector<journey_value>{};
  auto after = times(events_.size(), kNever);
  for (auto changes = std::size_t{0}; changes <= q.changes_max; ++changes) {
    if (changes > 0) {
      after = after_alighting(after_boarding(after, filter));
    }
    add_first_legs(after, changes, q, filter, out);
  }
  return only_best(std::move(out));
}

std::string wrong_with(planned_journey const& j,
                       timetable const& t,
                       change_rules const& rules,
                       journey_question const& q,
                       leg_filter const& filter) {
  for (auto n = std::size_t{0}; n < j.legs.size(); ++n) {
    auto const& leg = j.legs[n];
    auto const* const s = t.find(leg.departure.service);
    if (s == nullptr || !t.runs(leg.departure)) return "does not run";
    auto const from = std::to_underlying(leg.from);
    auto const to = std::to_underlying(leg.to);
    if (from >= to || to >= s->calls.size()) return "no stretch";
    if (!s->calls[from].boards || !s->calls[to].alights) return "doors closed";
    if (leg.departs != t.departs_at(*s, leg.departure.day, leg.from)) return "other departure";
    if (leg.arrives != t.arrives_at(*s, leg.departure.day, leg.to)) return "other arrival";
    if (filter && !filter(leg.departure, leg.from, leg.to)) return "not to be had";
    if (n == 0) {
      if (!among(q.from, s->calls[from].at)) return "begins elsewhere";
      if (!leaves_in_time(t, q, s->calls[from].at, leg.departs)) return "leaves at another time";
      continue;
    }
    auto const& last = j.legs[n - 1];
    auto const least =
        reference_minimum(t, rules, {last.departure, last.to}, {leg.departure, leg.from});
    if (!least || leg.departs - last.arrives < *least) return "change too short";
    if (leg.departs - last.arrives > rules.wait_max) return "change too long";
    for (auto i = from; i <= to; ++i) {
      if (among(q.from, s->calls[i].at)) return "in a circle";
    }
  }
  auto const& end = j.legs.back();
  if (!among(q.to, t.find(end.departure.service)->calls[std::to_underlying(end.to)].at)) {
    return "ends elsewhere";
  }
  if (j.arrives() - j.departs() > rules.duration_max) return "too long";
  return {};
}

}  // namespace chepiao::test
