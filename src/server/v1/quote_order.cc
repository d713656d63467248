#include <algorithm>
#include <string>
#include <utility>

#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/promo_use_json.h"
#include "server/common/quote_token.h"
#include "server/v1/order_routes.h"
#include "server/v1/order_wish.h"
#include "server/v1/promo_guesses.h"

namespace chepiao::api::v1 {
namespace {

void append_ticket(std::string& out,
                   quote_order const& with,
                   held_ticket const& t,
                   std::vector<known_traveller> const& known,
                   currency const& money) {
  auto const who = std::ranges::find(known, t.passenger, &known_traveller::passenger);
  auto const& run = *with.schedule.find(t.departure.service);
  out += "{\"passenger\":";
  append_number(out, who - known.begin());
  out += ",\"leg\":";
  append_number(out, unsigned{t.leg});
  out += ",\"from\":";
  out += with.names.station(run.calls[std::to_underlying(t.from)].at);
  out += ",\"to\":";
  out += with.names.station(run.calls[std::to_underlying(t.to)].at);
  out += ",\"place\":\"";
  out += api::text_of(t.place);
  out += "\",\"price\":";
  append_money(out, t.price, money);
  out += '}';
}

std::string order_quote_text(quote_order const& with,
                             quote_view const& cost,
                             std::vector<known_traveller> const& known,
                             std::string_view token,
                             instant valid_until) {
  auto out = std::string{"{\"quote\":\""};
  out += token;
  out += "\",\"valid_until\":";
  append_time(out, valid_until, seconds{0});
  out += ",\"total\":";
  append_money(out, cost.to_pay, cost.money);
  append_promo_use(out, cost.promo, cost.money);
  out += ",\"tickets\":[";
  for (auto const& t : cost.tickets) {
    out += out.back() == '[' ? "" : ",";
    append_ticket(out, with, t, known, cost.money);
  }
  out += "]}";
  return out;
}

}  // namespace

void quote_order::operator()(http::request request, reply_to reply) const {
  auto wanted = read_order_wish(schedule, limits, people, request);
  if (!wanted) {
    return reply->respond(refused(wanted.error()));
  }
  if (wanted->order.quote) {
    return reply->respond(refused({refusal_code::invalid_field, "quote"}));
  }
  auto const guesser = wanted->guesser;
  if (auto limited = guesser ? guesses.check(*guesser) : std::nullopt) {
    return reply->respond(*std::move(limited));
  }
  auto known = people.ids_of(wanted->account, wanted->order.travellers);
  if (!known) {
    return reply->respond(refused(known.error()));
  }
  auto subject = subject_of(*wanted, meaning_of(wanted->order, *known));
  auto asked = order_request_of(std::move(*wanted), *known, chance.next_order_id(time.now()));
  api_orders(sales).quote(
      std::move(asked), [with = *this, known = *std::move(known), subject = std::move(subject),
                         guesser, reply = std::move(reply)](result<quote_view> cost) mutable {
        // Again, because guesses that were sent at once have all passed the first check.
        if (auto limited = guesser ? with.guesses.check(*guesser) : std::nullopt) {
          return reply->respond(*std::move(limited));
        }
        if (!cost) {
          if (guesser) {
            with.guesses.note(*guesser, cost.error());
          }
          return reply->respond(refused(cost.error()));
        }
        auto const promise =
            quoted_cost{.to_pay = cost->to_pay,
                        .to_return = {},
                        .fee = {},
                        .valid_until = cost->asked_at + with.limits.quote_lifetime};
        auto const token = token_of(with.people.signature(), subject, promise);
        reply->respond(
            private_json(200, order_quote_text(with, *cost, known, token, promise.valid_until)));
      });
}

}  // namespace chepiao::api::v1
