#pragma once

#include <cstdint>
#include <utility>

#include "platform/base/ids.h"

// The tables of the order index, and the forms of their keys.

namespace chepiao {

// Orders are numbered from 1 in journal order, without gaps. The writer's clock never goes back, so
// that is the order of `created_at` too, which therefore needs no index. The index of references
// also finds an order by its id.
inline constexpr auto kOrderIndexSchema = R"sql(
CREATE TABLE order_index (
  order_no          INTEGER PRIMARY KEY,
  id                BLOB    NOT NULL,
  reference         INTEGER NOT NULL,
  created_at        INTEGER NOT NULL,
  account           INTEGER NOT NULL,
  channel           INTEGER NOT NULL,
  replaces          BLOB,
  replaced_tickets  INTEGER NOT NULL,
  change_fee        INTEGER NOT NULL,
  status            INTEGER NOT NULL,
  total             INTEGER NOT NULL,
  live_tickets      INTEGER NOT NULL,
  was_changed       INTEGER NOT NULL,
  checked_in        INTEGER NOT NULL,
  entries           INTEGER NOT NULL,
  extras_only       INTEGER NOT NULL,
  redeemed          INTEGER NOT NULL
) STRICT;
CREATE INDEX order_index_by_reference ON order_index (reference);
CREATE INDEX order_index_by_status ON order_index (status, channel);
CREATE INDEX order_index_by_account ON order_index (account, status, channel);
CREATE INDEX order_index_by_total ON order_index (status, channel, total, order_no, account);
CREATE TABLE order_departures (
  departure  INTEGER NOT NULL,
  order_no   INTEGER NOT NULL,
  PRIMARY KEY (departure, order_no)
) STRICT, WITHOUT ROWID;
CREATE TABLE order_passengers (
  passenger  INTEGER NOT NULL,
  order_no   INTEGER NOT NULL,
  PRIMARY KEY (passenger, order_no)
) STRICT, WITHOUT ROWID;
CREATE INDEX order_passengers_by_order ON order_passengers (order_no);
CREATE TABLE order_payments (
  payment   BLOB    PRIMARY KEY,
  order_id  BLOB    NOT NULL,
  method    INTEGER NOT NULL,
  amount    INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE order_timeline (
  order_no  INTEGER NOT NULL,
  entry_no  INTEGER NOT NULL,
  at        INTEGER NOT NULL,
  kind      INTEGER NOT NULL,
  amount    INTEGER NOT NULL,
  fee       INTEGER NOT NULL,
  method    INTEGER,
  staff     INTEGER NOT NULL,
  other     BLOB,
  tickets   INTEGER NOT NULL,
  cause     INTEGER NOT NULL,
  reason    INTEGER NOT NULL,
  delay_s   INTEGER NOT NULL,
  seq       INTEGER NOT NULL,
  PRIMARY KEY (order_no, entry_no)
) STRICT, WITHOUT ROWID;
)sql";

// The day comes first, so that the rows being written are near each other.
inline std::int64_t departure_key(departure_id id) {
  return static_cast<std::int64_t>(std::uint64_t{static_cast<std::uint32_t>(id.day.days)} << 32U |
                                   std::to_underlying(id.service));
}

}  // namespace chepiao
