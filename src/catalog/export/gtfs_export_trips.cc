#include "catalog/export/gtfs_export_trips.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "catalog/import/native_days.h"
#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/service_mode.h"
#include "catalog/timetable/zone_time.h"

namespace chepiao {
namespace {

// No service is under way for longer.
constexpr auto kPublishedDaysBack = std::int32_t{14};
constexpr auto kPublishedDaysAhead = std::int32_t{366};

// The importers write the first and the last possible day for an end that is open.
calendar with_both_ends(calendar days, service_day today) {
  if (days.until >= kLastCalendarDay) {
    days.until = std::min(std::max(days.from, today) + kPublishedDaysAhead, kLastCalendarDay);
  }
  if (days.from <= kFirstCalendarDay) {
    days.from = std::max(std::min(days.until, today) + -kPublishedDaysBack, kFirstCalendarDay);
  }
  return normalized(std::move(days));
}

class gtfs_trip_maker {
 public:
  gtfs_trip_maker(timetable const& schedule, service_day today)
      : schedule_{schedule}, today_{today}, own_days_(schedule.calendars.size()) {}

  exported_departure name(service const& s, service_day day) {
    auto const [published, shift_s] = in_operator_zone(s, day);
    return {trip_id(s, shift_s), published};
  }

  exported_trips make() && {
    for (auto const& s : schedule_.services) {
      if (s.calls.empty()) {
        continue;
      }
      if (schedule_.zones[s.zone] == schedule_.operator_zone && !s.keeps_clock_time) {
        add_unshifted(s);
      } else {
        add_shifted(s);
      }
    }
    return std::move(made_);
  }

 private:
  // Nothing for a calendar without a day.
  std::optional<std::uint32_t> index_of(calendar days) {
    if (!have_common_day(days, days)) {
      return std::nullopt;
    }
    auto const next = static_cast<std::uint32_t>(made_.calendars.size());
    auto const [at, is_new] = indices_.emplace(days_text(days), next);
    if (is_new) {
      made_.calendars.push_back(std::move(days));
    }
    return at->second;
  }

  void add_unshifted(service const& s) {
    auto& days = own_days_[s.days];
    if (!days) {
      days = index_of(with_both_ends(schedule_.calendars[s.days], today_));
    }
    if (days) {
      made_.trips.push_back({&s, s.key, *days, 0});
    }
  }

  instant day_start(std::string const& zone, service_day day) {
    auto const [at, is_new] = day_starts_.try_emplace({zone, day});
    if (is_new) {
      at->second = service_day_start(*find_zone(zone), day);
    }
    return at->second;
  }

  struct shifted_day {
    service_day published;
    std::int32_t shift_s = 0;
  };

  shifted_day in_operator_zone(service const& s, service_day day) {
    auto const shift_on = [&](service_day published) {
      auto const shift =
          schedule_.service_start(s, day) - day_start(schedule_.operator_zone, published);
      return static_cast<std::int32_t>(std::chrono::duration_cast<seconds>(shift).count());
    };
    // GTFS has no time before the start of a service day.
    auto published = day;
    while (arrival_s(s.calls.front()) + shift_on(published) < 0) {
      published = published + -1;
    }
    return {published, shift_on(published)};
  }

  // The trip that runs next has the service's key.
  std::string trip_id(service const& s, std::int32_t shift_s) {
    auto const& days = schedule_.calendars[s.days];
    auto next = next_running_day(days, today_);
    next = next ? next : next_running_day(days, today_ + -kPublishedDaysBack);
    auto id = s.key;
    if (next && in_operator_zone(s, *next).shift_s != shift_s) {
      while (keys().contains(id)) {
        id += fmt::format("~{}", shift_s / 60);
      }
    }
    return id;
  }

  std::set<std::string_view> const& keys() {
    if (keys_.empty()) {
      for (auto const& s : schedule_.services) {
        keys_.insert(s.key);
      }
    }
    return keys_;
  }

  void add_shifted(service const& s) {
    auto by_shift = std::map<std::int32_t, calendar>{};
    for (auto day = today_ + -kPublishedDaysBack; day <= today_ + kPublishedDaysAhead;
         day = day + 1) {
      if (schedule_.calendars[s.days].runs_on(day)) {
        auto const [published, shift_s] = in_operator_zone(s, day);
        by_shift[shift_s].added.push_back(published);
      }
    }
    for (auto& [shift_s, days] : by_shift) {
      made_.trips.push_back({&s, trip_id(s, shift_s), *index_of(std::move(days)), shift_s});
    }
  }

  timetable const& schedule_;
  service_day today_;
  exported_trips made_;
  std::set<std::string_view> keys_;
  std::vector<std::optional<std::uint32_t>> own_days_;  // by calendar of the timetable
  std::map<std::string, std::uint32_t> indices_;        // by days_text
  std::map<std::pair<std::string_view, service_day>, instant> day_starts_;
};

// A GTFS route has one type, so its services of another mode get a route of their own.
void assign_route_ids(timetable const& schedule, std::vector<exported_trip>& trips) {
  auto modes = std::map<std::string, transport_mode>{};
  for (auto& trip : trips) {
    trip.route_id = gtfs_route_id(*trip.run);
    modes.try_emplace(trip.route_id, mode_of(schedule, *trip.run));
  }
  for (auto& trip : trips) {
    auto const mode = mode_of(schedule, *trip.run);
    while (modes.try_emplace(trip.route_id, mode).first->second != mode) {
      trip.route_id += fmt::format("-{}", name_of(mode));
    }
  }
}

}  // namespace

exported_trips gtfs_trips_of(timetable const& schedule, service_day today) {
  auto out = gtfs_trip_maker{schedule, today}.make();
  assign_route_ids(schedule, out.trips);
  return out;
}

service_day gtfs_edition_day(service_day today) {
  constexpr auto kEditionDays = std::int32_t{30};
  return today + -(today.days % kEditionDays);
}

exported_departure gtfs_departure_of(timetable const& schedule,
                                     departure_id id,
                                     service_day edition_day) {
  auto const& run = *schedule.find(id.service);
  if (schedule.zones[run.zone] == schedule.operator_zone) {
    return {run.key, id.day};
  }
  return gtfs_trip_maker{schedule, edition_day}.name(run, id.day);
}

}  // namespace chepiao
