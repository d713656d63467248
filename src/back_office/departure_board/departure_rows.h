#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "back_office/departure_board/departure_record.h"
#include "platform/db/sql.h"

// The departures in the reporting store. Everything here throws sql::error and corrupt_bytes.
//
//   departures            one row for each departure that was ever opened, under its latest id
//   departure_itineraries their numbers, stops and times, each once
//   departure_days        sums over the departures of a service day that have seats

namespace chepiao {

std::string_view departure_tables();

// With its route; nothing if the departure was never opened.
std::optional<departure_record> find_departure_record(sql::connection& reporting, departure_id);

// A departure's row. The record's route has its day_start only: the rest is in the itinerary's row.
struct departure_row_data {
  departure_record record;
  std::optional<std::int64_t> itinerary_no{};
};

// Reads and writes the rows for the fold, within its transaction.
class departure_rows {
 public:
  explicit departure_rows(sql::connection&);

  std::optional<departure_row_data> find(departure_id);
  void put(departure_row_data const&);
  // Much cheaper than find() and put(): no index or sum depends on the count of held tickets.
  void add_held(departure_id, std::int32_t tickets);
  void erase(departure_id);
  std::int64_t itinerary_number(itinerary const&);

 private:
  void add_to_day(departure_id, int sign);

  sql::statement find_;
  sql::statement put_;
  sql::statement add_held_;
  sql::statement erase_;
  sql::statement add_to_day_;
  sql::statement find_itinerary_;
  sql::statement add_itinerary_;
};

}  // namespace chepiao
