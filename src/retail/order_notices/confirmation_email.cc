#include "retail/order_notices/confirmation_email.h"

#include "retail/order_notices/account_payments.h"
#include "retail/order_notices/booking_email.h"
#include "retail/order_notices/message_order.h"

namespace chepiao {
namespace {

outbound::letter requested_email(outbound::letter_kind kind,
                                 identity const& accounts,
                                 order_store& orders,
                                 catalog_snapshot const& catalog,
                                 stored_booking const& booking,
                                 recipient const& to) {
  auto const news =
      order_news{.kind = kind, .order = booking.orders.front().order, .is_copy = true};
  auto update = update_of(booking, {news}, catalog);
  add_account_payments(update, orders, booking);
  auto email = booking_email(update, catalog.schedule(), buyer_lookup_in(accounts), to);
  keep_in_order(email, update);
  return email;
}

}  // namespace

outbound::letter confirmation_email(identity const& accounts,
                                    order_store& orders,
                                    catalog_snapshot const& catalog,
                                    stored_booking const& booking,
                                    recipient const& to) {
  return requested_email(outbound::letter_kind::order_ticketed, accounts, orders, catalog, booking,
                         to);
}

outbound::letter guest_link_email(identity const& accounts,
                                  order_store& orders,
                                  catalog_snapshot const& catalog,
                                  stored_booking const& booking,
                                  recipient const& to) {
  return requested_email(outbound::letter_kind::order_link, accounts, orders, catalog, booking, to);
}

}  // namespace chepiao
