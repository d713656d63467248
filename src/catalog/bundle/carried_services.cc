#include "catalog/bundle/carried_services.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "catalog/bundle/service_days.h"
#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/departure_map.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/lines.h"
#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

// Of one service or station. A feed with new ids every night would otherwise pile them up.
constexpr auto kFormerIdsMax = std::size_t{64};

template <typename Item, typename Fits>
std::uint32_t find_or_append(std::vector<Item>& items, Item item, Fits fits) {
  auto const index = static_cast<std::uint32_t>(std::ranges::find_if(items, fits) - items.begin());
  if (index == items.size()) {
    items.push_back(std::move(item));
  }
  return index;
}

std::uint32_t index_of_days(timetable& schedule, calendar const& days) {
  return find_or_append(schedule.calendars, days, [&](calendar const& each) {
    return each.name == days.name && same_days(each, days);
  });
}

// Today, or the earliest day whose departure would still be under way.
service_day first_open_day(timetable const& schedule, service const& run, instant now) {
  auto day = schedule.today(now);
  while (schedule.arrives_at(run, day + -1, stop_index{run.segments()}) > now) {
    day = day + -1;
  }
  return day;
}

// Whether passengers would see no difference.
bool is_same_trip(service const& a,
                  timetable const& of_a,
                  service const& b,
                  timetable const& of_b) {
  auto const rights = [](call const& c) { return std::pair{c.boards, c.alights}; };
  return a.numbers == b.numbers && have_same_times(a.calls, b.calls) &&
         std::ranges::equal(a.calls, b.calls, {}, rights, rights) &&
         of_a.zones[a.zone] == of_b.zones[b.zone] &&
         of_a.formation_of(a).name == of_b.formation_of(b).name;
}

// How many days later `imported` counts the departures of `old`.
std::int32_t days_later_in(timetable const& imported,
                           service_heirs const& heirs,
                           service const& old) {
  if (imported.find(old.id) != nullptr) {
    return 0;
  }
  for (auto [heir, end] = heirs.equal_range(old.id); heir != end; ++heir) {
    if (heir->second.days_later != 0) return heir->second.days_later;
  }
  // An earlier import has found its heir, and kept it for its last days.
  if (old.key.ends_with(predecessor_key("", old.id))) {
    for (auto const& run : imported.services) {
      auto const days = std::ranges::equal(run.calls, old.calls, {}, &call::at, &call::at)
                            ? day_shift(old.calls, run.calls)
                            : 0;
      if (days != 0) {
        return days;
      }
    }
  }
  return 0;
}

std::set<std::string> trip_keys_of(timetable const& schedule) {
  auto out = std::set<std::string>{};
  for (auto const& run : schedule.services) {
    out.insert(run.key);
    out.insert(run.other_keys.begin(), run.other_keys.end());
  }
  return out;
}

// Realtime feeds go on using the trip ids of the timetable that has the kept days.
void add_former_keys(service& next, service const& old, std::set<std::string> const& in_use) {
  auto keys = old.other_keys.size() < kFormerIdsMax ? old.other_keys : std::vector<std::string>{};
  keys.push_back(old.key);
  for (auto const& key : keys) {
    if (!in_use.contains(key)) {
      next.other_keys.push_back(key);
      if (auto const numbers = old.stop_numbers.find(key); numbers != old.stop_numbers.end()) {
        next.stop_numbers.insert(*numbers);
      }
    }
  }
  std::ranges::sort(next.other_keys);
}

// Likewise its stop ids. They are kept with the platforms, where they are no evidence of identity.
void add_former_stop_ids(timetable& imported, timetable const& previous) {
  auto in_use = std::set<std::string>{};
  for (auto const& place : imported.stations) {
    in_use.insert(place.stop_ids.begin(), place.stop_ids.end());
    in_use.insert(place.code);
  }
  for (auto i = std::size_t{0}; i < previous.stations.size(); ++i) {
    auto const& old = previous.stations[i];
    auto former = old.platform_codes;
    if (former.size() >= old.stop_ids.size() + kFormerIdsMax) {
      std::erase_if(former, [&](auto const& each) {
        return !std::ranges::binary_search(old.stop_ids, each.first);
      });
    }
    for (auto const& id : old.stop_ids) {
      former.try_emplace(id);
    }
    std::erase_if(former, [&](auto const& each) { return in_use.contains(each.first); });
    imported.stations[i].platform_codes.merge(former);
  }
}

