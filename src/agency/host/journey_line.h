#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <boost/json.hpp>

#include "agency/host/dates.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "platform/text/amount_text.h"
#include "sales/command/reply.h"

namespace chepiao::host {

// Where and when a stretch of a departure goes, as screens tell it.
struct shown_way {
  departure_id departure;
  std::string train;
  std::string from;  // codes of stations
  std::string to;
  instant departs_at{};
  instant arrives_at{};
  wall_time departs;  // by the clocks there
  wall_time arrives;

  std::string arrival_text() const;  // "0030+1": on the next day
  boost::json::object as_json() const;
};
// Nothing when the timetable knows the service no more, or it no longer calls there.
std::optional<shown_way> way_shown(timetable const&, departure_id, stop_index from, stop_index to);
// Of a leg that an order holds; nothing if it is unknown.
std::optional<shown_way> way_shown(leg_facts const&);

// What has changed since a ticket was sold, one line each: "SCHEDULE CHANGE - SOLD AS G1 25NOV26
// 0700 1129", "DELAYED - EXPECTED G1 25NOV26 0720 1149".
std::vector<std::string> change_lines(ticket_route const&);

// "on_time", "delayed" or "cancelled".
std::string_view running_word(leg_status const&);
// Adds the expected times if they are not those of the timetable, and the platform if it is known.
void add_expected_times(boost::json::object&, leg_facts const&, leg_status const&);

// One journey of a booking: "  G1    O   WE25NOV26BJPSHH HK2   0700 1129".
struct journey_line {
  std::optional<shown_way> way;
  char letter = '?';
  std::string_view status;  // "HK"
  std::size_t people = 0;

  std::string text() const;
};

std::string money_text(minor_units, currency const&);   // "CNY1106.00"
std::string instant_text(instant, seconds utc_offset);  // "1436/22NOV26"

}  // namespace chepiao::host
