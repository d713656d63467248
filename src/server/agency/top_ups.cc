#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "agency/directory/amount.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/tasks/top_up_records.h"
#include "contract/agency_account.h"
#include "platform/base/await_result.h"
#include "platform/base/enum_table.h"
#include "retail/payment/payment_counter.h"
#include "retail/payment/refusals.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"
#include "server/agency/members.h"
#include "server/agency/top_up_payments.h"
#include "server/common/caller.h"
#include "server/common/payment_id.h"
#include "server/common/payment_names.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/payment_json.h"

// Topping up one's own task balance online.

namespace chepiao::api::agencies {
namespace {

using bureau::top_up;
using bureau::top_up_state;

// In minor units, which are of about the same worth in most currencies.
constexpr auto kTopUpMin = minor_units{10'00};
constexpr auto kTopUpMax = minor_units{50'000'00};
constexpr auto kTopUpStates = std::to_array<std::string_view>({"open", "paid", "closed"});

std::string top_up_amount_text(minor_units amount, currency money) {
  return offices::to_text(bureau::fine_units_of(amount, money));
}

bool may_top_up(request_context const& c) {
  auto const member = stored_member(c, c.caller);
  return member && member->status == offices::member_status::active;
}

contract::AgencyTopUp top_up_json(request_context const& c, top_up const& t) {
  return {.currency = std::string{t.money.text()},
          .top_up_id = to_text(t.id),
          .method = t.method,
          .amount = top_up_amount_text(t.amount, t.money),
          .status = enum_entry(kTopUpStates, t.state),
          .created_at = time_json(c, t.created_at),
          .payable_until =
              time_json(c, contract::only_if(t.state == top_up_state::open, charge_of(t).until)),
          .paid_at = time_json(c, t.paid_at)};
}

result<contract::AgencyTopUps> list_top_ups(request_context const& c) {
  auto const money = agency::ledger_currency(*c.agencies);
  auto methods = c.payments.top_up_methods(money);
  if (!may_top_up(c)) methods.clear();
  return contract::AgencyTopUps{
      .currency = ledger_currency_json(c),
      .methods = contract::list_of(methods, [](payment_method each) { return name_of(each); }),
      .minimum = top_up_amount_text(kTopUpMin, money),
      .maximum = top_up_amount_text(kTopUpMax, money),
      .open = rows_json(c, c.agencies->tasks.top_ups().open(c.caller), top_up_json)};
}

result<contract::AgencyTopUp> get_top_up(request_context const& c) {
  auto const id = parse_payment_id(c.path());
  auto const found = id ? c.agencies->tasks.top_ups().find(*id) : std::nullopt;
  if (!found || found->user != c.caller) return refuse(refusal_code::unknown_payment);
  // Its notification may have been lost.
  if (found->state == top_up_state::open) c.payments.hurry(found->id);
  return top_up_json(c, *found);
}

// The sandbox has no provider to wait for, so its top-up is credited here.
result<top_up> store_top_up(request_context const& c, top_up const& requested) {
  TRY(agency::record_ledger_currency(*c.agencies));
  auto& records = c.agencies->tasks.top_ups();
  auto const stored = TRY(await_result<std::optional<top_up>>(
      [&](auto done) { records.begin(requested, std::move(done)); }));
  if (!stored) return refuse(refusal_code::too_many_top_ups);
  if (stored->amount != requested.amount || stored->method != requested.method) {
    return refuse(refusal_code::idempotency_key_reused);
  }
  if (method_named(requested.method) != payment_method::sandbox) return *stored;
  TRY(await_result<void>(
      [&](auto done) { records.credit(requested.id, requested.amount, {}, std::move(done)); }));
  return records.find(requested.id).value_or(*stored);
}

// No thread waits for the provider.
async_result<contract::AgencyTopUp> open_top_up(request_context const& c,
                                                top_up const& requested,
                                                payment::buyer const& payer) {
  using provider_answer = std::expected<payment::way_to_pay, payment::trouble>;
  auto const stored = TRY(store_top_up(c, requested));
  auto const brand = payment::brand_named(stored.method);
  auto const charge = charge_of(stored);
  auto const provider = brand ? c.payments.find(*brand) : nullptr;
  if (!provider || stored.state != top_up_state::open || c.time.now() >= charge.until) {
    return top_up_json(c, stored);
  }
  auto answer = async_result<provider_answer>::from([&](auto const& done) {
    provider->create(charge, payer, [done](provider_answer const& way) {
      done(result<provider_answer>{std::in_place, way});
    });
  });
  return std::move(answer).then(
      [&c, stored](provider_answer const& way) -> async_result<contract::AgencyTopUp> {
        if (!way) return std::unexpected{v1::payment_failure(way.error())};
        return c.run_on(pool_name::agency, [&c, stored, way]() -> result<contract::AgencyTopUp> {
          auto out = top_up_json(c, stored);
          out.way = v1::payment_way_json(*way);
          return out;
        });
      });
}

result<payment_method> top_up_method(request_context const& c,
                                     std::string_view name,
                                     currency money) {
  constexpr auto kYuan = currency{{'C', 'N', 'Y'}};  // all that Alipay and WeChat Pay take
  auto const method = method_named(name);
  auto const takes = [&](currency each) {
    return method && std::ranges::count(c.payments.top_up_methods(each), *method) > 0;
  };
  if (takes(money)) return *method;
  return refuse(takes(kYuan) ? agency::payment_currency_mismatch(money, kYuan)
                             : refusal_code::unsupported_payment_method,
                "method");
}

async_result<contract::AgencyTopUp> create_top_up(request_context const& c,
                                                  result<contract::NewAgencyTopUp> const& input) {
  auto const key = TRY(idempotency_key(c.request));
  auto const body = TRY(input);
  auto const exact = offices::amount_in(body.amount);
  auto const money = agency::ledger_currency(*c.agencies);
  auto const amount = exact ? bureau::minor_units_of(*exact, money) : std::nullopt;
  if (!amount || *amount < kTopUpMin || *amount > kTopUpMax) {
    return refuse(refusal_code::invalid_top_up_amount, "amount");
  }
  auto const method = TRY(top_up_method(c, body.method, money));
  if (!may_top_up(c)) return refuse(refusal_code::not_allowed);
  // No order has the id 0, so this is never the id of an order's payment.
  auto const requested = top_up{.id = payment_named(c.caller, order_id{}, key),
                                .user = c.caller,
                                .method = std::string{name_of(method)},
                                .amount = *amount,
                                .money = money};
  using enum payment::buyer::device;
  return c.run_on(pool_name::agency,
                  [&c, requested, device = body.device == "phone" ? phone : computer] {
                    return open_top_up(c, requested, v1::calling_buyer(c, device));
                  });
}

}  // namespace

void add_top_up_endpoints(endpoint_table& table) {
  table.add<op::listTopUps>(list_top_ups);
  table.add<op::getTopUp>(get_top_up);
  // Its response is not audited: it holds the link with which one pays.
  table.add<op::createTopUp>(create_top_up);
}

}  // namespace chepiao::api::agencies
