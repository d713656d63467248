#include <optional>
#include <utility>
#include <vector>

#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/quote_token.h"
#include "server/common/refusals.h"
#include "server/v1/new_party.h"
#include "server/v1/order_routes.h"
#include "server/v1/order_wish.h"
#include "server/v1/promo_guesses.h"

namespace chepiao::api::v1 {
namespace {

struct keyed_wish {
  order_wish what;
  std::string key;
  http::request asked;  // method and path
  std::optional<hall_admission> admitted{};
};

std::vector<departure_id> departures_of(std::vector<leg_request> const& legs) {
  auto out = std::vector<departure_id>{};
  for (auto const& leg : legs) {
    out.push_back(leg.departure);
  }
  return out;
}

result<keyed_wish> read(create_order const& with, http::request request) {
  TRY(account_of(with.people, request));
  auto key = std::string{TRY(idempotency_key(request))};
  auto wish = TRY(read_order_wish(with.schedule, with.limits, with.people, request));
  auto const admitted =
      TRY(with.doors.check(wish.account, request, departures_of(wish.order.legs)));
  return keyed_wish{.what = std::move(wish),
                    .key = std::move(key),
                    .asked = std::move(request),
                    .admitted = admitted};
}

void place_order(create_order const& with,
                 keyed_wish&& w,
                 std::vector<known_traveller> const& known,
                 reply_to reply) {
  auto const id = with.chance.next_order_id(with.time.now());
  auto meaning = meaning_of(w.what.order, known);
  auto quoted = std::optional<quoted_cost>{};
  if (auto const& token = w.what.order.quote) {
    quoted = cost_in(with.people.signature(), subject_of(w.what, meaning), *token);
    if (!quoted) {
      return reply->respond(refused({refusal_code::quote_invalid, "quote"}));
    }
    meaning += "\nat " + *token;
  }
  auto const guesser = w.what.guesser;
  auto request = order_request_of(std::move(w.what), known, id);
  request.quoted = quoted;
  request.admitted = w.admitted;
  api_orders(with.sales)
      .place(std::move(request), request_key_of(w.key, w.asked, meaning),
             [orders = with.orders, &sales = with.sales, &guesses = with.guesses, guesser,
              reply = std::move(reply)](result<chepiao::reply> held) mutable {
               if (!held && guesser) {
                 guesses.note(*guesser, held.error());
               }
               tell_new(orders, sales, std::move(reply), std::move(held));
             });
}

}  // namespace

void create_order::operator()(http::request request, reply_to reply) const {
  auto wanted = read(*this, std::move(request));
  if (!wanted) {
    return reply->respond(refused(wanted.error()));
  }
  if (auto limited = wanted->what.guesser ? guesses.check(*wanted->what.guesser) : std::nullopt) {
    return reply->respond(*std::move(limited));
  }
  auto travellers = wanted->what.order.travellers;
  people.remember(wanted->what.account, std::move(travellers),
                  [with = *this, w = std::move(*wanted),
                   reply = std::move(reply)](result<std::vector<known_traveller>> known) mutable {
                    if (!known) {
                      return reply->respond(refused(known.error()));
                    }
                    place_order(with, std::move(w), *known, std::move(reply));
                  });
}

}  // namespace chepiao::api::v1
