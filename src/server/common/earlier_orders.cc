#include "server/common/earlier_orders.h"

#include "sales/offer/earlier_tax.h"

namespace chepiao::api {

order_view with_earlier_tax(order_view order, earlier_tax const& rates, timetable const& schedule) {
  auto const sold_on = schedule.today(order.created_at);
  rates.fill_in(order.tickets, order.created_at, sold_on);
  if (order.card) rates.fill_in(order.card->terms, order.created_at, sold_on);
  return order;
}

}  // namespace chepiao::api
