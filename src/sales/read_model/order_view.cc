#include "sales/read_model/order_view.h"

#include <algorithm>
#include <utility>

namespace chepiao {

order_view view_of(stored_order stored) {
  auto out = order_view{.order = stored.order,
                        .account = stored.account,
                        .status = stored.status,
                        .money = stored.money,
                        .total = stored.total,
                        .returned = stored.returned,
                        .created_at = stored.created_at,
                        .expires_at = stored.expires_at,
                        .refunded = stored.refunded,
                        .tickets = std::move(stored.tickets),
                        .changed = stored.changed,
                        .due = stored.total};
  out.is_test = stored.is_test;
  out.is_opening = stored.is_opening;
  out.routes = std::move(stored.routes);
  out.promo = std::move(stored.promo);
  out.card = std::move(stored.card);
  out.vouchers = stored.vouchers;
  out.compensated = std::move(stored.compensated);
  if (stored.replaces) {
    out.replaces = exchange_view{.order = stored.replaces->order,
                                 .tickets = ticket_mask(stored.replaces->tickets),
                                 .credit = stored.credit,
                                 .fee = stored.replaces->fee + stored.replaces->difference_fee,
                                 .others = std::move(stored.replaces->others),
                                 .rebooks = std::move(stored.replaces->rebooks),
                                 .booking = stored.booking,
                                 .keeps_places = stored.replaces->keeps_places,
                                 .is_split = stored.replaces->is_split};
    out.due = std::max(stored.total + out.replaces->fee - stored.credit, minor_units{});
  }
  if (stored.waits_for) {
    auto& waiting = *stored.waits_for;
    out.due = waiting.deposit;
    out.waits_for = waiting_view{.passengers = std::move(waiting.passengers),
                                 .wishes = std::move(waiting.wishes),
                                 .ends_at = waiting.ends_at,
                                 .deposit = waiting.deposit,
                                 .added_trains = waiting.added.has_value()};
  }
  out.due = out.due - stored.vouchers.redeemed;
  return out;
}

std::string_view status_name(order_status status) {
  switch (status) {
    case order_status::init:
      return "INIT";
    case order_status::reserved:
      return "RESERVED";
    case order_status::paid:
      return "PAID";
    case order_status::ticketed:
      return "TICKETED";
    case order_status::cancelled:
      return "CANCELLED";
    case order_status::expired:
      return "EXPIRED";
    case order_status::refunded:
      return "REFUNDED";
    case order_status::changed:
      return "CHANGED";
  }
  std::unreachable();
}

}  // namespace chepiao
