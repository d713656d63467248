#include "sales/read_model/order_schema.h"

#include <utility>
#include <variant>

#include "platform/base/check.h"
#include "sales/event/record.h"

namespace chepiao {
namespace {

constexpr auto kTables = R"sql(
CREATE TABLE orders (
  order_no      INTEGER PRIMARY KEY,
  id            BLOB    NOT NULL UNIQUE,
  account       INTEGER NOT NULL,
  status        INTEGER NOT NULL,
  currency      TEXT    NOT NULL,
  total         INTEGER NOT NULL,
  returned      INTEGER NOT NULL DEFAULT 0,
  created_at    INTEGER NOT NULL,
  expires_at    INTEGER NOT NULL,
  refunded      INTEGER NOT NULL DEFAULT 0,
  every_ticket  INTEGER NOT NULL,
  changed       INTEGER NOT NULL DEFAULT 0,
  credit        INTEGER NOT NULL DEFAULT 0,
  replaces      BLOB,
  waits_for     BLOB
) STRICT;
CREATE INDEX orders_of_account ON orders (account, order_no);
CREATE TABLE tickets (
  order_no      INTEGER NOT NULL REFERENCES orders,
  number        INTEGER NOT NULL,
  passenger     INTEGER NOT NULL,
  document      INTEGER NOT NULL,
  type          INTEGER NOT NULL,
  leg           INTEGER NOT NULL,
  service       INTEGER NOT NULL,
  day           INTEGER NOT NULL,
  place_class   INTEGER NOT NULL,
  from_stop     INTEGER NOT NULL,
  to_stop       INTEGER NOT NULL,
  seat          INTEGER NOT NULL,
  price         INTEGER NOT NULL,
  coach         TEXT    NOT NULL,
  label         TEXT    NOT NULL,
  place         INTEGER NOT NULL,
  boards_after  INTEGER NOT NULL,
  public_price  INTEGER NOT NULL,
  rules         INTEGER NOT NULL,
  marks         INTEGER NOT NULL,
  PRIMARY KEY (order_no, number)
) STRICT, WITHOUT ROWID;
CREATE TABLE notices (
  notice_no     INTEGER PRIMARY KEY,
  account       INTEGER NOT NULL,
  at            INTEGER NOT NULL,
  kind          INTEGER NOT NULL,
  order_id      BLOB    NOT NULL,
  other         BLOB,
  amount        INTEGER NOT NULL,
  currency      TEXT    NOT NULL
) STRICT;
CREATE INDEX notices_of_account ON notices (account, notice_no);
CREATE TABLE money (
  order_no      INTEGER NOT NULL REFERENCES orders,
  line          INTEGER NOT NULL,
  at            INTEGER NOT NULL,
  what          INTEGER NOT NULL,
  method        INTEGER NOT NULL,
  amount        INTEGER NOT NULL,
  PRIMARY KEY (order_no, line)
) STRICT, WITHOUT ROWID;
CREATE TABLE closed_days (
  day           INTEGER PRIMARY KEY,
  books         BLOB    NOT NULL
) STRICT;
CREATE TABLE provider_moves (
  payment       BLOB    NOT NULL,
  payout        INTEGER NOT NULL,
  at            INTEGER,
  method        INTEGER NOT NULL,
  amount        INTEGER NOT NULL,
  currency      TEXT    NOT NULL,
  order_id      BLOB    NOT NULL,
  PRIMARY KEY (payment, payout)
) STRICT, WITHOUT ROWID;
CREATE INDEX provider_moves_by_time ON provider_moves (method, at) WHERE at IS NOT NULL;
CREATE TABLE applied (
  one           INTEGER PRIMARY KEY CHECK (one = 1),
  seq           INTEGER NOT NULL
) STRICT;
INSERT INTO applied VALUES (1, 0);
)sql";

constexpr auto kReversalsTable = R"sql(
CREATE TABLE reversals (
  reversal_no   INTEGER PRIMARY KEY AUTOINCREMENT,
  payment       BLOB    NOT NULL,
  reference     TEXT    NOT NULL,
  at            INTEGER NOT NULL,
  kind          INTEGER NOT NULL,
  state         INTEGER NOT NULL,
  amount        INTEGER NOT NULL,
  reason        TEXT    NOT NULL,
  payout        INTEGER NOT NULL,
  method        INTEGER NOT NULL,
  currency      TEXT    NOT NULL,
  order_id      BLOB    NOT NULL,
  UNIQUE (payment, reference)
) STRICT;
)sql";

