#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "back_office/departure_board/departure_record.h"
#include "catalog/timetable/timetable.h"
#include "platform/db/sql.h"

// The departures board: what the journal has recorded, and the timetable's departures that it has
// not. The cost grows with the departures of the days that are read, not with their orders.
// Everything here blocks, and throws sql::error and corrupt_bytes.

namespace chepiao {

enum class board_sort : std::uint8_t { time, train, sold, load, waiting, delay };
enum class board_state : std::uint8_t { delayed, cancelled, shortened, sales_closed, waitlisted };

struct board_query {
  // Service days; with stations, the local dates of the calls there. Both are included.
  service_day first_day{};
  service_day last_day{};
  std::vector<station_id> stations{};  // empty: any
  std::string train{};                 // the start of a number, as typed
  std::optional<board_state> state{};
  std::optional<instant> not_before{};  // the expected time at the entry's stop
  board_sort sort = board_sort::time;
  bool descending = false;
  std::size_t offset = 0;
  std::size_t limit = 50;
};

struct board_entry {
  departure_record departure;  // with its route
  stop_index stop{};           // at the station searched for; else where it starts
};

struct board_page {
  std::vector<board_entry> entries;
  std::size_t total = 0;
};

board_page read_board(sql::connection& reporting, timetable const&, board_query const&);

// The departures that start next, up to a month ahead; cancelled ones included.
std::vector<board_entry> next_departures(sql::connection& reporting,
                                         timetable const&,
                                         instant now,
                                         std::size_t count);

// With its route. Nothing if neither the journal nor the timetable has the departure, or if release
// 0.1.0 sold it and its service had left the timetable before the upgrade.
std::optional<departure_record> find_board_departure(sql::connection& reporting,
                                                     timetable const&,
                                                     departure_id);

}  // namespace chepiao
