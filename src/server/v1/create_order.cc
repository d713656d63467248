#include <optional>
#include <utility>
#include <vector>

#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/quote_token.h"
#include "server/v1/endpoints.h"
#include "server/v1/new_party.h"
#include "server/v1/order_wish.h"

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

// Refusal: quote_invalid.
result<command> command_of(identity const& people,
                           keyed_wish const& w,
                           std::vector<known_traveller> const& known,
                           order_id id) {
  auto meaning = meaning_of(w.what.order, known);
  auto asked = hold_of(w.what, known, id);
  asked.admitted = w.admitted;
  if (auto const& quote = w.what.order.quote) {
    asked.quoted = cost_in(people.signature(), subject_of(w.what, meaning), *quote);
    if (!asked.quoted) return refuse(refusal_code::quote_invalid, "quote");
    meaning += "\nat " + *quote;
  }
  return command{.identity = identity_of_command(w.what.account, w.key, w.asked, meaning),
                 .body = std::move(asked)};
}

}  // namespace

void create_order::operator()(http::request request, reply_to reply) const {
  auto wanted = read(*this, std::move(request));
  if (!wanted) {
    return reply->respond(refused(wanted.error()));
  }
  auto travellers = wanted->what.order.travellers;
  people.remember(
      wanted->what.account, std::move(travellers),
      [with = *this, w = std::move(*wanted),
       reply = std::move(reply)](result<std::vector<known_traveller>> known) mutable {
        if (!known) {
          return reply->respond(refused(known.error()));
        }
        auto asked = command_of(with.people, w, *known, with.chance.next_order_id(with.time.now()));
        if (!asked) {
          return reply->respond(refused(asked.error()));
        }
        with.sales.submit(std::move(*asked),
                          [orders = with.orders, &sales = with.sales,
                           reply = std::move(reply)](result<chepiao::reply> held) mutable {
                            tell_new(orders, sales, std::move(reply), std::move(held));
                          });
      });
}

}  // namespace chepiao::api::v1
