#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "back_office/shop/shop_store.h"
#include "contract/booking.h"
#include "sales/command/promo_refusals.h"
#include "sales/command/refusals.h"
#include "server/common/caller.h"
#include "server/common/guest_caller.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/endpoints.h"
#include "server/v1/new_order.h"
#include "server/v1/promo_claim.h"
#include "server/v1/promo_guesses.h"

namespace chepiao::api::v1 {
namespace {

// One of the contract's choices, such as "20min", "6h" or "2d".
seconds waitlist_cut_off(std::string const& choice) {
  auto const number = std::stoi(choice);
  if (choice.ends_with('d')) return std::chrono::days{number};
  if (choice.ends_with('h')) return std::chrono::hours{number};
  return std::chrono::minutes{number};
}

// Either so long before boarding, or a moment.
result<waiting_limit> waitlist_deadline(contract::NewWaiting const& body) {
  auto out = waiting_limit{};
  if (body.ends_at) {
    if (body.ends_at->at == instant{} || body.cut_off) {
      return refuse(refusal_code::invalid_field, "ends_at");
    }
    out.moment = body.ends_at->at;
  }
  if (body.cut_off) out.before = waitlist_cut_off(*body.cut_off);
  return out;
}

async_result<order_response> create_waitlist_order(request_context const& c,
                                                   promo_guesses& guesses,
                                                   result<contract::NewWaiting> const& input) {
  auto const key = TRY(idempotency_key(c.request));
  auto const body = TRY(input);
  auto const& limits = c.catalog.limits.waitlist;
  if (std::cmp_greater(body.wishes.size(), limits.wishes_per_request_max)) {
    return refuse(refusal_code::too_many_wishes, "wishes");
  }
  if (std::cmp_greater(body.passengers.size(), limits.passengers_max)) {
    return refuse(refusal_code::too_many_passengers, "passengers");
  }
  auto order = join_waitlist{};
  auto legs = std::vector<leg_request>{};
  for (auto const& each : body.wishes) {
    auto const leg =
        TRY(resolve_requested_leg(c.schedule, {each.departure_id, each.from, each.to, each.class_},
                                  path_in("wishes", legs.size()) + '.'));
    legs.push_back(leg);
    order.wishes.push_back({.departure = leg.departure,
                            .from = leg.from,
                            .to = leg.to,
                            .place_class = leg.place_class,
                            .standing = each.standing.value_or(false),
                            .stations = leg.stations});
  }
  order.account = c.caller;
  order.accepted_terms = c.shop.terms_version();
  order.until = TRY(waitlist_deadline(body));
  order.added_trains = body.added_trains.value_or(false);
  order.product = body.product.value_or("");
  auto const guesser = promo_guesses::guesser_of(c.caller, c.request);
  if (auto code = normalized_promo_code(body.promo_code.value_or("")); !code.empty()) {
    TRY(guesses.check(guesser));
    order.promo =
        promo_claim{.code = std::move(code), .by_guest = is_guest_caller(c.request.caller)};
  }
  auto const people = TRY(read_travellers(c, legs, body.passengers));
  order.admitted = TRY(waiting_room_check(c).check(c.caller, c.request, departures_of(legs)));
  auto const meaning = TRY(body_meaning(c, "passengers"));  // the digest has only their ids
  return store_travellers(c, people.travellers, people.choices)
      .then([&c, order, key, meaning](std::vector<passenger_ref> const& party) mutable {
        order.order = c.random.next_order_id(c.time.now());
        order.passengers = party;
        return submit_order_command(c, std::move(order), key, meaning + meaning_of(party));
      })
      .if_refused(refusal_code::unknown_promo_code,
                  [&guesses, guesser]() -> result<reply> {
                    auto const why = refusal{refusal_code::unknown_promo_code, "promo_code"};
                    guesses.note(guesser, why);
                    return std::unexpected{why};
                  })
      .then([&c](reply decided) { return decided_order(c, std::move(decided)); });
}

}  // namespace

void add_waitlist_endpoints(endpoint_table& table, promo_guesses& guesses) {
  table.add<op::joinWaitlist>(
      [&guesses](request_context const& c, result<contract::NewWaiting> const& input) {
        return create_waitlist_order(c, guesses, input);
      });
}

}  // namespace chepiao::api::v1
