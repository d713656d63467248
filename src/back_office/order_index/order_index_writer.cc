#include "back_office/order_index/order_index_writer.h"

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "back_office/order_index/order_index_schema.h"
#include "back_office/order_index/order_lookup.h"
#include "platform/base/order_reference.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao {

order_index_writer::order_index_writer(sql::connection& db)
    : insert_order_{db, "INSERT OR FAIL INTO order_index", 10},
      update_order_{db.prepare("UPDATE OR FAIL order_index SET status = ?, total = ?,"
                               " checked_in = ?, details = ? WHERE order_no = ?")},
      select_order_{db.prepare(
          "SELECT order_no, created_at, account, channel, status, total, checked_in, details"
          " FROM order_index WHERE high = ? AND low = ? ORDER BY order_no DESC")},
      references_{db, kOrdersByReference},
      accounts_{db, kOrdersByAccount},
      passengers_{db, kOrdersByPassenger},
      departures_{db, kOrdersByDeparture},
      totals_{db, kOrdersByTotal},
      last_number_{last_order_number(db)} {}

order_index_row& order_index_writer::add(order_index_row fresh) {
  constexpr auto kUsualEntries = 3;
  auto& row = added_.emplace_back(std::move(fresh));
  row.number = ++last_number_;
  row.timeline.reserve(kUsualEntries);
  rows_by_id_[row.id] = &row;
  return row;
}

order_index_row* order_index_writer::find(order_id id) {
  if (auto const known = rows_by_id_.find(id); known != rows_by_id_.end()) {
    return known->second;
  }
  auto const reset = reset_after{select_order_};
  if (!fill(select_order_, id.high, id.low).step()) {
    return nullptr;
  }
  auto& [r, stored_total] = loaded_.emplace_back(loaded_row{.row = {.id = id}});
  read_row(select_order_, r.number, r.created_at, r.account, r.channel, r.status, r.total);
  r.checked_in = ticket_mask::from_text(select_order_.text(6));
  r.unpack_details(field_unpacker{select_order_.blob(7)});
  stored_total = r.total;
  return rows_by_id_[id] = &r;
}

void order_index_writer::link(order_index_row const& row, departure_id departure) {
  departures_.add(departure_key(departure), row.number);
}

void order_index_writer::link(order_index_row& row, passenger_id passenger) {
  if (std::ranges::count(row.passengers, passenger) == 0) {
    row.passengers.push_back(passenger);
    passengers_.add(static_cast<std::int64_t>(passenger), row.number);
  }
}

void order_index_writer::copy_links(departure_id from, departure_id to) {
  departures_.flush();
  for (auto const number : departures_.numbers_of(departure_key(from))) {
    departures_.add(departure_key(to), number);
  }
}

void order_index_writer::flush() {
  update_loaded();
  insert_added();
  for (auto* const index : {&references_, &accounts_, &passengers_, &departures_, &totals_}) {
    index->flush();
  }
  rows_by_id_.clear();
  added_.clear();
  loaded_.clear();
}

void order_index_writer::insert_added() {
  auto details = packed_values{};
  for (auto const& r : added_) {
    r.pack_details(details.add());
    references_.add(static_cast<std::int64_t>(reference_of(r.id)), r.number);
    accounts_.add(static_cast<std::int64_t>(r.account), r.number);
    totals_.add(count(r.total), r.number);
  }
  auto next = std::size_t{0};
  insert_order_.run(added_, [&](order_index_row const& r, auto const& values) {
    values(r.number, r.id.high, r.id.low, r.created_at, r.account, r.channel, r.status, r.total,
           r.checked_in, details[next++]);
  });
}

void order_index_writer::update_loaded() {
  auto buffer = std::vector<std::byte>{};
  for (auto const& [r, stored_total] : loaded_) {
    auto details = field_packer{buffer};
    r.pack_details(details);
    fill(update_order_, r.status, r.total, r.checked_in, details.bytes(), r.number).run();
    if (r.total != stored_total) {
      totals_.add(count(r.total), r.number);
    }
  }
}

}  // namespace chepiao
