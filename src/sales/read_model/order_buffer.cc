#include "sales/read_model/order_buffer.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include <boost/unordered/unordered_flat_map.hpp>

#include "platform/db/bulk_insert.h"
#include "platform/db/transaction.h"
#include "sales/read_model/order_record_table.h"

namespace chepiao {
namespace {

constexpr auto kCachedAccountsMax = std::size_t{400'000};  // 12 MB

}  // namespace

struct order_buffer::impl {
  // A packed order in the buffer's arena.
  struct buffered_order {
    std::int64_t number = 0;
    std::size_t offset = 0;
    std::size_t size = 0;
  };

  // A row of order_ids. Signed, so that it sorts as SQLite does.
  struct order_id_entry {
    std::int64_t high = 0;
    std::int64_t low = 0;
    std::int64_t number = 0;
  };

  struct latest_order {
    std::int64_t number = 0;
    bool is_stored = true;
  };

  explicit impl(sql::connection& db)
      : table{db},
        last_stored{db.prepare("SELECT ifnull(max(order_no), 0) FROM orders")},
        put_orders{db, "REPLACE INTO orders", 2},
        put_ids{db, "INSERT OR FAIL INTO order_ids", 3},
        put_latest{db, "REPLACE INTO latest_orders", 2} {}

  std::span<std::byte const> form_of(buffered_order const& order) const {
    return std::span{arena}.subspan(order.offset, order.size);
  }

  void open(order_id id, std::int64_t number) {
    open_index = orders.size();
    index_of[id] = orders.size();
    orders.push_back({.number = number});
  }

  void pack_open_row() {
    if (!open_index) {
      return;
    }
    auto& order = orders[*open_index];
    auto const form = pack_order(open_row, scratch);
    if (form.size() <= order.size) {
      std::ranges::copy(form, arena.begin() + static_cast<std::ptrdiff_t>(order.offset));
    } else {
      order.offset = arena.size();
      arena.insert(arena.end(), form.begin(), form.end());
    }
    order.size = form.size();
    open_index.reset();
  }

  std::int64_t next_number() {
    if (!last_number) {
      auto const reset = reset_after{last_stored};
      last_stored.step();
      last_number = last_stored.integer(0);
    }
    return ++*last_number;
  }

  // Returns the number of the account's latest order so far.
  std::int64_t make_latest(account_id account, std::int64_t number) {
    auto const [entry, is_new] = latest.try_emplace(account);
    auto const before = is_new ? table.latest_of(account) : entry->second.number;
    if (entry->second.is_stored) {
      changed_accounts.push_back(static_cast<std::int64_t>(account));
    }
    entry->second = {.number = number, .is_stored = false};
    return before;
  }

  void write_orders() {
    if (!std::ranges::is_sorted(orders, {}, &buffered_order::number)) {
      std::ranges::sort(orders, {}, &buffered_order::number);
    }
    put_orders.run(orders, [this](buffered_order const& order, auto const& values) {
      values(order.number, form_of(order));
    });
  }

  void write_ids() {
    std::ranges::sort(new_ids, [](order_id_entry const& a, order_id_entry const& b) {
      return std::tie(a.high, a.low) < std::tie(b.high, b.low);
    });
    put_ids.run(new_ids, [](order_id_entry const& id, auto const& values) {
      values(id.high, id.low, id.number);
    });
  }

  void write_latest() {
    std::ranges::sort(changed_accounts);
    put_latest.run(changed_accounts, [this](std::int64_t account, auto const& values) {
      auto& entry = latest.at(static_cast<account_id>(account));
      entry.is_stored = true;
      values(account, entry.number);
    });
    if (latest.size() > kCachedAccountsMax) {
      latest.clear();
    }
  }

  void clear() {
    open_index.reset();
    orders.clear();
    arena.clear();
    index_of.clear();
    new_ids.clear();
    changed_accounts.clear();
  }

  order_record_table table;
  sql::statement last_stored;
  sql::bulk_insert put_orders;
  sql::bulk_insert put_ids;
  sql::bulk_insert put_latest;

  // Since the last flush.
  std::vector<buffered_order> orders;
  std::vector<std::byte> arena;
  boost::unordered_flat_map<order_id, std::size_t, std::hash<order_id>> index_of;
  std::vector<order_id_entry> new_ids;
  std::vector<std::int64_t> changed_accounts;

  // The one order that is unpacked, and its place in `orders`.
  order_record open_row;
  std::optional<std::size_t> open_index;
  std::vector<std::byte> scratch;

  // Caches of the tables.
  std::optional<std::int64_t> last_number;
  boost::unordered_flat_map<account_id, latest_order> latest;
};

order_buffer::order_buffer(sql::connection& db) : impl_{std::make_unique<impl>(db)} {}

order_buffer::~order_buffer() = default;

order_record& order_buffer::add(order_id id, account_id account) {
  auto& own = *impl_;
  own.pack_open_row();
  auto const number = own.next_number();
  auto& row = own.open_row;
  row = {.id = id,
         .account = account,
         .previous = own.make_latest(account, number),
         .money = {},
         .tickets = std::move(row.tickets),
         .money_lines = std::move(row.money_lines)};
  row.tickets.clear();
  row.money_lines.clear();
  own.new_ids.push_back({.high = static_cast<std::int64_t>(id.high),
                         .low = static_cast<std::int64_t>(id.low),
                         .number = number});
  own.open(id, number);
  return row;
}

order_record* order_buffer::find(order_id id) {
  auto& own = *impl_;
  if (own.open_index && own.open_row.id == id) {
    return &own.open_row;
  }
  own.pack_open_row();
  if (auto const known = own.index_of.find(id); known != own.index_of.end()) {
    unpack_order(own.form_of(own.orders[known->second]), own.open_row);
    own.open_index = known->second;
  } else if (auto const number = own.table.find(id, own.open_row)) {
    own.open(id, *number);
  } else {
    return nullptr;
  }
  return &own.open_row;
}

void order_buffer::flush() {
  impl_->pack_open_row();
  impl_->write_orders();
  impl_->write_ids();
  impl_->write_latest();
  impl_->clear();
}

void order_buffer::discard() {
  impl_->clear();
  impl_->last_number.reset();
  impl_->latest.clear();
}

}  // namespace chepiao
