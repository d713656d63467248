#include "back_office/order_index/order_index_writer.h"

#include <algorithm>

#include "back_office/order_index/order_index_schema.h"
#include "platform/base/order_reference.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {
namespace {

std::optional<order_key> optional_key(std::optional<order_id> const& id) {
  return id ? std::optional{key_of(*id)} : std::nullopt;
}

std::int64_t last_order_number(sql::connection& db) {
  auto query = db.prepare("SELECT ifnull(max(order_no), 0) FROM order_index");
  return query.step() ? query.integer(0) : 0;
}

}  // namespace

order_index_writer::order_index_writer(sql::connection& db)
    : insert_order_{db, "INSERT OR FAIL INTO order_index", 17},
      update_order_{db.prepare("UPDATE order_index SET status = ?, total = ?, live_tickets = ?,"
                               " was_changed = ?, checked_in = ?, entries = ?, redeemed = ?"
                               " WHERE order_no = ?")},
      select_order_{
          db.prepare("SELECT order_no, created_at, account, channel, replaced_tickets, change_fee,"
                     " status, total, live_tickets, was_changed, checked_in, entries,"
                     " extras_only, redeemed, replaces"
                     " FROM order_index WHERE reference = ? AND id = ?"
                     " ORDER BY order_no DESC LIMIT 1")},
      insert_entry_{db, "INSERT OR FAIL INTO order_timeline", 14},
      insert_departure_{db, "INSERT OR IGNORE INTO order_departures", 2},
      copy_departure_{
          db.prepare("INSERT OR IGNORE INTO order_departures"
                     " SELECT ?2, order_no FROM order_departures WHERE departure = ?1")},
      insert_passenger_{db, "INSERT OR IGNORE INTO order_passengers", 2},
      put_payment_{db.prepare("INSERT OR REPLACE INTO order_payments VALUES (?, ?, ?, ?)")},
      select_payment_{
          db.prepare("SELECT method, amount, order_id FROM order_payments WHERE payment = ?")},
      last_written_{last_order_number(db)},
      last_added_{last_written_} {}

order_index_row& order_index_writer::add(order_index_row const& fresh) {
  auto& row = rows_.emplace_back(fresh);
  row.number = ++last_added_;
  rows_by_id_[row.id] = &row;
  return row;
}

order_index_row* order_index_writer::find(order_id id) {
  if (auto const known = rows_by_id_.find(id); known != rows_by_id_.end()) {
    return known->second;
  }
  auto const key = key_of(id);
  auto const reset = reset_after{select_order_};
  if (!fill(select_order_, reference_of(id), key).step()) {
    return nullptr;
  }
  auto& r = rows_.emplace_back(order_index_row{.id = id});
  read_row(select_order_, r.number, r.created_at, r.account, r.channel, r.replaced_tickets,
           r.change_fee, r.status, r.total, r.live_tickets, r.was_changed, r.checked_in, r.entries,
           r.extras_only, r.redeemed);
  if (!select_order_.is_null(14)) {
    r.replaces = order_of(select_order_.blob(14));
  }
  return rows_by_id_[id] = &r;
}

void order_index_writer::append(order_index_row& row, timeline_entry const& entry) {
  entries_.push_back({.order_no = row.number,
                      .entry_no = ++row.entries,
                      .entry = entry,
                      .other = optional_key(entry.other)});
}

void order_index_writer::link(order_index_row const& row, departure_id departure) {
  departures_.emplace_back(departure_key(departure), row.number);
}

void order_index_writer::link(order_index_row const& row, passenger_id passenger) {
  passengers_.emplace_back(static_cast<std::int64_t>(passenger), row.number);
}

void order_index_writer::copy_links(departure_id from, departure_id to) {
  write(departures_, insert_departure_);
  fill(copy_departure_, departure_key(from), departure_key(to)).run();
}

void order_index_writer::put_payment(payment_id id, indexed_payment const& payment) {
  fill(put_payment_, key_of(order_id{id.high, id.low}), key_of(payment.order), payment.method,
       payment.amount)
      .run();
}

std::optional<indexed_payment> order_index_writer::find_payment(payment_id id) {
  auto const key = key_of(order_id{id.high, id.low});
  auto const reset = reset_after{select_payment_};
  if (!fill(select_payment_, key).step()) {
    return std::nullopt;
  }
  auto out = indexed_payment{.order = order_of(select_payment_.blob(2))};
  read_row(select_payment_, out.method, out.amount);
  return out;
}

void order_index_writer::flush() {
  write_orders();
  write_entries();
  write(departures_, insert_departure_);
  write(passengers_, insert_passenger_);
  last_written_ = last_added_;
  rows_by_id_.clear();
  rows_.clear();
  entries_.clear();
}

void order_index_writer::write_orders() {
  struct new_row {
    order_index_row const* row = nullptr;
    order_key id{};
    std::optional<order_key> replaces;
  };
  auto added = std::vector<new_row>{};
  for (auto const& r : rows_) {
    if (r.number > last_written_) {
      added.push_back({.row = &r, .id = key_of(r.id), .replaces = optional_key(r.replaces)});
    } else {
      fill(update_order_, r.status, r.total, r.live_tickets, r.was_changed, r.checked_in, r.entries,
           r.redeemed, r.number)
          .run();
    }
  }
  insert_order_.run(added, [](new_row const& each, auto const& values) {
    auto const& r = *each.row;
    values(r.number, each.id, reference_of(r.id), r.created_at, r.account, r.channel, each.replaces,
           r.replaced_tickets, r.change_fee, r.status, r.total, r.live_tickets, r.was_changed,
           r.checked_in, r.entries, r.extras_only, r.redeemed);
  });
}

void order_index_writer::write_entries() {
  std::ranges::stable_sort(entries_, {}, &entry_row::order_no);
  insert_entry_.run(entries_, [](entry_row const& row, auto const& values) {
    auto const& e = row.entry;
    values(row.order_no, row.entry_no, e.at, e.kind, e.amount, e.fee, e.method, e.staff, row.other,
           e.tickets, e.cause, e.reason, e.delay.count(), e.seq);
  });
}

void order_index_writer::write(link_rows& rows, sql::bulk_insert& insert) {
  std::ranges::sort(rows);
  auto const repeated = std::ranges::unique(rows);
  rows.erase(repeated.begin(), repeated.end());
  insert.run(rows, [](auto const& row, auto const& values) { values(row.first, row.second); });
  rows.clear();
}

}  // namespace chepiao
