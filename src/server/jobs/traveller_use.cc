#include "server/jobs/traveller_use.h"

#include <algorithm>
#include <string>
#include <utility>

#include "retail/order_notices/guest_link.h"
#include "retail/watch/watch_records.h"
#include "sales/read_model/order_store.h"

namespace chepiao::app {
namespace {

bool names_traveller(stored_order const& order, passenger_id traveller) {
  if (order.card) {
    return order.card->terms.holder == traveller;
  }
  // An order on the waitlist has no tickets yet.
  return order.tickets.empty() ||
         std::ranges::count(order.tickets, traveller, &held_ticket::passenger) > 0;
}

}  // namespace

bool is_traveller_in_use(order_store& orders,
                         watch_records const& watch,
                         account_id account,
                         passenger_id traveller,
                         instant cutoff) {
  constexpr auto kPages = 10;
  constexpr auto kPageSize = std::size_t{100};
  auto const jobs = watch.of(account, 1);
  if (!jobs.empty() && jobs.front().created_at >= cutoff) {
    return true;
  }
  auto is_recent = false;  // the oldest order that was read
  auto cursor = std::string{};
  for (auto i = 0; i < kPages; ++i) {
    auto page = orders.orders_of(account, cursor, kPageSize);
    for (auto const& order : page.orders) {
      is_recent = order.created_at >= cutoff;
      // A pass can be valid for years after its sale.
      auto const counts = is_recent || (was_ticketed(order) && journey_end(order) >= cutoff);
      if (counts && names_traveller(order, traveller)) {
        return true;
      }
    }
    if (!page.next) {
      return false;
    }
    cursor = *std::move(page.next);
  }
  return is_recent;
}

}  // namespace chepiao::app
