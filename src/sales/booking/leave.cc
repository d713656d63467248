#include <algorithm>

#include "platform/base/check.h"
#include "sales/booking/book.h"
#include "sales/booking/hashes.h"

// What is over leaves the book.

namespace chepiao {

void book::note_if_over(std::uint32_t slot, instant at) {
  auto& o = orders_[slot];
  if (o.used && !o.over && may_leave(slot)) {
    if (over_.empty()) {
      over_since_ = at;
    }
    o.over = true;
    over_.push_back(slot);
  }
}

void book::add_key(std::uint32_t slot) {
  auto& o = orders_[slot];
  o.add_key();
  if (o.over) {  // it ended with this very command
    CHECK(over_.back() == slot);
    over_.pop_back();
    o.over = false;
  }
}

void book::remove_key(std::uint32_t slot, instant at) {
  orders_[slot].remove_key();
  note_if_over(slot, at);
}

void book::remove_ticket(ticket_row const& t) {
  auto const slot = t.departure;
  auto& d = departures_[slot];
  --d.tickets;
  if (d.tickets == 0 && !d.stock) {
    remove_departure(slot);
  }
}

void book::remove(std::uint32_t slot) {
  auto const o = orders_[slot];
  auto const travelled = o.status == order_status::ticketed;
  auto const gone = refunded(slot);
  for (auto i = std::uint32_t{0}; i < o.tickets; ++i) {
    if (travelled && ((gone >> i) & 1U) == 0) {
      give(o.first_ticket + i);
    }
    histories_.erase(o.first_ticket + i);
    remove_ticket(ticket(o, i));
  }
  if (o.tickets > 0) {
    tickets_.remove(o.first_ticket, o.tickets);
  }
  refunds_.erase(slot);
  waiting_.forget(slot);
  catalog_.notified.erase(slot);
  till_.release(o.id);
  exchanges_.forget(slot);
  promos_.forget(slot);
  order_slots_.erase(slot, [this](std::uint32_t s) { return hash_of(orders_[s].id); });
  orders_.remove(slot);
  auto& account = accounts_[o.account];
  account.open -= travelled ? 1 : 0;
  --account.orders;
  if (account.orders == 0) {
    account_slots_.erase(o.account, [this](std::uint32_t s) { return hash_of(accounts_[s].id); });
    accounts_.remove(o.account);
  }
}

void book::apply(orders_settled const& e, instant) {
  CHECK(!e.orders.empty());
  for (auto const id : e.orders) {
    auto const slot = existing(id);
    CHECK(orders_[slot].over);
    remove(slot);
  }
  auto listed = e.orders.size();
  for (; !over_.empty() && !orders_[over_.front()].over; --listed) {
    over_.pop_front();
  }
  if (listed > 0) {  // a book that was loaded may list them in another order
    std::erase_if(over_, [this](std::uint32_t slot) { return !orders_[slot].over; });
  }
}

}  // namespace chepiao
