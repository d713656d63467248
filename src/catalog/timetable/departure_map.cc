#include "catalog/timetable/departure_map.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/timetable_index.h"
#include "catalog/timetable/zone_time.h"

namespace chepiao {
namespace {

using day_bits = decltype(day_set::bits);

constexpr auto kNearS = std::int32_t{15 * 60};
// Further apart, a shared number is the name of a line rather than of a train.
constexpr auto kSameNumberShiftMaxS = std::int32_t{6 * 3600};
constexpr auto kCandidatesMax = std::size_t{16};  // for each call or number that is looked up

// The strongest first.
enum class departure_likeness : std::uint8_t {
  calls,
  almost_calls,
  number,
  renumbered_calls,
  near_calls
};

struct common_calls {
  std::size_t all = 0;
  std::size_t near = 0;
  std::int32_t shift_s = 0;  // the largest
};

common_calls compare_calls(service const& old, service const& next) {
  auto out = common_calls{};
  auto rest = old.calls.begin();
  for (auto const& each : next.calls) {
    auto const found = std::ranges::find(rest, old.calls.end(), each.at, &call::at);
    if (found == old.calls.end()) continue;
    rest = std::next(found);
    auto const shift_s = std::min(std::abs(arrival_s(each) - arrival_s(*found)),
                                  std::abs(departure_s(each) - departure_s(*found)));
    ++out.all;
    out.near += shift_s <= kNearS ? 1U : 0U;
    out.shift_s = std::max(out.shift_s, shift_s);
  }
  return out;
}

std::optional<departure_likeness> likeness_between(service const& old,
                                                   unmatched_service const& next,
                                                   common_calls const& common) {
  auto const& run = next.run;
  auto const lacks_number = next.number_from_id || run.number_assumed || old.number_assumed;
  auto const has_number = !run.number_assumed && !old.number_assumed &&
                          std::ranges::find_first_of(run.numbers, old.numbers) != run.numbers.end();
  if (have_same_times(old.calls, run.calls)) {
    return has_number || lacks_number ? departure_likeness::calls
                                      : departure_likeness::renumbered_calls;
  }
  // The operator's own departure gives way only to one that is unmistakably the same.
  auto const is_own = old.is_extra || old.is_own;
  if (lacks_number && !is_own && have_almost_same_times(old.calls, run.calls)) {
    return departure_likeness::almost_calls;
  }
  if (has_number && common.all >= 2 &&
      2 * common.all >= std::max(old.calls.size(), run.calls.size()) &&
      common.shift_s <= (is_own ? kNearS : kSameNumberShiftMaxS)) {
    return departure_likeness::number;
  }
  if (lacks_number && !is_own && common.near >= 2 &&
      2 * common.near > std::min(old.calls.size(), run.calls.size())) {
    return departure_likeness::near_calls;
  }
  return std::nullopt;
}

day_bits later_by(day_bits const& bits, std::int32_t days) {
  auto const distance = static_cast<std::size_t>(std::abs(days));
  return days >= 0 ? bits << distance : bits >> distance;
}

class departure_mapper {
 public:
  departure_mapper(std::span<unmatched_service const> next,
                   timetable const& previous,
                   service_day today)
      : next_{next},
        previous_{previous},
        today_{today},
        lost_(previous.services.size()),
        gained_(next.size()) {
    auto is_unchanged = std::vector<bool>(previous.services.size());
    for (auto i = std::size_t{0}; i < next.size(); ++i) {
      auto const* const old = previous.find(next[i].run.id);
      if (old != nullptr && same_days(previous.calendars[old->days], next[i].days)) {
        is_unchanged[position(old->id)] = true;
      } else {
        gained_[i] = days_around(next[i].days, today).bits;
        by_id_.emplace(next[i].run.id, i);
      }
    }
    auto calendars = std::map<std::uint32_t, day_bits>{};
    for (auto const& old : previous.services) {
      if (old.calls.empty() || is_unchanged[position(old.id)]) continue;
      auto const [days, is_new] = calendars.try_emplace(old.days);
      if (is_new) days->second = days_around(previous.calendars[old.days], today).bits;
      lost_[position(old.id)] = days->second;
      hand_over(old.id, {.id = old.id});
    }
  }

  void add_to(service_heirs& heirs) {
    for (auto const& [old, heir] : heirs) {
      hand_over(old, heir);
    }
    index_lost();
    auto pairings = std::vector<pairing>{};
    for (auto i = std::size_t{0}; i < next_.size(); ++i) {
      if (gained_[i].any()) add_pairings(i, pairings);
    }
    std::ranges::sort(pairings);
    for (auto const& each : pairings) {
      auto heir = service_heir{.id = next_[each.next].run.id, .days_later = each.days_later};
      if (auto const days = hand_over(each.old, heir); days.bits.any()) {
        heir.days = days;
        heirs.emplace(each.old, heir);
      }
    }
  }

