#include "retail/order_notices/guest_link.h"

#include <algorithm>
#include <chrono>

#include "identity/accounts/guest_checkouts.h"
#include "platform/base/order_reference.h"
#include "retail/order_notices/order_words.h"
#include "sales/command/expected_times.h"

namespace chepiao {

instant journey_end(stored_order const& order) {
  auto end = order.created_at;
  for (auto const& route : order.routes) {
    end = std::max(end, expected_arrival(route));
  }
  return end;
}

bool was_ticketed(stored_order const& order) {
  return order.status == order_status::ticketed || order.status == order_status::refunded ||
         order.status == order_status::changed;
}

void add_guest_link(identity const& accounts, stored_order const& order, outbound::letter& email) {
  auto const& guests = accounts.checkouts();
  if (guests.started_at(order.account)) {
    email.facts[outbound::kOrderLinkFact] =
        guests.link_for({.account = order.account,
                         .order = order.order,
                         .expires_at = journey_end(order) + kGuestLinkLifetime});
  }
}

outbound::letter guest_link_email(identity const& accounts,
                                  stored_order const& order,
                                  recipient const& to) {
  auto out =
      outbound::letter{.to = to.address,
                       .in = to.speaks,
                       .kind = outbound::letter_kind::order_link,
                       .facts = {{"journey", journey_of(order, ~std::uint64_t{0}, to.speaks)},
                                 {"reference", to_text(reference_of(order.order))}}};
  add_guest_link(accounts, order, out);
  return out;
}

}  // namespace chepiao
