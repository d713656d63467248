#include "back_office/departure_board/former_ids.h"

#include "platform/db/values.h"

namespace chepiao {

std::string_view former_ids_table() {
  return R"sql(
CREATE TABLE former_departure_ids (
  day             INTEGER NOT NULL,
  service         INTEGER NOT NULL,
  former_day      INTEGER NOT NULL,
  former_service  INTEGER NOT NULL,
  PRIMARY KEY (day, service, former_day, former_service)
) STRICT, WITHOUT ROWID;
)sql";
}

void record_new_id(sql::connection& reporting, departure_id former, departure_id present) {
  run_once(reporting,
           "UPDATE OR REPLACE former_departure_ids SET day = ?, service = ?"
           " WHERE day = ? AND service = ?",
           present.day.days, present.service, former.day.days, former.service);
  run_once(reporting, "INSERT OR IGNORE INTO former_departure_ids VALUES (?, ?, ?, ?)",
           present.day.days, present.service, former.day.days, former.service);
}

// A night service may come to belong to a neighbouring day.
departure_id present_id_of(sql::connection& reporting, departure_id former) {
  auto out = former;
  auto row = reporting.prepare(
      "SELECT day, service FROM former_departure_ids"
      " WHERE day BETWEEN ?1 - 7 AND ?1 + 7 AND former_day = ?1 AND former_service = ?2");
  if (fill(row, former.day.days, former.service).step()) read_row(row, out.day.days, out.service);
  return out;
}

std::vector<departure_id> ids_of_departure(sql::connection& reporting, departure_id present) {
  auto out = std::vector{present};
  auto row = reporting.prepare(
      "SELECT former_day, former_service FROM former_departure_ids WHERE day = ? AND service = ?");
  for (fill(row, present.day.days, present.service); row.step();) {
    auto& each = out.emplace_back();
    read_row(row, each.day.days, each.service);
  }
  return out;
}

}  // namespace chepiao
