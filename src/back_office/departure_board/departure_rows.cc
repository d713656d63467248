#include "back_office/departure_board/departure_rows.h"

#include <cstddef>
#include <utility>
#include <variant>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "sales/event/record.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {
namespace {

constexpr auto kDepartureTables = R"sql(
CREATE TABLE departure_itineraries (
  itinerary_no  INTEGER PRIMARY KEY,
  title         TEXT    NOT NULL,  -- the numbers: D48/D49
  last_stop_s   INTEGER NOT NULL,
  calls         BLOB    NOT NULL,  -- for each stop its station and departure time, 4 bytes each
  form          BLOB    NOT NULL UNIQUE
) STRICT;
CREATE INDEX departure_itineraries_by_length ON departure_itineraries (last_stop_s);
CREATE INDEX departure_itineraries_in_brief ON departure_itineraries (itinerary_no, title, calls);
CREATE TABLE departures (
  day           INTEGER NOT NULL,
  service       INTEGER NOT NULL,
  itinerary_no  INTEGER,
  day_start     INTEGER NOT NULL,
  stops         INTEGER NOT NULL,
  runs_from     INTEGER NOT NULL,
  runs_to       INTEGER NOT NULL,
  is_closed     INTEGER NOT NULL,
  tickets       INTEGER NOT NULL,  -- sold
  held          INTEGER NOT NULL,
  waiting_orders      INTEGER NOT NULL,
  waiting_passengers  INTEGER NOT NULL,
  layout        INTEGER NOT NULL,
  formation     TEXT    NOT NULL,
  -- Derived from the blobs, for sorting and sums; see occupancy_sums.
  delay_s       INTEGER NOT NULL,
  sales_closed  INTEGER NOT NULL,
  seats         INTEGER NOT NULL,
  sold_segments INTEGER NOT NULL,
  seat_segments INTEGER NOT NULL,
  peak          INTEGER NOT NULL,
  peak_permille INTEGER NOT NULL,
  load_permille INTEGER NOT NULL,
  classes       BLOB    NOT NULL,
  status        BLOB,
  blocks        BLOB,
  PRIMARY KEY (day, service)
) STRICT, WITHOUT ROWID;
CREATE INDEX departures_by_peak ON departures (day, peak_permille, service);
CREATE INDEX departures_by_load ON departures (day, load_permille, service);
CREATE INDEX departures_by_waiting ON departures (waiting_passengers) WHERE waiting_passengers > 0;
CREATE TABLE departure_days (
  day           INTEGER PRIMARY KEY,
  departures    INTEGER NOT NULL,
  sold_out      INTEGER NOT NULL,
  tickets       INTEGER NOT NULL,
  sold_segments INTEGER NOT NULL,
  seat_segments INTEGER NOT NULL
) STRICT;
)sql";

constexpr auto kFindDeparture =
    "SELECT itinerary_no, day_start, stops, runs_from, runs_to, is_closed, tickets, held,"
    " waiting_orders, waiting_passengers, layout, formation, classes, status, blocks"
    " FROM departures WHERE day = ? AND service = ?";

constexpr auto kAddToDay = R"sql(
INSERT INTO departure_days
  SELECT day, ?3, ?3 * (peak >= seats), ?3 * tickets, ?3 * sold_segments, ?3 * seat_segments
  FROM departures WHERE day = ?1 AND service = ?2 AND seats > 0
ON CONFLICT DO UPDATE SET
  departures = departures + excluded.departures, sold_out = sold_out + excluded.sold_out,
  tickets = tickets + excluded.tickets, sold_segments = sold_segments + excluded.sold_segments,
  seat_segments = seat_segments + excluded.seat_segments
)sql";

std::vector<std::byte> encode_classes(std::vector<class_occupancy> const& classes) {
  auto out = byte_writer{};
  for (auto const& each : classes) {
    out.put(each.place_class);
    out.put(each.seats);
    for (auto const sold : each.sold) {
      out.put(sold);
    }
  }
  return out.take();
}

std::vector<class_occupancy> decode_classes(std::span<std::byte const> form, std::size_t segments) {
  auto out = std::vector<class_occupancy>{};
  for (auto in = byte_reader{form}; !in.at_end();) {
    auto& each = out.emplace_back();
    each.place_class = in.get<place_class_id>();
    each.seats = in.get<std::uint16_t>();
    each.sold.resize(segments);
    for (auto& sold : each.sold) {
      sold = in.get<std::int32_t>();
    }
  }
  return out;
}

