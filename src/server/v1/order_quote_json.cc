#include "server/v1/order_quote_json.h"

#include <algorithm>
#include <utility>

#include "server/common/order_text.h"
#include "server/common/product_json.h"
#include "server/common/quote_token.h"
#include "server/common/wire_names.h"
#include "server/contract/money.h"
#include "server/endpoint/station_json.h"

namespace chepiao::api::v1 {

contract::OrderQuote order_quote_json(request_context const& c,
                                      quote_view const& cost,
                                      std::vector<known_traveller> const& known,
                                      std::string_view subject) {
  auto const ticket_json = [&](held_ticket const& ticket) {
    auto const who = std::ranges::find(known, ticket.passenger, &known_traveller::passenger);
    auto const& calls = c.schedule.find(ticket.departure.service)->calls;
    auto const station_at = [&](stop_index stop) {
      return station_ref_json(*c.schedule.find(calls[std::to_underlying(stop)].at));
    };
    auto item = contract::OrderQuoteTicketsItem{.passenger = who - known.begin(),
                                                .leg = ticket.leg,
                                                .from = station_at(ticket.from),
                                                .to = station_at(ticket.to),
                                                .place = api::text_of(ticket.place),
                                                .price = contract::money(ticket.price, cost.money)};
    set_offer_fields(item, *ticket.offer, cost.money);
    return item;
  };
  auto const promise = quoted_cost{.to_pay = cost.to_pay,
                                   .to_return = {},
                                   .fee = {},
                                   .valid_until = cost.asked_at + c.catalog.limits.quote_lifetime};
  auto out = contract::OrderQuote{.quote = token_of(c.accounts.signature(), subject, promise),
                                  .valid_until = {promise.valid_until, seconds{0}},
                                  .total = contract::money(cost.to_pay, cost.money),
                                  .tickets = contract::list_of(cost.tickets, ticket_json)};
  if (cost.promo) {
    out.promo_code = cost.promo->code;
    out.discount = contract::money(cost.promo->discount, cost.money);
  }
  return out;
}

}  // namespace chepiao::api::v1
