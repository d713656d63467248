#include "catalog/timetable/service_matching.h"

#include <algorithm>
#include <bit>
#include <cstdlib>
#include <functional>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <boost/container_hash/hash.hpp>

#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/night_services.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/timetable_index.h"
#include "catalog/timetable/zone_time.h"

namespace chepiao {
namespace {

// Candidates are taken from this many places before and after a service in each index.
constexpr auto kMatchReach = std::ptrdiff_t{8};
// A train without a number that moves further than this cannot be told from its neighbours.
constexpr auto kUnnumberedShiftMaxS = std::int32_t{15 * 60};
// Nor does its trip id prove that it is the same beyond this: feeds deal their ids out anew.
constexpr auto kUnnumberedKeyShiftMaxS = std::int32_t{60 * 60};

// What two services have in common, from the strongest evidence to the weakest.
enum class likeness : std::uint8_t {
  calls,  // and no number contradicts it
  almost_calls,
  key_and_number,
  number_and_stops,
  renumbered_calls,
  near_times,
  key_and_stops,
  withdrawn_key,
};

std::int32_t first_time_s(service const& s) {
  return departure_s(s.calls.front());
}

std::int32_t last_time_s(service const& s) {
  return arrival_s(s.calls.back());
}

// When it leaves by the clock of UTC, which neither zones nor service days change.
std::int32_t utc_departure_s(service const& s, instant day_start) {
  auto const start = std::chrono::floor<seconds>(day_start.time_since_epoch()).count();
  return static_cast<std::int32_t>((start + first_time_s(s)) % kDayLengthS);
}

instant start_of_day(timetable const& schedule, service const& s, service_day day) {
  return service_day_start(*schedule.lookup->zones[s.zone], day);
}

// A GTFS feed has one field for all numbers of a run.
std::string joined_numbers(service const& s) {
  return fmt::format("{}", fmt::join(s.numbers, "/"));
}

std::size_t stations_hash(service const& s) {
  auto hash = std::size_t{0};
  for (auto const& c : s.calls) {
    boost::hash_combine(hash, std::to_underlying(c.at));
  }
  return hash;
}

// Of its stations and running times, which neither zones nor service days change.
std::size_t pattern_hash(service const& s) {
  auto hash = stations_hash(s);
  for (auto const& c : std::span{s.calls}.subspan(1)) {
    boost::hash_combine(hash, arrival_s(c) - first_time_s(s));
    boost::hash_combine(hash, &c == &s.calls.back() ? 0 : departure_s(c) - arrival_s(c));
  }
  return hash;
}

std::size_t calls_and_days_hash(service const& s, calendar const& days) {
  auto hash = stations_hash(s);
  for (auto const& c : s.calls) {
    boost::hash_combine(hash, c.arrives_s);
    boost::hash_combine(hash, c.departs_s);
  }
  for (auto const value : {days.from.days, days.until.days, std::int32_t{days.weekdays}}) {
    boost::hash_combine(hash, value);
  }
  for (auto const* const list : {&days.added, &days.removed}) {
    for (auto const day : *list) {
      boost::hash_combine(hash, day.days);
    }
  }
  return hash;
}

// One bit for each of the next days, which are those that have tickets.
std::uint32_t coming_days(calendar const& days, service_day today) {
  auto bits = std::uint32_t{0};
  for (auto i = 0; i < 32; ++i) {
    bits |= days.runs_on(today + i) ? std::uint32_t{1} << i : 0;
  }
  return bits;
}

// How many stations both call at in the same order. Of a station that `b` calls at twice, only the
// first call counts, which keeps this at n log n.
std::size_t common_stops(service const& a, service const& b) {
  auto places = std::vector<std::pair<station_id, std::size_t>>{};
  for (auto const& c : b.calls) {
    places.emplace_back(c.at, places.size());
  }
  std::ranges::sort(places);
  auto ends = std::vector<std::size_t>{};  // the lowest last place of a rising run of each length
  for (auto const& c : a.calls) {
    auto const place = std::ranges::lower_bound(places, std::pair{c.at, std::size_t{0}});
    if (place == places.end() || place->first != c.at) {
      continue;
    }
    if (auto const end = std::ranges::lower_bound(ends, place->second); end != ends.end()) {
      *end = place->second;
    } else {
      ends.push_back(place->second);
    }
  }
  return ends.size();
}

std::optional<likeness> likeness_of(unmatched_service const& next,
                                    service const& old,
                                    bool same_key,
                                    bool same_line) {
  auto const& run = next.run;
  auto const lacks_number = next.number_from_id || run.number_assumed || old.number_assumed;
  auto const same_number =
      !run.number_assumed && !old.number_assumed &&
      (std::ranges::find_first_of(run.numbers, old.numbers) != run.numbers.end() ||
       (run.numbers.size() != old.numbers.size() && joined_numbers(run) == joined_numbers(old)));
  auto const same_stations = std::ranges::equal(run.calls, old.calls, {}, &call::at, &call::at);
  auto const same_calls = have_same_times(run.calls, old.calls);
  if (same_calls && (same_number || lacks_number)) {
    return likeness::calls;
  }
  if (lacks_number && have_almost_same_times(run.calls, old.calls)) {
    return likeness::almost_calls;
  }
  if (same_key && same_number) {
    return likeness::key_and_number;
  }
  auto const common = same_stations             ? run.calls.size()
                      : same_number || same_key ? common_stops(run, old)
                                                : 0;
  if (same_number && common >= 2 && 2 * common >= std::max(run.calls.size(), old.calls.size())) {
    return likeness::number_and_stops;
  }
  if (same_calls) {
    return likeness::renumbered_calls;
  }
  if (same_stations && lacks_number && same_line &&
      std::abs(first_time_s(run) - first_time_s(old)) <= kUnnumberedShiftMaxS &&
      std::abs(last_time_s(run) - last_time_s(old)) <= kUnnumberedShiftMaxS) {
    return likeness::near_times;
  }
  auto const is_far =
      std::min(std::abs(first_time_s(run) - first_time_s(old)),
               std::abs(last_time_s(run) - last_time_s(old))) > kUnnumberedKeyShiftMaxS;
  return same_key && common >= 2 && !(run.number_assumed && is_far)
             ? std::optional{likeness::key_and_stops}
             : std::nullopt;
}

// Previous services by something that they share, and then by departure time.
template <typename Group>
class candidate_index {
 public:
  void add(Group group, std::int32_t departs_s, service_id id) {
    entries_.emplace_back(group, departs_s, id);
    // Its neighbours may be on the other side of midnight.
    if (departs_s < kUnnumberedShiftMaxS || departs_s >= kDayLengthS - kUnnumberedShiftMaxS) {
      entries_.emplace_back(
          group, departs_s + (departs_s < kDayLengthS / 2 ? kDayLengthS : -kDayLengthS), id);
    }
  }
  void sort() { std::ranges::sort(entries_); }

