#include "retail/order_notices/confirmation_email.h"

#include "retail/order_notices/booking_email.h"

namespace chepiao {
namespace {

outbound::letter requested_email(outbound::letter_kind kind,
                                 identity const& accounts,
                                 catalog_snapshot const& catalog,
                                 stored_booking const& booking,
                                 recipient const& to) {
  auto const news =
      order_news{.kind = kind, .order = booking.orders.front().order, .is_copy = true};
  return booking_email(update_of(booking, {news}, catalog), catalog.schedule(),
                       buyer_lookup_in(accounts), to);
}

}  // namespace

outbound::letter confirmation_email(identity const& accounts,
                                    catalog_snapshot const& catalog,
                                    stored_booking const& booking,
                                    recipient const& to) {
  return requested_email(outbound::letter_kind::order_ticketed, accounts, catalog, booking, to);
}

outbound::letter guest_link_email(identity const& accounts,
                                  catalog_snapshot const& catalog,
                                  stored_booking const& booking,
                                  recipient const& to) {
  return requested_email(outbound::letter_kind::order_link, accounts, catalog, booking, to);
}

}  // namespace chepiao
