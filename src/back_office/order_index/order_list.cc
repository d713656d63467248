#include "back_office/order_index/order_list.h"

#include <algorithm>
#include <array>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "back_office/order_index/order_index_schema.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

// The indexes are partitioned by status and channel. A page is merged from the first rows of each
// partition that the filter allows, so a rare status costs no more than a common one.

namespace chepiao {
namespace {

// A partition with more matches than this is read in the order of its totals instead of sorted.
constexpr auto kSortedRowsMax = std::int64_t{2000};

constexpr auto kEveryChannel =
    std::array{sales_channel::web, sales_channel::counter, sales_channel::agency};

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

order_number_range number_range_of(sql::connection& db, order_list_query const& q) {
  auto newest = db.prepare("SELECT ifnull(max(order_no), 0) FROM order_index");
  auto const last = newest.step() ? newest.integer(0) : 0;
  auto out =
      order_number_range{.first = q.from ? first_order_since(db, *q.from, last) : 1,
                         .last = q.before ? first_order_since(db, *q.before, last) - 1 : last};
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

// Reads the first rows of a list. Only integers are written into its SQL.
class order_list_scan {
 public:
  order_list_scan(sql::connection& db, order_list_query const& query)
      : db_{db}, query_{query}, range_{number_range_of(db, query)} {
    for (auto const status : kEveryOrderStatus) {
      if (query.statuses.empty() || std::ranges::count(query.statuses, status) != 0) {
        statuses_.push_back(std::to_underlying(status));
      }
    }
    for (auto const channel : kEveryChannel) {
      if (query.channel.value_or(channel) == channel) {
        channels_.push_back(std::to_underlying(channel));
      }
    }
  }

  // Unsorted; among them are the page and the row after it.
  std::vector<order_position> candidates() && {
    if (query_.departure) {
      read_departure(*query_.departure);
    } else {
      read_partitions();
    }
    return std::move(found_);
  }

 private:
  bool is_by_total() const { return query_.sort == order_sort::total; }

  std::string conditions(std::string_view number) const {
    auto out = fmt::format("{} BETWEEN {} AND {}", number, range_.first, range_.last);
    if (query_.account) {
      out += fmt::format(" AND account = {}", static_cast<std::int64_t>(*query_.account));
    }
    return out;
  }

  sql::statement select(std::string_view from_where, std::string_view number) const {
    auto const direction = query_.descending ? "DESC" : "ASC";
    if (!is_by_total()) {
      return db_.prepare(fmt::format("SELECT 0, {0} FROM {1} AND {2} ORDER BY {0} {3} LIMIT {4}",
                                     number, from_where, conditions(number), direction,
                                     query_.limit + 1));
    }
    auto const after = query_.after ? fmt::format("AND (total, {}) {} ({}, {})", number,
                                                  query_.descending ? '<' : '>',
                                                  query_.after->total, query_.after->number)
                                    : "";
    return db_.prepare(
        fmt::format("SELECT total, {0} FROM {1} AND {2} {3} ORDER BY total {4}, {0} {4} LIMIT {5}",
                    number, from_where, conditions(number), after, direction, query_.limit + 1));
  }

  void take(sql::statement& rows) {
    auto const reset = reset_after{rows};
    while (rows.step()) {
      found_.push_back({.total = rows.integer(0), .number = rows.integer(1)});
    }
  }

  // A departure has few orders, however many there are in all.
  void read_departure(departure_id departure) {
    auto rows = select(
        fmt::format("order_departures d CROSS JOIN order_index NOT INDEXED USING (order_no)"
                    " WHERE departure = {} AND status IN ({}) AND channel IN ({})",
                    departure_key(departure), fmt::join(statuses_, ","), fmt::join(channels_, ",")),
        "d.order_no");
    take(rows);
  }

  void read_partitions() {
    auto const partition = [](std::string_view index) {
      return fmt::format(
          "order_index INDEXED BY order_index_by_{} WHERE status = ? AND channel = ?", index);
    };
    auto const by_time = partition(query_.account ? "account" : "status");
    auto in_time_order = select(by_time, "order_no");
    auto in_total_order = std::optional<sql::statement>{};
    auto is_large = db_.prepare(fmt::format("SELECT 1 FROM {} AND {} LIMIT 1 OFFSET {}", by_time,
                                            conditions("order_no"), kSortedRowsMax));
    for (auto const status : statuses_) {
      for (auto const channel : channels_) {
        auto const reset = reset_after{is_large};
        if (!is_by_total() || !fill(is_large, status, channel).step()) {
          take(fill(in_time_order, status, channel));
          continue;
        }
        if (!in_total_order) {
          in_total_order = select(partition("total"), "order_no");
        }
        take(fill(*in_total_order, status, channel));
      }
    }
  }

  sql::connection& db_;
  order_list_query const& query_;
  order_number_range const range_;
  std::vector<int> statuses_;
  std::vector<int> channels_;
  std::vector<order_position> found_;
};

}  // namespace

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
