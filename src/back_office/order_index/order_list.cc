#include "back_office/order_index/order_list.h"

#include <algorithm>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "back_office/order_index/order_index_schema.h"
#include "back_office/reporting/key_index.h"
#include "platform/base/enum_table.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

constexpr auto kEveryChannel = kEnumValues<sales_channel>;

struct order_number_range {
  std::int64_t first = 1;
  std::int64_t last = 0;
};

// The number of the first order created at or after a time; `last` + 1 if there is none.
std::int64_t first_order_since(sql::connection& db, instant since, std::int64_t last) {
  auto query = db.prepare("SELECT created_at >= ? FROM order_index WHERE order_no = ?");
  auto low = std::int64_t{1};
  for (auto high = last + 1; low < high;) {
    auto const middle = low + (high - low) / 2;
    auto const reset = reset_after{query};
    if (fill(query, since, middle).step() && query.integer(0) != 0) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return low;
}

order_number_range made_at(sql::connection& db, instant at) {
  auto const last = last_order_number(db);
  return {first_order_since(db, at, last), first_order_since(db, at + milliseconds{1}, last) - 1};
}

order_number_range number_range_of(sql::connection& db, order_list_query const& q) {
  auto const last = last_order_number(db);
  auto out =
      order_number_range{.first = q.from ? first_order_since(db, *q.from, last) : 1,
                         .last = q.before ? first_order_since(db, *q.before, last) - 1 : last};
  if (q.by_wrong_clock) {
    auto const at = last_correction_of_orders(db);
    auto const dated = at ? made_at(db, *at) : order_number_range{};
    out = {std::max(out.first, dated.first), std::min(out.last, dated.last)};
  }
  if (q.after && q.sort == order_sort::created_at) {
    auto const seen = std::clamp(q.after->number, std::int64_t{0}, last + 1);
    if (q.descending) {
      out.last = std::min(out.last, seen - 1);
    } else {
      out.first = std::max(out.first, seen + 1);
    }
  }
  return out;
}

// Search for the first rows of a list. Which index reaches them soonest depends on the data, so
// each that applies is tried with a budget of rows, which grows until one of them finishes.
class order_list_scan {
 public:
  order_list_scan(sql::connection& db, order_list_query const& query)
      : db_{db},
        query_{query},
        range_{number_range_of(db, query)},
        row_{db.prepare(
            "SELECT total, status, channel, account FROM order_index WHERE order_no = ?")} {}

  // Unsorted; among them are the page and the row after it.
  std::vector<order_position> candidates() && {
    constexpr auto kFirstBudget = std::size_t{500};
    auto budget = kFirstBudget + query_.limit;
    while (!search(budget)) {
      budget *= 4;
    }
    return std::move(found_);
  }

 private:
  bool search(std::size_t budget) {
    auto const finishes = [&](auto const& read) {
      found_.clear();
      rows_left_ = budget;
      read();
      return rows_left_ > 0;
    };
    if (query_.departure) {  // it has few orders, however many there are in all
      return finishes([&] { read_key(kOrdersByDeparture, departure_key(*query_.departure)); });
    }
    auto const read_account = [&] {
      read_key(kOrdersByAccount, static_cast<std::int64_t>(*query_.account));
    };
    return (query_.account && finishes(read_account)) || finishes([&] { read_partitions(); }) ||
           (is_by_total() && finishes([&] { read_totals(); }));
  }

  bool is_by_total() const { return query_.sort == order_sort::total; }

  bool allows(order_status status, sales_channel channel) const {
    return (query_.statuses.empty() || std::ranges::count(query_.statuses, status) != 0) &&
           query_.channel.value_or(channel) == channel;
  }

  // Whether a scan by number goes on, having found so many.
  bool needs_more(std::size_t found) const {
    return rows_left_ > 0 && (is_by_total() || found <= query_.limit);
  }

  // Reads an order, and takes it if it is in the rest of the list.
  void consider(std::int64_t number, std::optional<std::int64_t> indexed_total = {}) {
    --rows_left_;
    auto const reset = reset_after{row_};
    if (!fill(row_, number).step() ||
        !allows(value_at<order_status>(row_, 1), value_at<sales_channel>(row_, 2)) ||
        (query_.account && *query_.account != value_at<account_id>(row_, 3))) {
      return;
    }
    auto const at = order_position{.total = is_by_total() ? row_.integer(0) : 0, .number = number};
    auto const is_seen = is_by_total() && query_.after &&
                         (query_.descending ? at >= *query_.after : at <= *query_.after);
    if (!is_seen && indexed_total.value_or(at.total) == at.total) {
      found_.push_back(at);
    }
  }

  void read_key(std::string_view index, std::int64_t key) {
    auto const range = key_range{{key, range_.first}, {key, range_.last}, query_.descending};
    key_index_reader{db_, index}.scan(range, [&](key_entry entry) {
      consider(entry.number);
      return needs_more(found_.size());
    });
  }

  // One for each status and channel, so a rare status costs no more than a common one.
  void read_partitions() {
    auto rows = db_.prepare(
        std::string{"SELECT order_no FROM order_index INDEXED BY order_index_by_status"
                    " WHERE status = ? AND channel = ? AND order_no BETWEEN ? AND ? ORDER BY 1"} +
        (query_.descending ? " DESC" : ""));
    for (auto const status : kEveryOrderStatus) {
      for (auto const channel : kEveryChannel) {
        if (allows(status, channel)) {
          read_partition(fill(rows, status, channel, range_.first, range_.last));
        }
      }
    }
  }

  void read_partition(sql::statement& rows) {
    auto const reset = reset_after{rows};
    for (auto const before = found_.size(); needs_more(found_.size() - before) && rows.step();) {
      if (is_by_total() || query_.account) {
        consider(rows.integer(0));
      } else {
        found_.push_back({.number = rows.integer(0)});
      }
    }
  }

  void read_totals() {
    constexpr auto kEntriesPerRow = 32;  // skipping so many costs about as much as reading a row
    auto range = key_range{.descending = query_.descending};
    if (query_.after) {
      (query_.descending ? range.last : range.first) =
          key_entry{query_.after->total, query_.after->number};
    }
    auto skipped = std::int64_t{0};
    key_index_reader{db_, kOrdersByTotal}.scan(range, [&](key_entry entry) {
      if (range_.first <= entry.number && entry.number <= range_.last) {
        consider(entry.number, entry.key);
      } else if (++skipped % kEntriesPerRow == 0) {
        --rows_left_;
      }
      return rows_left_ > 0 && found_.size() <= query_.limit;
    });
  }

  sql::connection& db_;
  order_list_query const& query_;
  order_number_range const range_;
  sql::statement row_;
  std::size_t rows_left_ = 0;
  std::vector<order_position> found_;
};

}  // namespace

std::optional<instant> last_correction_of_orders(sql::connection& db) {
  for (auto row = db.prepare("SELECT at FROM clock_corrections ORDER BY seq DESC"); row.step();) {
    auto const at = value_at<instant>(row, 0);
    if (auto const [first, last] = made_at(db, at); first <= last) return at;
  }
  return std::nullopt;
}

order_list_page list_orders(sql::connection& db, order_list_query const& query) {
  auto found = order_list_scan{db, query}.candidates();
  if (query.descending) {
    std::ranges::sort(found, std::greater{});
  } else {
    std::ranges::sort(found);
  }
  auto out = order_list_page{};
  if (found.size() > query.limit) {
    found.resize(query.limit);
    out.next = found.back();
  }
  auto numbers = std::vector<std::int64_t>(found.size());
  std::ranges::transform(found, numbers.begin(), &order_position::number);
  out.orders = orders_numbered(db, numbers);
  return out;
}

}  // namespace chepiao