 private:
  struct pairing {
    departure_likeness evidence{};
    bool is_extra = false;
    std::size_t calls_missing = 0;
    std::int32_t shift_s = 0;
    bool has_other_route = false;
    service_id old{};
    std::size_t next = 0;
    std::int32_t days_later = 0;

    auto operator<=>(pairing const&) const = default;
  };

  // Takes the days that the one loses and the other gains out of both.
  day_set hand_over(service_id old, service_heir const& heir) {
    auto out = day_set::around(today_);
    if (auto const next = by_id_.find(heir.id); next != by_id_.end()) {
      auto& lost = lost_[position(old)];
      auto& gained = gained_[next->second];
      out.bits = lost & later_by(gained, -heir.days_later);
      out.bits &= heir.days ? heir.days->bits : out.bits;
      lost &= ~out.bits;
      gained &= ~later_by(out.bits, heir.days_later);
    }
    return out;
  }

  // By the clock of UTC, which neither zones nor service days change.
  static std::int32_t utc_time_s(instant day_start, call const& at) {
    auto const start = std::chrono::floor<seconds>(day_start.time_since_epoch()).count();
    return static_cast<std::int32_t>((start + departure_s(at)) % kDayLengthS);
  }

  void index_lost() {
    for (auto const& old : previous_.services) {
      if (lost_[position(old.id)].none()) continue;
      auto const start = service_day_start(*previous_.lookup->zones[old.zone], today_);
      for (auto const& each : old.calls) {
        by_call_.emplace_back(each.at, utc_time_s(start, each), old.id);
      }
      for (auto const& number : old.numbers) {
        by_number_.emplace(number, old.id);
      }
    }
    std::ranges::sort(by_call_);
  }

  // The nearest in time on either side.
  void add_calling(station_id at, std::int32_t time_s, std::set<service_id>& out) const {
    constexpr auto kReach = static_cast<std::ptrdiff_t>(kCandidatesMax / 2);
    auto const middle = std::ranges::lower_bound(by_call_, std::tuple{at, time_s, service_id{}});
    auto const end = middle + std::min(kReach, by_call_.end() - middle);
    for (auto each = middle - std::min(kReach, middle - by_call_.begin()); each != end; ++each) {
      if (auto const& [station, other_s, id] = *each;
          station == at && std::abs(other_s - time_s) <= kNearS) {
        out.insert(id);
      }
    }
  }

  std::set<service_id> candidates_of(unmatched_service const& next) const {
    auto out = std::set<service_id>{};
    auto const& calls = next.run.calls;
    for (auto const stop : {std::size_t{0}, std::size_t{1}, calls.size() / 2, calls.size() - 1}) {
      for (auto const midnight_s : {-kDayLengthS, 0, kDayLengthS}) {
        add_calling(calls[stop].at, utc_time_s(next.day_start, calls[stop]) + midnight_s, out);
      }
    }
    for (auto const& number : next.run.numbers) {
      auto left = kCandidatesMax;
      for (auto [each, end] = by_number_.equal_range(number); each != end && left-- > 0; ++each) {
        out.insert(each->second);
      }
    }
    return out;
  }

  void add_pairings(std::size_t index, std::vector<pairing>& out) const {
    for (auto const id : candidates_of(next_[index])) {
      auto const& old = previous_.services[position(id)];
      auto const aligned = aligned_with(next_[index], old, previous_, today_);
      auto const& next = aligned ? aligned->next : next_[index];
      auto const common = compare_calls(old, next.run);
      if (auto const evidence = likeness_between(old, next, common);
          evidence && id != next.run.id) {
        out.push_back(
            {.evidence = *evidence,
             .is_extra = old.is_extra || old.is_own,
             .calls_missing = old.calls.size() + next.run.calls.size() - (2 * common.near),
             .shift_s = common.shift_s,
             .has_other_route = old.route != next.run.route,
             .old = id,
             .next = index,
             .days_later = aligned ? aligned->days_later : 0});
      }
    }
  }

  std::span<unmatched_service const> next_;
  timetable const& previous_;
  service_day today_;
  std::vector<day_bits> lost_;    // by previous service
  std::vector<day_bits> gained_;  // as next_
  std::map<service_id, std::size_t> by_id_;
  std::vector<std::tuple<station_id, std::int32_t, service_id>> by_call_;
  std::multimap<std::string_view, service_id> by_number_;
};

}  // namespace

day_set days_around(calendar const& days, service_day today) {
  auto out = day_set::around(today);
  for (auto i = std::size_t{0}; i < day_set::kDays; ++i) {
    out.bits[i] = days.runs_on(out.first + static_cast<std::int32_t>(i));
  }
  return out;
}

void map_departures(std::span<unmatched_service const> next,
                    timetable const& previous,
                    service_day today,
                    service_heirs& heirs) {
  departure_mapper{next, previous, today}.add_to(heirs);
}

}  // namespace chepiao