// The departures of earlier tickets get routes without stops, which departure_described fills in.
// Their number of stops is unknown, so they count as running in full.
constexpr auto kRoutes = R"sql(
CREATE TABLE itineraries (
  itinerary_no  INTEGER PRIMARY KEY,
  form          BLOB    NOT NULL UNIQUE
) STRICT;
CREATE TABLE routes (
  route_no      INTEGER PRIMARY KEY,
  run_no        INTEGER NOT NULL,
  service       INTEGER NOT NULL,
  day           INTEGER NOT NULL,
  day_start     INTEGER NOT NULL,
  itinerary_no  INTEGER REFERENCES itineraries
) STRICT;
CREATE INDEX routes_of_departure ON routes (service, day);
CREATE TABLE runs (
  run_no        INTEGER PRIMARY KEY,
  route_no      INTEGER NOT NULL REFERENCES routes,
  stops         INTEGER NOT NULL,
  runs_from     INTEGER NOT NULL,
  runs_to       INTEGER NOT NULL,
  status        BLOB
) STRICT;
ALTER TABLE tickets ADD route_no      INTEGER NOT NULL DEFAULT 0;
ALTER TABLE tickets ADD sold_route_no INTEGER;
ALTER TABLE tickets ADD sold_from     INTEGER;
ALTER TABLE tickets ADD sold_to       INTEGER;
ALTER TABLE tickets ADD not_run       INTEGER NOT NULL DEFAULT 0;
ALTER TABLE tickets ADD fee_free      INTEGER NOT NULL DEFAULT 0;
ALTER TABLE tickets ADD alternative   BLOB;
ALTER TABLE notices ADD delay_s       INTEGER NOT NULL DEFAULT 0;
ALTER TABLE notices ADD fee_free      INTEGER NOT NULL DEFAULT 0;
INSERT INTO routes (run_no, service, day, day_start)
  SELECT row_number() OVER (), service, day, 0 FROM tickets GROUP BY service, day;
INSERT INTO runs SELECT run_no, route_no, 0, 0, 65535, NULL FROM routes;
UPDATE tickets AS t
  SET route_no = (SELECT r.route_no FROM routes r WHERE r.service = t.service AND r.day = t.day);
)sql";

constexpr auto kPromoColumns = R"sql(
ALTER TABLE orders ADD promo_code TEXT;
ALTER TABLE orders ADD discount   INTEGER;
)sql";

// pack_old_orders() moves the rows. `form` has no NOT NULL, because with it a REPLACE could abort
// (see bulk_insert).
constexpr auto kPackedOrders = R"sql(
ALTER TABLE orders RENAME TO unpacked_orders;
CREATE TABLE orders (
  order_no      INTEGER PRIMARY KEY,
  form          BLOB
) STRICT;
CREATE TABLE order_ids (
  high          INTEGER NOT NULL,
  low           INTEGER NOT NULL,
  order_no      INTEGER NOT NULL,
  PRIMARY KEY (high, low)
) STRICT, WITHOUT ROWID;
CREATE TABLE latest_orders (
  account       INTEGER PRIMARY KEY,
  order_no      INTEGER
) STRICT;
)sql";

// link_old_orders() fills the first table and drops the second.
constexpr auto kBookingLinks = R"sql(
CREATE TABLE booking_links (
  link_no       INTEGER PRIMARY KEY,
  id            BLOB    NOT NULL UNIQUE,
  booking       BLOB    NOT NULL,
  abandoned     INTEGER NOT NULL DEFAULT 0
) STRICT;
CREATE INDEX links_of_booking ON booking_links (booking, abandoned);
CREATE TABLE links_pending (unused INTEGER) STRICT;
)sql";

// A restored payment keeps its row, so that a lookup that races with the restoring still finds it.
constexpr auto kArchivedPayments = R"sql(
CREATE TABLE archived_payments (
  payment       BLOB    NOT NULL UNIQUE,
  reference     TEXT,
  kept_until    INTEGER NOT NULL,
  form          BLOB    NOT NULL
) STRICT;
CREATE INDEX archived_by_reference ON archived_payments (reference) WHERE reference IS NOT NULL;
CREATE INDEX archived_by_expiry ON archived_payments (kept_until);
ALTER TABLE applied ADD archive_number INTEGER NOT NULL DEFAULT 0;
)sql";

// Only the stored value grows, which an earlier release could not read.
constexpr auto kFundingInOrders = "UPDATE applied SET seq = seq;";

constexpr auto kDelaysInOrders = "UPDATE applied SET seq = seq;";

constexpr auto kRecalls = R"sql(
CREATE TABLE recalls (
  number        INTEGER PRIMARY KEY,
  request       INTEGER NOT NULL UNIQUE,
  digest        INTEGER NOT NULL
) STRICT;
DROP INDEX archived_by_expiry;
)sql";

constexpr auto kCompensations = R"sql(
CREATE TABLE compensations (
  number        INTEGER PRIMARY KEY,
  at            INTEGER NOT NULL,
  order_id      BLOB    NOT NULL,
  amount        INTEGER NOT NULL
) STRICT;
)sql";

