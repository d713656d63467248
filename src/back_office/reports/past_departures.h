#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "back_office/departure_board/departure_record.h"
#include "back_office/departure_board/unopened_departures.h"

namespace chepiao {
class back_office_db;
class reporting_store;
}  // namespace chepiao

namespace chepiao::reports {

// The record of past departures that nobody booked, in back_office.db. The journal does not have
// them, so they are written down before their timetable is replaced; later days are still those of
// the timetable in force. A departure takes about three bytes, and a service's stops and seats are
// stored when they change. Any thread; blocks, and throws sql::error and corrupt_bytes.
class past_departures {
 public:
  explicit past_departures(back_office_db& records) : records_{records} {}

  // Adds the days before today that are missing, from the timetable in force.
  void record(reporting_store& board, timetable const&, instant now);

  // Nothing before the first record().
  std::optional<service_day> last_day() const;
  // By service.
  std::vector<departure_capacity> on(service_day) const;
  // With its number, stations and seats, but without times.
  std::optional<departure_record> find(departure_id) const;
  // Every title that a service had.
  std::vector<std::pair<service_id, std::string>> titles() const;

 private:
  back_office_db& records_;
};

}  // namespace chepiao::reports
