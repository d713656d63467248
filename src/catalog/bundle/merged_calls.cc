#include "catalog/bundle/merged_calls.h"

#include <algorithm>
#include <array>
#include <utility>

#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/departure_map.h"

namespace chepiao {
namespace {

using call_span = std::span<call const>;

// A calendar of single dates has no weekdays or end. So many missing ones show what was meant.
constexpr auto kDroppedWeeksMin = 3;
constexpr auto kEndedDaysMin = 14;

bool have_same_stations(call_span a, call_span b) {
  return std::ranges::equal(a, b, {}, &call::at, &call::at);
}

bool have_same_stops(call_span a, call_span b) {
  auto const rights = [](call const& c) { return std::pair{c.boards, c.alights}; };
  return have_same_times(a, b) && std::ranges::equal(a, b, {}, rights, rights);
}

bool runs_forwards(call_span calls) {
  auto latest = std::int32_t{0};
  return std::ranges::all_of(calls, [&](call const& c) {
    return std::exchange(latest, departure_s(c)) <= arrival_s(c) && arrival_s(c) <= departure_s(c);
  });
}

std::optional<std::vector<call>> merge_each_call(call_span base, call_span own, call_span next) {
  auto out = std::vector<call>{next.begin(), next.end()};
  auto const times = [](call const& c) { return std::pair{arrival_s(c), departure_s(c)}; };
  for (auto i = std::size_t{0}; i < out.size(); ++i) {
    if (times(own[i]) != times(base[i])) {
      if (times(next[i]) != times(base[i]) && times(next[i]) != times(own[i])) return std::nullopt;
      out[i].arrives_s = own[i].arrives_s;
      out[i].departs_s = own[i].departs_s;
    }
    out[i].boards = own[i].boards != base[i].boards ? own[i].boards : next[i].boards;
    out[i].alights = own[i].alights != base[i].alights ? own[i].alights : next[i].alights;
  }
  return runs_forwards(out) ? std::optional{std::move(out)} : std::nullopt;
}

std::uint8_t dropped_weekdays(calendar const& base, calendar const& own, service_day today) {
  if (own.weekdays != 0 && base.weekdays != 0) {
    return static_cast<std::uint8_t>(base.weekdays & ~own.weekdays);
  }
  auto const last = last_running_day(own).value_or(today);
  auto removed = std::array<int, 7>{};
  auto kept = 0U;
  days_around(base, today).each([&](service_day day) {
    kept |= own.runs_on(day) ? 1U << weekday(day) : 0U;
    removed.at(static_cast<std::size_t>(weekday(day))) += day < last ? 1 : 0;
  });
  auto out = 0U;
  for (auto i = 0U; i < removed.size(); ++i) {
    out |= removed.at(i) >= kDroppedWeeksMin ? 1U << i : 0U;
  }
  return static_cast<std::uint8_t>(out & ~kept);
}

}  // namespace

std::optional<std::vector<call>> merge_calls(call_span base, call_span own, call_span next) {
  auto out = std::optional<std::vector<call>>{};
  if (have_same_stops(own, base)) {
    out.emplace(next.begin(), next.end());
  } else if (have_same_stops(next, base) || have_same_stops(next, own)) {
    out.emplace(own.begin(), own.end());
  } else if (have_same_stations(base, own) && have_same_stations(base, next)) {
    out = merge_each_call(base, own, next);
  }
  auto const measured =
      std::ranges::equal(own, base, {}, &call::distance_m, &call::distance_m) ? next : own;
  if (out && have_same_stations(*out, measured)) {
    for (auto i = std::size_t{0}; i < measured.size(); ++i) {
      (*out)[i].distance_m = measured[i].distance_m;
    }
  }
  return out;
}

std::optional<service_day> ended_on(calendar const& base, calendar const& own) {
  if (own.weekdays != 0 && base.weekdays != 0) {
    return own.until < base.until ? std::optional{own.until} : std::nullopt;
  }
  auto const last = last_running_day(own);
  return last && next_running_day(base, *last + kEndedDaysMin) ? last : std::nullopt;
}

calendar without_removed_days(calendar const& base,
                              calendar const& own,
                              calendar next,
                              service_day today) {
  auto const dropped = dropped_weekdays(base, own, today);
  auto const end = ended_on(base, own);
  next.weekdays &= static_cast<std::uint8_t>(~dropped);
  next.until = std::min(next.until, end.value_or(next.until));
  if (own.weekdays != 0 && base.weekdays != 0 && own.from > base.from) {
    next.from = std::max(next.from, own.from);
  }
  std::erase_if(next.added, [&](service_day day) {
    return !own.runs_on(day) && (((dropped >> weekday(day)) & 1) != 0 || (end && day > *end));
  });
  auto removed = days_around(base, today);
  removed.bits &= ~days_around(own, today).bits;
  return without_days(std::move(next), removed);
}

}  // namespace chepiao
