#include <algorithm>

#include "platform/base/check.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/state/book.h"
#include "sales/booking/state/hashes.h"

// What is over leaves the book.

namespace chepiao {

// Whether it has a lost ticket whose departure is not closed.
bool book::may_be_rebooked(std::uint32_t slot) const {
  auto const& o = orders_[slot];
  if (!o.has_refunds) {
    return false;
  }
  for (auto const& gone : refunds_.at(slot)) {
    for (auto const index : ticket_indices(gone.changed ? ticket_mask{} : gone.tickets)) {
      auto const t = ticket(o, index);
      auto const* const history = find_history(o.first_ticket + index);
      if (departure(t).stock &&
          (t.place == ticket_place::none || (history != nullptr && history->cancelled))) {
        return true;
      }
    }
  }
  return false;
}

bool book::leaves_alone(std::uint32_t slot) const {
  auto const& o = orders_[slot];
  return o.is_abandoned() || (!o.has_refunds && exchanges_.find(slot) == nullptr);
}

void book::note_if_over(std::uint32_t slot, instant at) {
  auto const is_over = [&](std::uint32_t each) {
    return may_leave(each) && !may_be_rebooked(each);
  };
  auto const list = [&](std::uint32_t each) {
    if (!orders_[each].over) {
      over_since_ = over_.empty() ? at : over_since_;
      orders_[each].over = true;
      over_.push_back(each);
    }
  };
  if (!orders_[slot].used || orders_[slot].over || !is_over(slot)) {
    return;
  }
  if (leaves_alone(slot)) {
    list(slot);
  } else if (auto const all = booking_slots(*this, slot); std::ranges::all_of(all, is_over)) {
    std::ranges::for_each(all, list);
  }
}

void book::add_key(std::uint32_t slot) {
  orders_[slot].add_key();
  if (orders_[slot].over) {  // it ended with this very command, so its booking was listed last
    auto const all = leaves_alone(slot) ? std::vector{slot} : booking_slots(*this, slot);
    while (!over_.empty() && std::ranges::count(all, over_.back()) > 0) {
      orders_[over_.back()].over = false;
      over_.pop_back();
    }
    CHECK(!orders_[slot].over);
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
    if (travelled && !gone.has(i)) {
      give(o.first_ticket + i);
    }
    histories_.erase(o.first_ticket + i);
    offers_.release(ticket(o, i).offer);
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
  cards_.forget(slot);
  supplements_.erase(slot);
  compensated_.erase(slot);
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

void book::apply(orders_settled const& e, instant at) {
  CHECK(!e.orders.empty());
  auto listed = e.orders.size();
  auto left_behind = std::vector<std::uint32_t>{};
  for (auto const id : e.orders) {
    auto const slot = existing(id);
    if (!orders_[slot].over) {  // earlier releases did not keep a booking together
      CHECK(may_leave(slot));
      std::ranges::copy(booking_slots(*this, slot), std::back_inserter(left_behind));
      --listed;
    }
    remove(slot);
  }
  for (; !over_.empty() && !orders_[over_.front()].over; --listed) {
    over_.pop_front();
  }
  if (listed > 0) {  // a book that was loaded may list them in another order
    std::erase_if(over_, [this](std::uint32_t slot) { return !orders_[slot].over; });
  }
  for (auto const slot : left_behind) {
    note_if_over(slot, at);
  }
}

}  // namespace chepiao
