#include "back_office/order_index/order_lookup.h"

#include <algorithm>
#include <functional>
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

}  // namespace

std::vector<indexed_order> find_orders(sql::connection& db,
                                       order_keys const& keys,
                                       std::size_t limit) {
  auto found = newest_first{};
  if (keys.reference) {
    auto query = db.prepare(
        "SELECT order_no FROM order_index WHERE reference = ? ORDER BY order_no DESC LIMIT ?");
    collect_numbers(found, query, *keys.reference, limit);
  }
  for (auto const& id :
       {keys.order, keys.payment ? order_paid_by(db, *keys.payment) : std::nullopt}) {
    if (id) {
      collect_by_id(found, db, *id);
    }
  }
  for (auto const account : keys.accounts) {
    for (auto const& each : list_orders(db, {.account = account, .limit = limit}).orders) {
      found.insert(each.number);
    }
  }
  if (!keys.passengers.empty()) {
    auto query = db.prepare(
        "SELECT order_no FROM order_passengers WHERE passenger = ? ORDER BY order_no DESC LIMIT ?");
    for (auto const passenger : keys.passengers) {
      collect_numbers(found, query, passenger, limit);
    }
  }
  auto numbers = std::vector<std::int64_t>{found.begin(), found.end()};
  numbers.resize(std::min(numbers.size(), limit));
  return orders_numbered(db, numbers);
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