  // Appends those of the group that leave nearest to that time. `skipped` moves the window on, so
  // that many equal services do not all ask for the same few.
  void collect(Group group,
               std::int32_t departs_s,
               std::vector<service_id>& out,
               std::ptrdiff_t skipped = 0) const {
    auto const wanted = std::tuple{group, departs_s, service_id{}};
    auto const at = std::ranges::lower_bound(entries_, wanted) - entries_.begin() + skipped;
    auto const end = std::min(at + kMatchReach, std::ssize(entries_));
    for (auto i = std::max(at - kMatchReach, std::ptrdiff_t{0}); i < end; ++i) {
      if (auto const& entry = entries_[static_cast<std::size_t>(i)]; std::get<0>(entry) == group) {
        out.push_back(std::get<2>(entry));
      }
    }
  }

 private:
  std::vector<std::tuple<Group, std::int32_t, service_id>> entries_;
};

// A service and a previous one that it may be. The lowest is taken first.
struct service_pairing {
  bool has_only_key = false;
  bool has_changed = false;       // in calls, number or days
  bool misses_most_days = false;  // of the previous service's coming days
  likeness evidence{};
  bool has_no_common_day = false;
  bool has_other_kind = false;
  int lost_days = 0;
  bool has_other_key = false;
  std::int32_t shift_s = 0;
  service_id old{};
  std::uint32_t next = 0;