// `open_changes` has those that are not paid yet, and that no agency asked for.
constexpr auto kSteps = R"sql(
DROP TABLE compensations;
CREATE TABLE steps (
  number        INTEGER PRIMARY KEY,
  at            INTEGER NOT NULL,
  kind          INTEGER NOT NULL,
  order_id      BLOB    NOT NULL,
  other         BLOB,
  tickets       INTEGER NOT NULL,
  amount        INTEGER NOT NULL,
  staff         INTEGER NOT NULL
) STRICT;
CREATE TABLE open_changes (
  id            BLOB    PRIMARY KEY,
  kind          INTEGER NOT NULL,
  old_order     BLOB    NOT NULL,
  tickets       INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
ALTER TABLE notices ADD tickets INTEGER NOT NULL DEFAULT 0;
)sql";

// Sets of tickets outgrow an integer, and become ticket_mask::text().
constexpr auto kLargeOrders = R"sql(
ALTER TABLE steps RENAME tickets TO bits;
ALTER TABLE steps ADD tickets TEXT NOT NULL DEFAULT '';
UPDATE steps SET tickets = printf('%x', bits) WHERE bits != 0;
ALTER TABLE steps DROP bits;
ALTER TABLE open_changes RENAME tickets TO bits;
ALTER TABLE open_changes ADD tickets TEXT NOT NULL DEFAULT '';
UPDATE open_changes SET tickets = printf('%x', bits) WHERE bits != 0;
ALTER TABLE open_changes DROP bits;
ALTER TABLE notices RENAME tickets TO bits;
ALTER TABLE notices ADD tickets TEXT NOT NULL DEFAULT '';
UPDATE notices SET tickets = printf('%x', bits) WHERE bits != 0;
ALTER TABLE notices DROP bits;
)sql";

}  // namespace

// A file of an earlier version is refused, and the server rebuilds it from the journal.
std::vector<migration> order_migrations() {
  return {{4, kTables},
          {5, kReversalsTable},
          {6, kRoutes},
          {7, kPromoColumns},
          {8, kPackedOrders},
          {9, kBookingLinks},
          {10, kArchivedPayments},
          {11, kFundingInOrders},
          {12, kRecalls},
          {13, kDelaysInOrders},
          {14, kCompensations},
          {15, kSteps},
          {16, kLargeOrders}};
}

std::vector<std::byte> stored_form(event const& happened) {
  auto const one = record{.at = {}, .identity = {}, .result = {}, .events = {happened}};
  return encode(std::span{&one, 1});
}

std::vector<std::byte> stored_form(itinerary const& run) {
  return stored_form(departure_described{.departure = {}, .route = {.day_start = {}, .run = run}});
}

std::vector<std::byte> stored_form(departure_status const& status) {
  return stored_form(departure_status_set{.departure = {}, .status = status});
}

std::vector<std::byte> stored_form(leg_facts const& leg) {
  return stored_form(
      order_affected{.order = {}, .tickets = {0}, .fee_free = {}, .alternative = leg});
}

itinerary stored_itinerary(std::span<std::byte const> form) {
  return std::get<departure_described>(std::move(decode(form).at(0).events.at(0))).route.run;
}

departure_status stored_status(std::span<std::byte const> form) {
  return std::get<departure_status_set>(std::move(decode(form).at(0).events.at(0))).status;
}

leg_facts stored_leg(std::span<std::byte const> form) {
  return std::get<order_affected>(decode(form).at(0).events.at(0)).alternative.value();
}

exchange stored_exchange(std::span<std::byte const> form) {
  return std::get<order_reserved>(decode(form).at(0).events.at(0)).replaces.value();
}

card_terms stored_card(std::span<std::byte const> form) {
  return std::get<card_ordered>(decode(form).at(0).events.at(0)).card;
}

order_waitlisted stored_waiting(std::span<std::byte const> form) {
  return std::get<order_waitlisted>(decode(form).at(0).events.at(0));
}

day_closed stored_day(std::span<std::byte const> form) {
  return std::get<day_closed>(decode(form).at(0).events.at(0));
}

archived_payment stored_archived_payment(std::span<std::byte const> form) {
  return std::get<payment_restored>(decode(form).at(0).events.at(0)).what;
}

order_key key_of_payment(payment_id id) {
  return key_of(order_id{.high = id.high, .low = id.low});
}

order_key key_of(order_id id) {
  auto key = order_key{};
  for (auto i = std::size_t{0}; i < 8; ++i) {
    key[i] = static_cast<std::byte>(id.high >> (56 - 8 * i));
    key[8 + i] = static_cast<std::byte>(id.low >> (56 - 8 * i));
  }
  return key;
}

order_id order_of(std::span<std::byte const> key) {
  CHECK(key.size() == 16);
  auto id = order_id{};
  for (auto i = std::size_t{0}; i < 8; ++i) {
    id.high = (id.high << 8U) | std::to_integer<std::uint64_t>(key[i]);
    id.low = (id.low << 8U) | std::to_integer<std::uint64_t>(key[8 + i]);
  }
  return id;
}

}  // namespace chepiao
