#pragma once

#include <cstdint>
#include <utility>

#include "platform/base/ids.h"

// The tables of the order index, and the forms of their keys.

namespace chepiao {

// Orders are numbered from 1 in journal order, without gaps. The writer's clock never goes back, so
// that is the order of `created_at` too, which therefore needs no index. Ids begin with their
// time, so both SQL indexes grow at their ends. Keys in no such order are in key indexes.
inline constexpr auto kOrderIndexSchema = R"sql(
CREATE TABLE order_index (
  order_no    INTEGER PRIMARY KEY,
  high        INTEGER NOT NULL,
  low         INTEGER NOT NULL,
  created_at  INTEGER NOT NULL,
  account     INTEGER NOT NULL,
  channel     INTEGER NOT NULL,
  status      INTEGER NOT NULL,
  total       INTEGER NOT NULL,
  checked_in  TEXT    NOT NULL,  -- ticket_mask::text()
  details     BLOB    NOT NULL  -- see order_index_row.cc; with accepted terms
) STRICT;
CREATE INDEX order_index_by_id ON order_index (high, low);
CREATE INDEX order_index_by_status ON order_index (status, channel);
)sql";

inline constexpr auto kOrdersByReference = "reference";
inline constexpr auto kOrdersByAccount = "account";
inline constexpr auto kOrdersByPassenger = "passenger";
inline constexpr auto kOrdersByDeparture = "departure";
inline constexpr auto kOrdersByTotal = "total";  // also under each total that an order had before

inline std::int64_t departure_key(departure_id id) {
  return static_cast<std::int64_t>(std::uint64_t{static_cast<std::uint32_t>(id.day.days)} << 32U |
                                   std::to_underlying(id.service));
}

}  // namespace chepiao