  bool is_exact() const { return evidence == likeness::calls && !has_no_common_day; }
  auto operator<=>(service_pairing const&) const = default;
};

class service_matcher {
 public:
  service_matcher(timetable const& previous, service_day today)
      : previous_{previous}, today_{today} {
    for (auto const& days : previous.calendars) {
      coming_days_.push_back(coming_days(days, today));
    }
    for (auto const& s : previous.services) {
      by_key_.emplace(s.key, s.id);
      if (s.calls.empty()) {
        continue;
      }
      auto const departs_s = utc_departure_s(s, start_of_day(previous, s, today));
      unchanged_.add(calls_and_days_hash(s, previous.calendars[s.days]), departs_s, s.id);
      by_pattern_.add(pattern_hash(s), departs_s, s.id);
      by_stations_.add(stations_hash(s), departs_s, s.id);
      for (auto const& number : s.numbers) {
        by_number_.add(number, departs_s, s.id);
      }
    }
    unchanged_.sort();
    by_pattern_.sort();
    by_stations_.sort();
    by_number_.sort();
  }

  void add_pairings(unmatched_service const& next,
                    std::uint32_t index,
                    std::vector<service_pairing>& out) {
    auto const days = coming_days(next.days, today_);
    auto const first = std::ssize(out);
    for (auto const id : candidates_of(next)) {
      auto const& old = previous_.services[position(id)];
      auto pairing = std::optional<service_pairing>{};
      if (old.calls.empty() && next.run.number_assumed && is_from_gtfs(old)) {
        continue;
      }
      if (old.calls.empty()) {
        pairing = {.has_only_key = true,
                   .has_changed = true,
                   .misses_most_days = true,
                   .evidence = likeness::withdrawn_key};
      } else if (auto const aligned = aligned_with(next, old, previous_, today_)) {
        pairing = pairing_of(aligned->next, coming_days(aligned->next.days, today_), old);
      } else {
        pairing = pairing_of(next, days, old);
      }
      if (pairing) {
        pairing->old = id;
        pairing->next = index;
        out.push_back(*pairing);
      }
    }
    // What ran exactly so on one of its days is not some similar train, even if its id is taken.
    auto const own = std::ranges::subrange{out.begin() + first, out.end()};
    if (std::ranges::any_of(own, &service_pairing::is_exact)) {
      out.erase(std::ranges::remove_if(own, std::not_fn(&service_pairing::is_exact)).begin(),
                out.end());
    }
  }

 private:
  std::optional<service_pairing> pairing_of(unmatched_service const& next,
                                            std::uint32_t days,
                                            service const& old) const {
    auto const& run = next.run;
    auto const same_key =
        old.key == run.key || std::ranges::find(run.other_keys, old.key) != run.other_keys.end();
    auto const* const route = previous_.route_of(old);
    auto const same_line = run.kind == old.kind || (route != nullptr && run.kind == route->name());
    auto const evidence = likeness_of(next, old, same_key, same_line);
    if (!evidence) {
      return std::nullopt;
    }
    auto const& old_days = previous_.calendars[old.days];
    auto const had = coming_days_[old.days];
    // What the operator added is handed over day by day, and keeps the days that the source lacks.
    if ((old.is_extra || old.is_own) && !same_key) {
      return std::nullopt;
    }
    auto const lost = std::popcount(had & ~days);
    auto const is_apart = (had & days) == 0 && !have_common_day(next.days, old_days);
    return service_pairing{
        .has_only_key = *evidence == likeness::key_and_stops,
        .has_changed = *evidence != likeness::calls || !same_days(next.days, old_days),
        .misses_most_days = is_apart || 2 * lost > std::popcount(had),
        .evidence = *evidence,
        .has_no_common_day = is_apart,
        .has_other_kind = !same_line,
        .lost_days = lost,
        .has_other_key = !same_key,
        .shift_s = std::abs(first_time_s(run) - first_time_s(old))};
  }

