#include "retail/order_notices/owed_news.h"

#include <algorithm>

#include "retail/order_notices/email_draft.h"
#include "sales/command/expected_times.h"
#include "sales/read_model/order_view.h"

namespace chepiao {

std::vector<outbound::owed_news> news_owed_for(booking_update const& update) {
  auto out = std::vector<outbound::owed_news>{};
  if (!was_ticketed(update.first_order().status)) return out;
  for (auto const& news : update.news) {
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
