#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"
#include "platform/db/sql.h"

// Sums by station pair and by train. A day can have hundreds of thousands of keys, so they are not
// rows: each flush appends its changes as one packed batch, and old batches are merged. A reader
// that holds the sums of a range only has to add the batches that are new.

namespace chepiao::reports {

enum class breakdown_kind : std::uint8_t {
  sales_by_pair,     // values: tickets, refunded tickets, revenue
  sales_by_train,    // the same; the key is the service id
  waitlist_by_pair,  // values: passengers not served, all passengers, those who still wait
};

using breakdown_values = std::array<std::int64_t, 3>;

struct breakdown_entry {
  std::uint64_t key = 0;
  breakdown_values values{};
};

inline void add_values(breakdown_values& to, breakdown_values const& more) {
  for (auto i = std::size_t{0}; i < to.size(); ++i) {
    to[i] += more[i];
  }
}

// The key of journeys whose stations the journal does not name.
constexpr auto kUnknownPair = ~std::uint64_t{0};
// The key of passes, which have neither stations nor a train.
constexpr auto kPassesKey = kUnknownPair - 1;

constexpr std::uint64_t pair_key(station_id origin, station_id destination) {
  return std::uint64_t{std::to_underlying(origin)} << 32U | std::to_underlying(destination);
}
constexpr station_id origin_of(std::uint64_t pair) {
  return static_cast<station_id>(pair >> 32U);
}
constexpr station_id destination_of(std::uint64_t pair) {
  return static_cast<station_id>(pair & 0xFFFF'FFFFU);
}

struct breakdown_day {
  breakdown_kind kind{};
  currency money;  // the default one for the waitlist, which has no amounts
  service_day day;
  friend auto operator<=>(breakdown_day const&, breakdown_day const&) = default;
};

struct breakdown_range {
  breakdown_kind kind{};
  currency money;
  service_day from;
  service_day until;  // inclusive
  friend bool operator==(breakdown_range const&, breakdown_range const&) = default;
};

inline constexpr auto kBreakdownSchema = R"sql(
CREATE TABLE breakdown_batches (
  id        INTEGER PRIMARY KEY,
  first_id  INTEGER,  -- of a merged batch: the oldest that it replaced
  kind      INTEGER NOT NULL,
  currency  TEXT    NOT NULL,
  day       INTEGER NOT NULL,
  entries   BLOB    NOT NULL
) STRICT;
CREATE INDEX breakdown_batches_by_day ON breakdown_batches (kind, currency, day);
)sql";

class breakdown_writer {
 public:
  explicit breakdown_writer(sql::connection&);

  void add(breakdown_day const& of, breakdown_entry const& entry) { pending_[of].push_back(entry); }
  void flush();

 private:
  void merge_old_batches(breakdown_day const&);

  sql::connection& db_;
  sql::statement insert_;
  sql::statement sizes_;
  std::map<breakdown_day, std::vector<breakdown_entry>> pending_;
};

// 0 if there is none.
std::int64_t last_batch_id(sql::connection&);

// Visits the batches of the range with an id above `after`. False, perhaps after some visits, if
// one of them has been merged with an earlier one: the caller must start again from 0.
bool read_batches(sql::connection&,
                  breakdown_range const&,
                  std::int64_t after,
                  std::function<void(std::span<breakdown_entry const>)> const& visit);

}  // namespace chepiao::reports