  std::vector<service_id> candidates_of(unmatched_service const& next) {
    auto const& run = next.run;
    auto out = std::vector<service_id>{};
    auto const add_key = [&](std::string const& key) {
      if (auto const known = by_key_.find(key); known != by_key_.end()) {
        out.push_back(known->second);
      }
    };
    add_key(run.key);
    std::ranges::for_each(run.other_keys, add_key);
    auto const hash = calls_and_days_hash(run, next.days);
    auto const departs_s = utc_departure_s(run, next.day_start);
    unchanged_.collect(hash, departs_s, out, equals_seen_[hash]++);
    by_pattern_.collect(pattern_hash(run), departs_s, out);
    by_stations_.collect(stations_hash(run), departs_s, out);
    for (auto const& number : run.numbers) {
      by_number_.collect(number, departs_s, out);
    }
    std::ranges::sort(out);
    out.erase(std::ranges::unique(out).begin(), out.end());
    return out;
  }

  timetable const& previous_;
  service_day today_;
  std::vector<std::uint32_t> coming_days_;  // by previous calendar
  std::unordered_map<std::string_view, service_id> by_key_;
  candidate_index<std::size_t> unchanged_;
  candidate_index<std::size_t> by_pattern_;
  candidate_index<std::size_t> by_stations_;
  candidate_index<std::string_view> by_number_;
  std::unordered_map<std::size_t, std::ptrdiff_t> equals_seen_;  // by calls_and_days_hash
};

}  // namespace

bool have_almost_same_times(std::span<call const> a, std::span<call const> b) {
  constexpr auto kShiftMaxS = 3 * 60;
  return std::ranges::equal(a, b, [](call const& x, call const& y) {
    return x.at == y.at && std::abs(departure_s(x) - departure_s(y)) <= kShiftMaxS;
  });
}

std::optional<aligned_service> aligned_with(unmatched_service const& next,
                                            service const& old,
                                            timetable const& previous,
                                            service_day today) {
  auto const clock_shift_s = static_cast<std::int32_t>(
      std::chrono::floor<seconds>(next.day_start - start_of_day(previous, old, today)).count());
  auto const days = day_shift(old.calls, next.run.calls, clock_shift_s);
  if (days == 0 && clock_shift_s == 0) {
    return std::nullopt;
  }
  auto out = aligned_service{.next = next, .days_later = days};
  shift_times(out.next.run.calls, clock_shift_s + days * kDayLengthS);
  out.next.days = shifted(next.days, -days);
  return out;
}

std::vector<service_match> match_services(std::span<unmatched_service const> services,
                                          timetable const& previous,
                                          service_day today) {
  auto matcher = service_matcher{previous, today};
  auto pairings = std::vector<service_pairing>{};
  for (auto i = std::uint32_t{0}; i < services.size(); ++i) {
    matcher.add_pairings(services[i], i, pairings);
  }
  std::ranges::sort(pairings);
  auto out = std::vector<service_match>(services.size());
  auto taken = std::vector<bool>(previous.services.size());
  for (auto const& each : pairings) {
    auto& match = out[each.next];
    if (!match.same && !taken[position(each.old)]) {
      match.same = each.old;
      taken[position(each.old)] = true;
    } else if (!match.split_from && each.is_exact()) {
      match.split_from = each.old;
    }
  }
  return out;
}

}  // namespace chepiao