std::optional<departure_row_data> read_departure(sql::statement& query, departure_id id) {
  auto const reset = reset_after{query};
  if (!fill(query, id.day.days, id.service).step()) {
    return std::nullopt;
  }
  auto out = departure_row_data{.record = {.id = id, .is_opened = true}};
  auto& d = out.record;
  read_row(query, out.itinerary_no, d.route.day_start, d.stops, d.runs_from, d.runs_to, d.is_closed,
           d.sold, d.held, d.waiting_orders, d.waiting_passengers, d.layout, d.formation);
  d.classes = decode_classes(query.blob(12), d.stops - 1U);
  if (!query.is_null(13)) {
    d.status = stored_status(query.blob(13));
  }
  if (!query.is_null(14)) {
    d.blocks = std::get<seats_blocked>(std::move(decode(query.blob(14)).at(0).events.at(0))).blocks;
  }
  return out;
}

}  // namespace

std::string_view departure_tables() {
  return kDepartureTables;
}

std::optional<departure_record> find_departure_record(sql::connection& reporting, departure_id id) {
  auto query = reporting.prepare(kFindDeparture);
  auto row = read_departure(query, id);
  if (!row) {
    return std::nullopt;
  }
  auto form = reporting.prepare("SELECT form FROM departure_itineraries WHERE itinerary_no = ?");
  if (fill(form, row->itinerary_no).step()) {
    row->record.route.run = stored_itinerary(form.blob(0));
  }
  return std::move(row->record);
}

departure_rows::departure_rows(sql::connection& db)
    : find_{db.prepare(kFindDeparture)},
      put_{
          db.prepare("INSERT OR REPLACE INTO departures VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?,"
                     " ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ifnull(?, x''), ?, ?)")},
      add_held_{db.prepare(
          "UPDATE OR FAIL departures SET held = held + ?3 WHERE day = ?1 AND service = ?2")},
      erase_{db.prepare("DELETE FROM departures WHERE day = ? AND service = ?")},
      add_to_day_{db.prepare(kAddToDay)},
      find_itinerary_{db.prepare("SELECT itinerary_no FROM departure_itineraries WHERE form = ?")},
      add_itinerary_{
          db.prepare("INSERT INTO departure_itineraries (title, last_stop_s, calls, form)"
                     " VALUES (?, ?, ?, ?) RETURNING itinerary_no")} {}

std::optional<departure_row_data> departure_rows::find(departure_id id) {
  return read_departure(find_, id);
}

void departure_rows::put(departure_row_data const& row) {
  auto const& d = row.record;
  auto const sums = occupancy_of(d);
  auto const classes = encode_classes(d.classes);
  auto const status =
      d.status == departure_status{} ? std::nullopt : std::optional{stored_form(d.status)};
  auto const blocks =
      d.blocks.empty() ? std::nullopt : std::optional{stored_form(seats_blocked{d.id, d.blocks})};
  add_to_day(d.id, -1);
  fill(put_, d.id.day.days, d.id.service, row.itinerary_no, d.route.day_start, d.stops, d.runs_from,
       d.runs_to, d.is_closed, d.sold, d.held, d.waiting_orders, d.waiting_passengers, d.layout,
       d.formation, longest_delay(d).count(), d.status.sales_closed, sums.seats, sums.sold_segments,
       sums.seat_segments, sums.peak, sums.peak_permille(), sums.load_permille(), classes, status,
       blocks)
      .run();
  add_to_day(d.id, 1);
}

void departure_rows::add_held(departure_id id, std::int32_t tickets) {
  fill(add_held_, id.day.days, id.service, tickets).run();
}

void departure_rows::erase(departure_id id) {
  add_to_day(id, -1);
  fill(erase_, id.day.days, id.service).run();
}

std::int64_t departure_rows::itinerary_number(itinerary const& run) {
  auto const form = stored_form(run);
  auto const reset_find = reset_after{find_itinerary_};
  if (fill(find_itinerary_, form).step()) {
    return find_itinerary_.integer(0);
  }
  auto calls = byte_writer{};
  for (auto const& stop : run.stops) {
    calls.put(stop.station.id);
    calls.put(stop.departs_s);
  }
  auto const reset_add = reset_after{add_itinerary_};
  fill(add_itinerary_, train_title(run.numbers), run.stops.back().departs_s, calls.bytes(), form)
      .step();
  return add_itinerary_.integer(0);
}

void departure_rows::add_to_day(departure_id id, int sign) {
  fill(add_to_day_, id.day.days, id.service, sign).run();
}

}  // namespace chepiao
