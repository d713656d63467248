#include "retail/order_notices/owed_news.h"

#include <algorithm>
#include <cstddef>

#include "retail/order_notices/email_draft.h"
#include "sales/command/expected_times.h"
#include "sales/read_model/order_view.h"

namespace chepiao {
namespace {

// By the ids in the routes, like the calls. An import may have given the tickets others.
bool has_ticket_on(booking_view const& booking, departure_id departure) {
  return std::ranges::any_of(booking.orders, [&](order_view const& order) {
    for (auto i = std::size_t{0}; i < order.routes.size(); ++i) {
      if (order.status == order_status::ticketed && !order.refunded.has(i) &&
          order.routes[i].current().departure == departure) {
        return true;
      }
    }
    return false;
  });
}

// Whoever has given all tickets of a departure back needs no call about it. News that is over
// replaces the earlier one.
void add_ended_calls(booking_update const& update, std::vector<outbound::owed_news>& out) {
  for (auto const& route : booking_mail::trains_in(update, outbound::letter_kind::order_refunded)) {
    if (auto const id = route.current().departure; !has_ticket_on(update.booking, id)) {
      out.push_back({.booking = update.first_order().order, .departure = id});
    }
  }
}

}  // namespace

std::vector<outbound::owed_news> news_owed_for(booking_update const& update) {
  auto out = std::vector<outbound::owed_news>{};
  if (!was_ticketed(update.first_order().status)) return out;
  for (auto const& news : update.news) {
    if (news.kind == outbound::letter_kind::order_refunded) add_ended_calls(update, out);
    // The station shows the platform to whoever comes.
    if (!outbound::is_disruption(news.kind) ||
        news.kind == outbound::letter_kind::platform_changed) {
      continue;
    }
    for (auto const& route : booking_mail::trains_in(update, news.kind)) {
      auto const departure = route.current().departure;
      if (std::ranges::count(out, departure, &outbound::owed_news::departure) > 0) continue;
      // Whoever has missed that the departure was moved forward comes at the old time.
      out.push_back({.booking = update.first_order().order,
                     .departure = departure,
                     .kind = news.kind,
                     .ends_at = std::max(expected_arrival(route), route.sold.to.at)});
    }
  }
  return out;
}

}  // namespace chepiao
