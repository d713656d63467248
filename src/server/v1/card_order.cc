#include "server/v1/card_order.h"

#include <utility>
#include <vector>

#include "back_office/shop/shop_store.h"
#include "contract/booking.h"
#include "identity/accounts/guest_refusals.h"
#include "identity/accounts/traveller_type.h"
#include "server/common/caller.h"
#include "server/common/guest_caller.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/endpoints.h"
#include "server/v1/new_order.h"
#include "server/v1/traveller_body.h"

namespace chepiao::api::v1 {
namespace {

async_result<order_response> order_own_card(request_context const& c,
                                            result<contract::NewCardOrder> const& input) {
  auto const key = TRY(idempotency_key(c.request));
  auto const body = TRY(input);
  auto request = TRY(read_card_order(c, body));
  // A guest could not sign in to reserve with it.
  if (request.holder && is_guest_caller(c.request.caller)) {
    return refuse(refusal_code::account_required);
  }
  auto const meaning = TRY(body_meaning(c, "holder"));  // the digest has only the holder's id
  auto submit = [&c, order = std::move(request.command), key,
                 meaning](std::vector<passenger_ref> const& holders) mutable {
    order.order = c.random.next_order_id(c.time.now());
    order.account = c.caller;
    order.accepted_terms = c.shop.terms_version();
    if (!holders.empty()) order.holder = holders.front();
    return submit_order_command(c, std::move(order), key, meaning + meaning_of(holders));
  };
  auto decided =
      request.holder ? store_travellers(c, {*request.holder}).then(std::move(submit)) : submit({});
  return std::move(decided).then([&c](reply made) { return decided_order(c, std::move(made)); });
}

async_result<contract::Orders> list_own_passes(request_context const& c) {
  auto const ask = [&](auto done) { c.sales.find_passes(c.caller, std::move(done)); };
  return async_result<std::vector<order_view>>::from(ask).then([&c](std::vector<order_view> found) {
    return c.run_on(pool_name::readers,
                    [&c, passes = std::move(found)]() -> result<contract::Orders> {
                      auto out = contract::Orders{};
                      for (auto const& each : passes) {
                        out.orders.push_back({order_renderer(c)(each)});
                      }
                      return out;
                    });
  });
}

}  // namespace

result<card_request> read_card_order(request_context const& c, contract::NewCardOrder const& body) {
  auto out = card_request{
      .command = {.order = {}, .product = body.product, .first_day = body.first_day}, .holder = {}};
  if (body.price) {
    out.command.expected_price = body.price->as<minor_units>();
  }
  if (body.holder) {
    out.holder = TRY(read_traveller(c.accounts, c.catalog, *body.holder, "holder"));
    auto const day = body.first_day.value_or(c.schedule.today(c.time.now()));
    if (auto const fits = check_traveller_age(c.catalog, *out.holder, false, day); !fits) {
      return refuse(fits.error().code, "holder.type");
    }
  }
  return out;
}

void add_card_endpoints(endpoint_table& table) {
  table.add<op::orderCard>(order_own_card);
  table.add<op::listPasses>(list_own_passes);
}

}  // namespace chepiao::api::v1
