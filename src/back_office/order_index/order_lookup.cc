#include "back_office/order_index/order_lookup.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <set>
#include <string_view>

#include "back_office/order_index/order_index_row.h"
#include "back_office/order_index/order_index_schema.h"
#include "back_office/reporting/key_index.h"
#include "back_office/reporting/payment_table.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

using newest_first = std::set<std::int64_t, std::greater<>>;

void collect_by_id(newest_first& out, sql::connection& db, order_id id) {
  auto query = db.prepare("SELECT order_no FROM order_index WHERE high = ? AND low = ?");
  for (fill(query, id.high, id.low); query.step();) {
    out.insert(query.integer(0));
  }
}

void keep_newest(newest_first& found, std::size_t limit) {
  while (found.size() > limit) {
    found.erase(std::prev(found.end()));
  }
}

template <typename Id>
std::vector<std::int64_t> as_index_keys(std::vector<Id> const& ids) {
  auto out = std::vector<std::int64_t>(ids.size());
  std::ranges::transform(ids, out.begin(), [](Id id) { return static_cast<std::int64_t>(id); });
  return out;
}

newest_first numbers_with_keys(sql::connection& db, order_keys const& keys, std::size_t limit) {
  auto found = newest_first{};
  if (keys.order) collect_by_id(found, db, *keys.order);
  if (auto const paid = keys.payment ? find_payment_terms(db, *keys.payment) : std::nullopt) {
    collect_by_id(found, db, paid->order);
  }
  for (auto const id : keys.orders) {
    collect_by_id(found, db, id);
  }
  found.erase(found.begin(), found.upper_bound(keys.before));
  keep_newest(found, limit);

  auto const add_if_newer = [&](key_entry entry) {
    found.insert(entry.number);
    keep_newest(found, limit);
    return found.contains(entry.number);
  };
  auto const collect = [&](std::string_view name, std::vector<std::int64_t> wanted) {
    if (wanted.empty()) return;
    std::ranges::sort(wanted);
    auto index = key_index_reader{db, name};
    for (auto const key : wanted) {
      index.scan({.first = {key, 0}, .last = {key, keys.before - 1}, .descending = true},
                 add_if_newer);
    }
  };
  if (keys.reference) collect(kOrdersByReference, {static_cast<std::int64_t>(*keys.reference)});
  collect(kOrdersByAccount, as_index_keys(keys.accounts));
  collect(kOrdersByPassenger, as_index_keys(keys.passengers));
  return found;
}

// Tries the filter on the orders numbered from `first` to below `end`.
void collect_filtered(newest_first& out,
                      sql::connection& db,
                      passenger_filter const& filter,
                      std::int64_t first,
                      std::int64_t end) {
  auto query =
      db.prepare("SELECT details, order_no FROM order_index WHERE order_no >= ? AND order_no < ?");
  auto passengers = std::vector<passenger_id>{};
  auto numbers = std::vector<std::int64_t>{};
  auto row = order_index_row{};
  for (fill(query, first, end); query.step();) {
    row.unpack_details(field_unpacker{query.blob(0)});
    passengers.insert(passengers.end(), row.passengers.begin(), row.passengers.end());
    numbers.resize(passengers.size(), query.integer(1));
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
    auto end = std::min(keys.before, last_order_number(db) + 1);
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

std::int64_t last_order_number(sql::connection& db) {
  auto query = db.prepare("SELECT ifnull(max(order_no), 0) FROM order_index");
  return query.step() ? query.integer(0) : 0;
}

std::optional<indexed_order> find_indexed_order(sql::connection& db, order_id id) {
  auto const found = find_orders(db, {.order = id}, 1);
  return found.empty() ? std::nullopt : std::optional{found.front()};
}

std::vector<indexed_order> orders_numbered(sql::connection& db,
                                           std::span<std::int64_t const> numbers) {
  auto query = db.prepare(
      "SELECT order_no, channel, high, low, checked_in FROM order_index WHERE order_no = ?");
  auto out = std::vector<indexed_order>{};
  for (auto const number : numbers) {
    auto const reset = reset_after{query};
    if (fill(query, number).step()) {
      auto& each = out.emplace_back();
      read_row(query, each.number, each.channel, each.order.high, each.order.low);
      each.checked_in = ticket_mask::from_text(query.text(4));
    }
  }
  return out;
}

}  // namespace chepiao