// The map of departures covers about a year. After that, the heir takes the weekdays that it has.
calendar days_left_by(service_heir const& heir, timetable const& imported, calendar const& days) {
  auto out = without_days(days, *heir.days);
  auto const* const run = imported.find(heir.id);
  auto const taken =
      run != nullptr ? shifted(imported.calendars[run->days], -heir.days_later) : calendar{};
  auto const end = heir.days->first + static_cast<std::int32_t>(day_set::kDays);
  if (taken.until >= end && out.until >= end) {
    days_around(out, heir.days->first + day_set::kDaysBack).each([&](service_day day) {
      out.added.push_back(day);
    });
    out.weekdays &= static_cast<std::uint8_t>(~taken.weekdays);
  }
  return normalized(std::move(out));
}

// A line that another edition renames keeps its name on the days of this one.
std::string other_line_name(service const& old,
                            timetable const& previous,
                            timetable const& imported) {
  auto const* const name = line_name_of(previous, old.id);
  auto const* const line = find_line(imported, old.line);
  return name != nullptr && line != nullptr && *name != line->name() ? *name : std::string{};
}

// Keeps the days that `days_of` gives for each service of the source. Returns how many have any.
std::size_t keep_days(timetable& imported,
                      timetable const& previous,
                      service_heirs& heirs,
                      std::function<calendar(service const&)> const& days_of) {
  auto kept = std::size_t{0};
  auto keys = std::set<std::string>{};
  for (auto const& old : previous.services) {
    auto days = old.calls.empty() || old.is_extra || old.is_own ? calendar{} : days_of(old);
    if (!have_common_day(days, days)) {
      continue;
    }
    ++kept;
    auto& next = imported.services[position(old.id)];
    if (keys.empty()) {
      keys = trip_keys_of(imported);
    }
    auto carried = old;
    carried.line_name = other_line_name(old, previous, imported);
    auto const is_key_free = old.key == next.key || !keys.contains(old.key);
    auto both = !next.calls.empty() && is_key_free && carried.line_name == next.line_name &&
                        is_same_trip(old, previous, next, imported)
                    ? union_of(imported.calendars[next.days], days)
                    : std::nullopt;
    if (both) {
      next.days = index_of_days(imported, *both);
      add_former_keys(next, old, keys);
    } else if (auto const id =
                   carry_service(imported, previous, std::move(carried), std::move(days));
               id != old.id) {
      heirs.emplace(old.id, service_heir{.id = id});
    }
  }
  return kept;
}

}  // namespace

service_day last_day_of(timetable const& schedule) {
  auto last = service_day{0};
  for (auto const& run : schedule.services) {
    if (run.calls.empty()) {
      continue;
    }
    auto const& days = schedule.calendars[run.days];
    last = days.weekdays != 0 ? std::max(last, days.until) : last;
    last = !days.added.empty() ? std::max(last, days.added.back()) : last;
  }
  return last;
}

service_day first_day_of(timetable const& schedule) {
  auto first = service_day{std::numeric_limits<std::int32_t>::max()};
  for (auto const& run : schedule.services) {
    if (run.calls.empty()) {
      continue;
    }
    auto const& days = schedule.calendars[run.days];
    first = days.weekdays != 0 ? std::min(first, days.from) : first;
    first = !days.added.empty() ? std::min(first, days.added.front()) : first;
  }
  return first;
}

