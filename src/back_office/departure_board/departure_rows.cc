#include "back_office/departure_board/departure_rows.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>
#include <variant>

#include "platform/base/bytes.h"
#include "platform/db/packed_fields.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "sales/event/record.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {
namespace {

constexpr auto kCachedDeparturesMax = std::size_t{200'000};  // about 150 MB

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
  peak_band     INTEGER NOT NULL,
  load_band     INTEGER NOT NULL,
  classes       BLOB    NOT NULL,
  status        BLOB,
  blocks        BLOB,
  PRIMARY KEY (day, service)
) STRICT, WITHOUT ROWID;
CREATE INDEX departures_by_peak ON departures (day, peak_band);
CREATE INDEX departures_by_load ON departures (day, load_band);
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
INSERT INTO departure_days VALUES (?, ?, ?, ?, ?, ?)
ON CONFLICT DO UPDATE SET
  departures = departures + excluded.departures, sold_out = sold_out + excluded.sold_out,
  tickets = tickets + excluded.tickets, sold_segments = sold_segments + excluded.sold_segments,
  seat_segments = seat_segments + excluded.seat_segments
)sql";

void visit_class_occupancy(auto& classes, auto& codec) {
  for (auto& each : codec.length(classes)) {
    codec.fields(each.place_class, each.seats);
    for (auto& sold : codec.length(each.sold)) {
      codec.fields(sold);
    }
  }
}

std::pair<std::int64_t, std::int64_t> peak_and_load_bands(occupancy_sums const& sums) {
  return {sums.peak_permille() / kLoadBandPermille, sums.load_permille() / kLoadBandPermille};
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
  auto classes = field_unpacker{query.blob(12)};
  visit_class_occupancy(d.classes, classes);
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
                     " ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")},
      put_counts_{db.prepare(
          "UPDATE OR FAIL departures SET tickets = ?, held = ?, sold_segments = ?, peak = ?,"
          " peak_permille = ?, load_permille = ?, classes = ? WHERE day = ? AND service = ?")},
      erase_{db.prepare("DELETE FROM departures WHERE day = ? AND service = ?")},
      add_to_day_{db.prepare(kAddToDay)},
      find_itinerary_{db.prepare("SELECT itinerary_no FROM departure_itineraries WHERE form = ?")},
      add_itinerary_{
          db.prepare("INSERT INTO departure_itineraries (title, last_stop_s, calls, form)"
                     " VALUES (?, ?, ?, ?) RETURNING itinerary_no")} {}

std::optional<departure_row_data>& departure_rows::change(departure_id id) {
  return load(id, change_kind::all).row;
}

departure_record* departure_rows::change_counts(departure_id id) {
  auto& row = load(id, change_kind::counts).row;
  return row ? &row->record : nullptr;
}

departure_rows::cached_row& departure_rows::load(departure_id id, change_kind kind) {
  auto const [at, is_new] = cache_.try_emplace(id);
  auto& entry = at->second;
  if (is_new) {
    entry.row = read_departure(find_, id);
    if (entry.row) {
      entry.sums = occupancy_of(entry.row->record);
      entry.tickets = entry.row->record.sold;
    }
  }
  if (entry.changed == change_kind::none) {
    changed_.push_back(id);
  }
  entry.changed = std::max(entry.changed, kind);
  return entry;
}

void departure_rows::flush() {
  std::ranges::sort(changed_, {},
                    [](departure_id id) { return std::pair{id.day.days, id.service}; });
  auto days = std::map<service_day, day_totals>{};
  for (auto const id : changed_) {
    auto& entry = cache_.at(id);
    auto& totals = days[id.day];
    add_to(totals, entry, -1);
    if (entry.row) {
      save(id, entry);
      add_to(totals, entry, 1);
    } else {
      fill(erase_, id.day.days, id.service).run();
    }
    if (!entry.row || entry.row->record.is_closed) {
      cache_.erase(id);
    }
  }
  changed_.clear();
  for (auto const& [day, t] : days) {
    fill(add_to_day_, day.days, t[0], t[1], t[2], t[3], t[4]).run();
  }
  while (cache_.size() > kCachedDeparturesMax) {
    cache_.erase(cache_.begin());
  }
}

void departure_rows::add_to(day_totals& totals, cached_row const& entry, std::int64_t sign) {
  auto const& sums = entry.sums;
  auto const own = day_totals{1, sums.peak >= sums.seats ? 1 : 0, entry.tickets, sums.sold_segments,
                              sums.seat_segments};
  for (auto i = std::size_t{0}; sums.seats > 0 && i < own.size(); ++i) {
    totals[i] += sign * own[i];
  }
}

void departure_rows::save(departure_id id, cached_row& entry) {
  auto const& d = entry.row->record;
  auto const sums = occupancy_of(d);
  auto const bands = peak_and_load_bands(sums);
  auto const keeps_indexes =
      entry.changed == change_kind::counts && bands == peak_and_load_bands(entry.sums);
  entry.changed = change_kind::none;
  entry.sums = sums;
  entry.tickets = d.sold;
  auto classes = field_packer{buffer_};
  visit_class_occupancy(d.classes, classes);
  if (keeps_indexes) {
    fill(put_counts_, d.sold, d.held, sums.sold_segments, sums.peak, sums.peak_permille(),
         sums.load_permille(), classes.bytes(), id.day.days, id.service)
        .run();
    return;
  }
  auto const status =
      d.status == departure_status{} ? std::nullopt : std::optional{stored_form(d.status)};
  auto const blocks =
      d.blocks.empty() ? std::nullopt : std::optional{stored_form(seats_blocked{d.id, d.blocks})};
  fill(put_, id.day.days, id.service, entry.row->itinerary_no, d.route.day_start, d.stops,
       d.runs_from, d.runs_to, d.is_closed, d.sold, d.held, d.waiting_orders, d.waiting_passengers,
       d.layout, d.formation, longest_delay(d).count(), d.status.sales_closed, sums.seats,
       sums.sold_segments, sums.seat_segments, sums.peak, sums.peak_permille(),
       sums.load_permille(), bands.first, bands.second, classes.bytes(), status, blocks)
      .run();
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

}  // namespace chepiao
