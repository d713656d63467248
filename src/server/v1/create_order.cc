#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "back_office/shop/shop_store.h"
#include "contract/booking.h"
#include "contract/order_quotes.h"
#include "platform/http_server/calling_thread.h"
#include "platform/text/json_text.h"
#include "server/common/caller.h"
#include "server/common/guest_caller.h"
#include "server/common/json_body.h"
#include "server/common/quote_token.h"
#include "server/common/refusals.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/endpoints.h"
#include "server/v1/new_order.h"
#include "server/v1/order_quote_json.h"
#include "server/v1/promo_claim.h"
#include "server/v1/promo_guesses.h"

// Holds and their price quotes.

namespace chepiao::api::v1 {
namespace {

result<new_order> read_order_body(request_context const& c) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(c.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"legs", "passengers", "accompanies", "quote", "promo_code"}));
  auto order = TRY(read_new_order(c, fields));
  if (auto const code = TRY(read_promo_code(body))) {
    order.promo = promo_claim{.code = *code, .by_guest = is_guest_caller(c.request.caller)};
  }
  return order;
}

std::optional<asker> promo_guesser(request_context const& c, new_order const& order) {
  return order.promo ? std::optional{promo_guesses::guesser_of(c.caller, c.request)} : std::nullopt;
}

// What an order's quote is about.
std::string order_quote_subject(account_id buyer, std::string const& meaning) {
  auto out = std::string{"order "};
  append_hex(out, std::to_underlying(buyer));
  return out + ' ' + meaning;
}

struct hold_request {
  new_order order;
  std::string_view key;  // in the context's request
  std::optional<hall_admission> admitted;
  std::optional<asker> guesser;
  http::calling_thread home{};
};

api_result<hold_request> read_hold(request_context const& c, promo_guesses& guesses) {
  auto const key = TRY(idempotency_key(c.request));
  auto order = TRY(read_order_body(c));
  auto const admitted =
      TRY(waiting_room_check(c).check(c.caller, c.request, departures_of(order.legs)));
  auto const guesser = promo_guesser(c, order);
  if (guesser) TRY(guesses.check(*guesser));
  return hold_request{std::move(order), key, admitted, guesser};
}

void place_hold(request_context const& c,
                promo_guesses& guesses,
                hold_request hold,
                std::vector<known_traveller> const& known,
                reply_to client) {
  auto meaning = meaning_of(hold.order, known);
  auto quoted = std::optional<quoted_cost>{};
  if (auto const& token = hold.order.quote) {
    quoted = cost_in(c.accounts.signature(), order_quote_subject(c.caller, meaning), *token);
    if (!quoted) return client->respond(refused({refusal_code::quote_invalid, "quote"}));
    meaning += "\nat " + *token;
  }
  auto request = order_request_of(c, c.caller, std::move(hold.order), known);
  request.quoted = quoted;
  request.admitted = hold.admitted;
  request.accepted_terms = c.shop.terms_version();
  auto respond = [&c, &guesses, guesser = hold.guesser,
                  to = std::move(client)](result<reply>&& held) mutable {
    if (held) return respond_with_order(c, *std::move(held), std::move(to));
    if (guesser) guesses.note(*guesser, held.error());
    to->respond(refused(held.error()));
  };
  api_orders(c.sales).place(std::move(request), request_key_of(hold.key, c.request, meaning),
                            std::move(hold.home).bind(std::move(respond)));
}

void create_order(request_context const& c, promo_guesses& guesses, reply_to client) {
  auto input = read_hold(c, guesses);
  if (!input) return client->respond(input.error().response());
  auto travellers = input->order.travellers;
  c.accounts.remember(c.caller, std::move(travellers),
                      [&c, &guesses, hold = *std::move(input), to = std::move(client)](
                          result<std::vector<known_traveller>> const& known) mutable {
                        if (!known) return to->respond(refused(known.error()));
                        place_hold(c, guesses, std::move(hold), *known, std::move(to));
                      });
}

async_result<contract::OrderQuote> quote_order(request_context const& c, promo_guesses& guesses) {
  auto order = TRY(read_order_body(c));
  if (order.quote) return refuse(refusal_code::invalid_field, "quote");
  auto const guesser = promo_guesser(c, order);
  if (guesser) TRY(guesses.check(*guesser));
  auto const known = TRY(c.accounts.ids_of(c.caller, order.travellers));
  auto const subject = order_quote_subject(c.caller, meaning_of(order, known));
  auto const ask = [&](auto const& done) {
    api_orders(c.sales).quote(order_request_of(c, c.caller, std::move(order), known),
                              [&guesses, guesser, done](result<quote_view> cost) {
                                if (guesser) {
                                  // Again, because guesses that were sent at once have all passed
                                  // the first check.
                                  if (auto const allowed = guesses.check(*guesser); !allowed)
                                    return done.fail(allowed.error());
                                  if (!cost) guesses.note(*guesser, cost.error());
                                }
                                done(std::move(cost));
                              });
  };
  return async_result<quote_view>::from(ask).then(
      [&c, known, subject](quote_view const& cost) -> result<contract::OrderQuote> {
        return order_quote_json(c, cost, known, subject);
      });
}

}  // namespace

void add_booking_endpoints(endpoint_table& table, promo_guesses& guesses) {
  table.add_callback<op::createOrder>([&guesses](request_context const& c, reply_to client) {
    create_order(c, guesses, std::move(client));
  });
  table.add<op::quoteOrder>(
      [&guesses](request_context const& c) { return quote_order(c, guesses); });
}

}  // namespace chepiao::api::v1
