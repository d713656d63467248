#include "test/catalog/export/same_bundle.h"

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "catalog/fare/fare_of.h"
#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/transfer_table.h"

namespace chepiao::test {
namespace {

std::string described(calendar const& written) {
  auto const c = normalized(written);
  auto out = fmt::format("{} {} {} {}", c.name, c.weekdays, c.from.days, c.until.days);
  for (auto const day : c.added) {
    out += " +" + to_text(day);
  }
  for (auto const day : c.removed) {
    out += " -" + to_text(day);
  }
  return out;
}

std::string described(timetable const& t, formation const& f) {
  auto parts = std::vector<std::string>{};
  for (auto const& places : f.classes) {
    auto const& c = t.place_classes[position(places.place_class)];
    parts.push_back(fmt::format("{} {} {} {}", c.code, c.name_zh, c.name_en, c.standing_percent));
    for (auto const& s : places.seats) {
      parts.back() +=
          fmt::format(" {}/{}/{}/{}/{}/{}", f.coaches[s.coach].number, f.coaches[s.coach].type_name,
                      s.row, s.column, position(s.position), s.label);
    }
  }
  std::ranges::sort(parts);
  return fmt::format("formation {} {} {} {}", f.name, f.assumed, f.coaches.size(),
                     fmt::join(parts, "; "));
}

void describe_transfers(timetable const& t, std::vector<std::string>& out) {
  auto const& table = *t.transfers;
  auto const trip_text = [&](transfer_trip const& trip) {
    return fmt::format("trip {} {} {} {} {}", t.services[position(trip.service)].key,
                       described(table.calendars[trip.days]), trip.trip, trip.route,
                       fmt::join(trip.platforms, " "));
  };
  auto const end_text = [&](transfer_end const& end) {
    return fmt::format("{} {} {} {}", t.find(end.station)->code, end.platform, end.route, end.trip);
  };
  std::ranges::transform(table.trips, std::back_inserter(out), trip_text);
  for (auto const& rule : table.rules) {
    out.push_back(
        fmt::format("rule {} {} {}", end_text(rule.from), end_text(rule.to), rule.minimum_s));
  }
  for (auto const& link : table.links) {
    out.push_back(fmt::format("link {} {} {} {} {}", trip_text(table.trips[link.from]),
                              trip_text(table.trips[link.to]), position(link.from_stop),
                              position(link.to_stop), link.next_day));
    for (auto const days : link.unless) {
      out.back() += " unless " + described(table.calendars[days]);
    }
  }
}

std::vector<std::string> described(timetable const& t) {
  auto out = std::vector{
      fmt::format("{} {} {} {}", t.name, t.money.text(), t.operator_zone, t.operator_url)};
  for (auto const& s : t.stations) {
    auto const at = s.location.value_or(geo_point{});
    out.push_back(fmt::format("station {}|{}|{}|{}|{}|{}|{}|{}|{} {}|{}|{}", s.code, s.name,
                              s.name_en, s.pinyin, s.initials, s.city, s.zone, s.code_assumed,
                              at.latitude, at.longitude, fmt::join(s.other_names, "\n"),
                              fmt::join(s.stop_ids, "\n")));
  }
  for (auto const& days : t.calendars) {
    out.push_back("calendar " + described(days));
  }
  for (auto const& f : t.formations) {
    out.push_back(described(t, f));
  }
  for (auto const& s : t.services) {
    if (s.calls.empty()) {
      continue;
    }
    out.push_back(fmt::format("service {}|{}|{}|{}|{}|{}|{}|{}|{} {} {}", s.key,
                              fmt::join(s.other_keys, "\n"), fmt::join(s.numbers, "\n"), s.kind,
                              s.route, t.zones[s.zone], described(t.calendars[s.days]),
                              t.formation_of(s).name, t.formation_of(s).assumed, s.number_assumed,
                              s.distance_usable));
    for (auto const& c : s.calls) {
      out.back() += fmt::format("; {} {} {} {} {} {}", t.find(c.at)->code, c.arrives_s, c.departs_s,
                                c.distance_m, c.boards, c.alights);
    }
  }
  if (t.transfers) {
    describe_transfers(t, out);
  }
  std::ranges::sort(out);
  return out;
}

// -1 where there is none. The order does not depend on the ids of classes.
std::vector<std::int64_t> prices_of(catalog_bundle const& bundle,
                                    service const& run,
                                    service_day day) {
  using enum seat_position;
  auto const& t = *bundle.schedule;
  auto classes = std::map<std::string_view, class_seats const*>{};
  for (auto const& places : t.formation_of(run).classes) {
    classes.emplace(t.place_classes[position(places.place_class)].code, &places);
  }
  auto out = std::vector<std::int64_t>{};
  auto const add = [&](fare_question question) {
    for (auto const passenger : {passenger_type::adult, passenger_type::child,
                                 passenger_type::student, passenger_type::disabled}) {
      question.passenger = passenger;
      auto const fare = fare_of(*bundle.prices, t, question);
      out.push_back(fare ? count(fare->to_pay) : -1);
    }
  };
  for (auto const& [code, places] : classes) {
    auto const berths = places->seats.front().position < lower_berth
                            ? std::vector{window}
                            : std::vector{lower_berth, middle_berth, upper_berth};
    for (auto to = std::uint16_t{1}; to <= run.segments(); ++to) {
      for (auto from = std::uint16_t{0}; from < to; ++from) {
        for (auto const berth : berths) {
          add({.run = run,
               .day = day,
               .from = stop_index{from},
               .to = stop_index{to},
               .place_class = places->place_class,
               .passenger = {},
               .sold_at = t.day_start(day + -(day.days % 5)),
               .load_permille = day.days % 3 * 450,
               .berth = berth});
        }
      }
    }
  }
  return out;
}

}  // namespace

std::uint64_t expect_same_bundle(catalog_bundle const& a,
                                 catalog_bundle const& b,
                                 service_day first,
                                 int days) {
  auto const lines_a = described(*a.schedule);
  auto const lines_b = described(*b.schedule);
  if (auto const [in_a, in_b] = std::ranges::mismatch(lines_a, lines_b);
      in_a != lines_a.end() || in_b != lines_b.end()) {
    ADD_FAILURE() << (in_a != lines_a.end() ? *in_a : "nothing") << "\nbecame\n"
                  << (in_b != lines_b.end() ? *in_b : "nothing");
    return 0;
  }
  EXPECT_EQ(a.prices->assumed, b.prices->assumed);
  EXPECT_EQ(a.rules->sources, b.rules->sources);
  auto by_key = std::map<std::string_view, service const*>{};
  for (auto const& s : b.schedule->services) {
    by_key.emplace(s.key, &s);
  }
  auto compared = std::uint64_t{0};
  for (auto const& s : a.schedule->services) {
    for (auto i = 0; i < days && !s.calls.empty(); ++i) {
      auto const prices = prices_of(a, s, first + i);
      if (prices != prices_of(b, *by_key.at(s.key), first + i)) {
        ADD_FAILURE() << "the prices of " << s.key << " differ on " << to_text(first + i);
        return 0;
      }
      compared +=
          static_cast<std::uint64_t>(std::ranges::count_if(prices, [](auto p) { return p >= 0; }));
    }
  }
  return compared;
}

}  // namespace chepiao::test
