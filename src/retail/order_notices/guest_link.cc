#include "retail/order_notices/guest_link.h"

#include <algorithm>

#include "identity/accounts/account_desk.h"
#include "identity/accounts/guest_checkouts.h"
#include "identity/accounts/imported_records.h"
#include "platform/base/bytes.h"
#include "platform/base/failure.h"
#include "sales/command/expected_times.h"
#include "sales/read_model/order_view.h"

namespace chepiao {
namespace {

instant last_arrival_in(auto const& order) {
  auto end = order.created_at;
  if (order.card && order.card->terms.kind == product_kind::pass) {
    end = order.card->terms.refundable_until;
  }
  for (auto const& route : order.routes) {
    end = std::max(end, expected_arrival(route));
  }
  return end;
}

instant last_arrival_of_all(auto const& orders) {
  auto end = instant{};
  for (auto const& order : orders) {
    end = std::max(end, last_arrival_in(order));
  }
  return end;
}

booking_link link_to_booking(identity const& accounts,
                             booking_view const& booking,
                             std::string const& address) {
  auto const& guests = accounts.checkouts();
  auto const& first = booking.orders.front();
  if (!guests.is_guest(first.account)) {
    return {.address = guests.site() + "/orders/" + to_text(first.order)};
  }
  auto const end = last_arrival_of_all(booking.orders);
  // A guest with both is texted while there is no mail server.
  auto const guest = accounts.accounts().profile_of(first.account);
  auto const& bound_to = guest && guest->phone == address ? guest->address() : address;
  return {
      .address = guests.link_for(
          {.account = first.account, .order = first.order, .expires_at = end + kGuestLinkLifetime},
          bound_to),
      .has_token = true};
}

std::string readable_name(identity const& accounts, passenger_id id, order_id booking) {
  try {
    auto const found = accounts.find(id, booking);
    return found ? found->name : "";
  } catch (corrupt_bytes const& e) {
    report_failure("reading a passenger's name for an email", e);
    return {};
  }
}

}  // namespace

instant journey_end(stored_order const& order) {
  return last_arrival_in(order);
}

instant journey_end(stored_booking const& booking) {
  return last_arrival_of_all(booking.orders);
}

bool was_ticketed(stored_order const& order) {
  return was_ticketed(order.status);
}

buyer_lookup buyer_lookup_in(identity const& accounts) {
  return {
      .name = std::bind_front(readable_name, std::cref(accounts)),
      .link = std::bind_front(link_to_booking, std::cref(accounts)),
      .former_reference = std::bind_front(&imported_records::reference_of, &accounts.imports())};
}

}  // namespace chepiao