std::uint32_t carry_formation(timetable& imported, formation const& old) {
  auto const known = imported.formation_called(old.name);
  auto coaches = known ? imported.formations[*known] : old;
  coaches.assumed = old.assumed;
  return find_or_append(imported.formations, coaches, [&](formation const& each) {
    return each.name == coaches.name && each.assumed == coaches.assumed;
  });
}

std::uint32_t carry_zone(timetable& imported, std::string const& zone) {
  return find_or_append(imported.zones, zone, [&](auto const& each) { return each == zone; });
}

std::string route_of_line(timetable const& schedule, std::string_view line) {
  auto const found = std::ranges::find_if(
      schedule.routes, [line](auto const& each) { return each.second.line == line; });
  return found == schedule.routes.end() ? std::string{} : found->first;
}

service_id carry_service(timetable& imported,
                         timetable const& previous,
                         service run,
                         calendar days) {
  run.formation = carry_formation(imported, previous.formation_of(run));
  run.zone = carry_zone(imported, previous.zones[run.zone]);
  run.days = index_of_days(imported, normalized(std::move(days)));
  if (!run.line.empty()) {
    run.route = route_of_line(imported, run.line);
  }
  run.lasting_key = std::string{usual_lasting_key(run)};
  auto key = imported.services[position(run.id)].key;
  if (imported.find(run.id) != nullptr) {
    run.id = service_id{static_cast<std::uint32_t>(imported.services.size())};
    imported.services.emplace_back();
    key = fmt::format("{}~{}", run.key, std::to_underlying(run.id));
  }
  // Realtime feeds go on using the trip ids of the timetable that has these days.
  if (key != run.key) {
    run.other_keys.push_back(std::exchange(run.key, std::move(key)));
    std::ranges::sort(run.other_keys);
  }
  auto const id = run.id;
  imported.services[position(id)] = std::move(run);
  return id;
}

void keep_days_before_start(timetable& imported,
                            timetable const& previous,
                            service_heirs& heirs,
                            instant now,
                            import_report& report) {
  auto const start = first_day_of(imported);
  auto const today = previous.today(now);
  auto const kept = keep_days(imported, previous, heirs, [&](service const& old) {
    if (start - today < -arrival_s(old.calls.back()) / kDayLengthS - 2) return calendar{};
    return restricted(previous.calendars[old.days], first_open_day(previous, old, now),
                      start + (-1 - days_later_in(imported, heirs, old)));
  });
  if (kept > 0 && start > today) {
    add_former_stop_ids(imported, previous);
    report.note({"", 0, "days_kept",
                 fmt::format("the timetable starts on {}; until then, {} services run as before",
                             to_text(start), kept)});
  }
}

void keep_later_edition(timetable& imported,
                        timetable const& previous,
                        service_heirs& heirs,
                        service_day from,
                        import_report& report) {
  auto const end = last_day_of(previous);
  auto const kept = keep_days(imported, previous, heirs, [&](service const& old) {
    return restricted(previous.calendars[old.days], from + -days_later_in(imported, heirs, old),
                      end);
  });
  if (kept > 0) {
    add_former_stop_ids(imported, previous);
    report.note({"", 0, "days_kept",
                 fmt::format("from {}, the {} services of the later timetable run as before",
                             to_text(from), kept)});
  }
}

void keep_own_services(timetable& imported,
                       timetable const& previous,
                       service_heirs const& heirs,
                       instant now) {
  for (auto const& old : previous.services) {
    if (old.calls.empty() || (!old.is_extra && !old.is_own) || imported.find(old.id) != nullptr) {
      continue;
    }
    auto days = shared_or_same(imported, previous.calendars[old.days]);
    auto const [first, end] = heirs.equal_range(old.id);
    for (auto heir = first; heir != end; ++heir) {
      days = heir->second.days ? days_left_by(heir->second, imported, days) : calendar{};
    }
    if (next_running_day(days, first_open_day(previous, old, now)) ||
        (old.is_own && first == end)) {
      carry_service(imported, previous, old, days);
    }
  }
}

}  // namespace chepiao
