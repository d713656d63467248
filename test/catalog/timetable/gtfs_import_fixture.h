#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "catalog/import/import.h"
#include "test/catalog/timetable/inline_feed.h"

namespace chepiao::test {

// Three stations on a line, one train a day. Tests replace what they are about.
constexpr auto kNorthRailway = R"(# agency.txt
agency_id,agency_name,agency_url,agency_timezone
NR,North Railway,https://north.example,Europe/Berlin
# routes.txt
route_id,agency_id,route_short_name,route_long_name,route_type
R1,NR,IC,,2
B1,NR,,Night coach,3
# stops.txt
stop_id,stop_name,stop_lat,stop_lon
A,Ahausen,52.0,10.0
B,Bedorf,52.5,10.0
C,Celle,53.0,10.0
# calendar.txt
service_id,monday,tuesday,wednesday,thursday,friday,saturday,sunday,start_date,end_date
daily,1,1,1,1,1,1,1,20260101,20591231
# trips.txt
route_id,service_id,trip_id,trip_short_name
R1,daily,t1,100
# stop_times.txt
trip_id,arrival_time,departure_time,stop_id,stop_sequence
t1,08:00:00,08:00:00,A,1
t1,09:00:00,09:05:00,B,2
t1,10:00:00,10:00:00,C,3
)";

// Fixture that imports kNorthRailway, with the files that a test has put in its place.
class gtfs_import : public testing::Test {
 protected:
  void put(std::string const& name, std::string_view content) { feed_.put(name, content); }

  imported import(timetable const* previous = nullptr, sold_departures sold = {}) {
    auto options = import_options{};
    options.today = *parse_service_day("2026-11-22");
    options.sold = std::move(sold);
    return import_gtfs(feed_.path(), previous, options, {});
  }

  std::string refusal() {
    try {
      import();
    } catch (unusable_feed const& refused) {
      return refused.code();
    }
    return "";
  }

  // "file:line reason" of every rejected or repaired row.
  static std::vector<std::string> found(import_report const& report) {
    return listed(report.findings);
  }

  static std::vector<std::string> listed(std::vector<import_report::finding> const& findings) {
    auto out = std::vector<std::string>{};
    for (auto const& f : findings) {
      out.push_back(fmt::format("{}:{} {}", f.file, f.line, f.reason));
    }
    return out;
  }

  static service const& by_number(timetable const& t, std::string const& number) {
    return *std::ranges::find_if(t.services, [&](auto const& s) {
      return std::ranges::find(s.numbers, number) != s.numbers.end();
    });
  }

  // "arrival departure" in minutes after midnight, - for none.
  static std::vector<std::string> times(service const& s) {
    auto out = std::vector<std::string>{};
    auto const text = [](std::int32_t t) {
      return t == kNoTime ? std::string{"-"} : fmt::format("{}", t / 60);
    };
    for (auto const& c : s.calls) {
      out.push_back(text(c.arrives_s) + ' ' + text(c.departs_s));
    }
    return out;
  }

  inline_feed feed_{kNorthRailway};
};

}  // namespace chepiao::test
