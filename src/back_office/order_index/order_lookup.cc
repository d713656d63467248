#include "back_office/order_index/order_lookup.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <set>

#include "back_office/order_index/order_list.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {
namespace {

using newest_first = std::set<std::int64_t, std::greater<>>;

template <typename... Values>
void collect_numbers(newest_first& out, sql::statement& query, Values const&... values) {
  auto const reset = reset_after{query};
  for (fill(query, values...); query.step();) {
    out.insert(query.integer(0));
  }
}

void collect_by_id(newest_first& out, sql::connection& db, order_id id) {
  auto query = db.prepare("SELECT order_no FROM order_index WHERE reference = ? AND id = ?");
  collect_numbers(out, query, reference_of(id), key_of(id));
}

std::optional<order_id> order_paid_by(sql::connection& db, payment_id payment) {
  auto const key = key_of(order_id{payment.high, payment.low});
  auto query = db.prepare("SELECT order_id FROM order_payments WHERE payment = ?");
  return fill(query, key).step() ? std::optional{order_of(query.blob(0))} : std::nullopt;
}

void keep_newest(newest_first& found, std::size_t limit) {
  while (found.size() > limit) {
    found.erase(std::prev(found.end()));
  }
}

newest_first numbers_with_keys(sql::connection& db, order_keys const& keys, std::size_t limit) {
  auto found = newest_first{};
  if (keys.reference) {
    auto query = db.prepare(
        "SELECT order_no FROM order_index WHERE reference = ? AND order_no < ? ORDER BY order_no "
        "DESC LIMIT ?");
    collect_numbers(found, query, *keys.reference, keys.before, limit);
  }
  for (auto const& id :
       {keys.order, keys.payment ? order_paid_by(db, *keys.payment) : std::nullopt}) {
    if (id) {
      collect_by_id(found, db, *id);
    }
  }
  for (auto const id : keys.orders) {
    collect_by_id(found, db, id);
  }
  found.erase(found.begin(), found.upper_bound(keys.before));
  for (auto const account : keys.accounts) {
    auto const page = list_orders(
        db, {.account = account, .after = order_position{.number = keys.before}, .limit = limit});
    for (auto const& each : page.orders) {
      found.insert(each.number);
    }
  }
  keep_newest(found, limit);
  if (!keys.passengers.empty()) {
    auto query = db.prepare(
        "SELECT order_no FROM order_passengers WHERE passenger = ? AND order_no > ?"
        " AND order_no < ? ORDER BY order_no DESC LIMIT ?");
    for (auto const passenger : keys.passengers) {
      auto const oldest = found.empty() || found.size() < limit ? 0 : *found.rbegin();
      collect_numbers(found, query, passenger, oldest, keys.before, limit);
      keep_newest(found, limit);
    }
  }
  return found;
}

// Tries the filter on the orders numbered from `first` to below `end`.
void collect_filtered(newest_first& out,
                      sql::connection& db,
                      passenger_filter const& filter,
                      std::int64_t first,
                      std::int64_t end) {
  auto query = db.prepare(
      "SELECT passenger, order_no FROM order_passengers WHERE order_no >= ? AND order_no < ?");
  auto passengers = std::vector<passenger_id>{};
  auto numbers = std::vector<std::int64_t>{};
  for (fill(query, first, end); query.step();) {
    read_row(query, passengers.emplace_back(), numbers.emplace_back());
  }
  auto const matching = filter(passengers);
  for (auto i = std::size_t{0}; i < passengers.size(); ++i) {
    if (std::ranges::binary_search(matching, passengers[i])) out.insert(numbers[i]);
  }
}

}  // namespace

std::vector<indexed_order> find_orders(sql::connection& db,
                                       order_keys const& keys,
                                       std::size_t limit) {
  auto const found = numbers_with_keys(db, keys, limit);
  return orders_numbered(db, std::vector(found.begin(), found.end()));
}

found_order_page find_order_page(sql::connection& db,
                                 order_keys const& keys,
                                 passenger_filter const& filter,
                                 std::size_t limit,
                                 std::int64_t scanned_max) {
  constexpr auto kScannedAtOnce = std::int64_t{1000};
  auto found = numbers_with_keys(db, keys, limit + 1);
  auto out = found_order_page{};
  if (filter) {
    auto newest = db.prepare("SELECT ifnull(max(order_no), 0) FROM order_index");
    auto end = std::min(keys.before, newest.step() ? newest.integer(0) + 1 : 1);
    auto const stop = std::max(end - scanned_max, std::int64_t{1});
    auto scanned = newest_first{};
    while (end > stop && scanned.size() <= limit) {
      auto const first = std::max(end - kScannedAtOnce, stop);
      collect_filtered(scanned, db, filter, first, end);
      end = first;
    }
    found.merge(scanned);
    found.erase(found.upper_bound(end), found.end());
    if (end > 1) out.next = end;
  }
  if (found.size() > limit) {
    keep_newest(found, limit);
    out.next = *found.rbegin();
  }
  out.orders = orders_numbered(db, std::vector(found.begin(), found.end()));
  return out;
}

std::optional<indexed_order> find_indexed_order(sql::connection& db, order_id id) {
  auto const found = find_orders(db, {.order = id}, 1);
  return found.empty() ? std::nullopt : std::optional{found.front()};
}

std::vector<indexed_order> orders_numbered(sql::connection& db,
                                           std::span<std::int64_t const> numbers) {
  auto query =
      db.prepare("SELECT order_no, channel, checked_in, id FROM order_index WHERE order_no = ?");
  auto out = std::vector<indexed_order>{};
  for (auto const number : numbers) {
    auto const reset = reset_after{query};
    if (fill(query, number).step()) {
      auto& each = out.emplace_back(indexed_order{.order = order_of(query.blob(3))});
      read_row(query, each.number, each.channel, each.checked_in);
    }
  }
  return out;
}

}  // namespace chepiao
