#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "contract/promo_codes.h"
#include "platform/base/await_result.h"
#include "sales/command/promo_refusals.h"
#include "server/console/approvals/within_limit.h"
#include "server/console/endpoints.h"
#include "server/contract/money.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/paging.h"
#include "server/v1/promo_claim.h"

namespace chepiao::api::console {
namespace {

std::string_view promo_status(promo_code_view const& code, instant now) {
  auto const& terms = code.definition.terms;
  if (!code.definition.enabled) return "disabled";
  if (now >= terms.valid_until.value_or(instant::max())) return "expired";
  if (code.uses >= terms.use_limit()) return "used_up";
  return now < terms.valid_from.value_or(instant::min()) ? "scheduled" : "active";
}

// Terms that are not set are left out, as they are in requests.
contract::PromoCode promo_code_json(promo_code_view const& code, instant now) {
  auto const& terms = code.definition.terms;
  auto const number = [](std::uint32_t value) { return contract::only_if(value > 0, value); };
  auto const amount = [&](minor_units value) {
    return contract::only_if(value > minor_units{}, contract::money(value, terms.money));
  };
  auto const time = [](instant at) { return contract::timestamp{at, seconds{0}}; };
  return {.code = code.definition.code,
          .status = promo_status(code, now),
          .percent_off = number(terms.percent_off),
          .amount_off = amount(terms.amount_off),
          .valid_from = terms.valid_from.transform(time),
          .valid_until = terms.valid_until.transform(time),
          .first_travel_date = terms.first_travel_day,
          .last_travel_date = terms.last_travel_day,
          .minimum_total = amount(terms.minimum_total),
          .max_uses = number(terms.max_uses),
          .max_uses_per_account = number(terms.max_uses_per_account),
          .uses = code.uses,
          .unpaid_uses = code.unpaid,
          .created_at = time(code.created_at)};
}

promo_terms promo_terms_of(request_context const& c, auto const& body) {
  auto const time = [](contract::timestamp const& given) { return given.at; };
  auto terms = promo_terms{.money = c.schedule.money};
  terms.percent_off = static_cast<std::uint8_t>(body.percent_off.value_or(0));
  terms.amount_off = minor_units{std::int64_t{body.amount_off.value_or(0)}};
  terms.valid_from = body.valid_from.transform(time);
  terms.valid_until = body.valid_until.transform(time);
  terms.first_travel_day = body.first_travel_date;
  terms.last_travel_day = body.last_travel_date;
  terms.minimum_total = minor_units{std::int64_t{body.minimum_total.value_or(0)}};
  terms.max_uses = static_cast<std::uint32_t>(body.max_uses.value_or(0));
  terms.max_uses_per_account = static_cast<std::uint32_t>(body.max_uses_per_account.value_or(0));
  return terms;
}

result<std::vector<promo_code_view>> fetch_promo_codes(request_context const& c,
                                                       std::optional<std::string> const& code) {
  return await_result<std::vector<promo_code_view>>(
      [&](auto done) { c.sales.find_promo_codes(code, std::move(done)); });
}

result<contract::PromoCode> find_promo_code(request_context const& c, std::string const& code) {
  auto const found = TRY(fetch_promo_codes(c, code));
  if (found.empty()) return refuse(refusal_code::unknown_promo_code);
  return promo_code_json(found.front(), c.time.now());
}

// Answers with the code as it is afterwards.
result<contract::PromoCode> submit_promo(request_context const& c, auto const& change) {
  TRY(await_result<void>([&](auto done) { c.sales.submit_operation(change, std::move(done)); }));
  return find_promo_code(c, change.code);
}

// Whether some order gets more with the `next` terms than with the `known` ones.
bool is_more_generous(promo_terms const& next, promo_terms const& known) {
  auto const is_earlier = [](auto const& a, auto const& b) { return b && (!a || *a < *b); };
  auto const is_later = [](auto const& a, auto const& b) { return b && (!a || *a > *b); };
  return next.percent_off > known.percent_off || next.amount_off > known.amount_off ||
         next.use_limit() > known.use_limit() || next.minimum_total < known.minimum_total ||
         (known.max_uses_per_account > 0 &&
          (next.max_uses_per_account == 0 ||
           next.max_uses_per_account > known.max_uses_per_account)) ||
         is_earlier(next.valid_from, known.valid_from) ||
         is_later(next.valid_until, known.valid_until) ||
         is_earlier(next.first_travel_day, known.first_travel_day) ||
         is_later(next.last_travel_day, known.last_travel_day);
}

// What a code can cost beyond so many uses. A percentage has no bound, because an order has none.
staff_spending promo_cost(promo_terms const& terms, std::uint32_t uses = 0) {
  auto const left = terms.use_limit() - std::min(uses, terms.use_limit());
  auto const is_bounded = terms.percent_off == 0 && terms.max_uses > 0;
  return {.kind = limit_kind::goodwill,
          .amount = minor_units{is_bounded ? count(terms.amount_off) * left : 0},
          .repeatable_for = milliseconds{0},
          .is_unlimited = !is_bounded};
}

result<promo_code_view> promo_in_path(request_context const& c) {
  auto found = TRY(fetch_promo_codes(c, v1::normalized_promo_code(c.path())));
  if (found.empty()) return refuse(refusal_code::unknown_promo_code);
  return std::move(found.front());
}

result<contract::PromoCodePage> list_promo_codes(request_context const& c,
                                                 contract::ListPromoCodesQuery const& query) {
  auto const search = v1::normalized_promo_code(query.q.value_or(""));
  auto codes = TRY(fetch_promo_codes(c, std::nullopt));
  std::erase_if(codes, [&](auto const& each) { return !each.definition.code.contains(search); });
  std::ranges::stable_sort(codes, std::greater{}, &promo_code_view::created_at);
  auto page = paginate(codes, {query.limit, query.offset}, [now = c.time.now()](auto const& each) {
    return promo_code_json(each, now);
  });
  return contract::PromoCodePage{.promo_codes = std::move(page.items), .total = codes.size()};
}

result<contract::PromoCode> create_promo(request_context const& c,
                                         contract::NewPromoCode const& body) {
  auto const command =
      create_promo_code{v1::normalized_promo_code(body.code), promo_terms_of(c, body)};
  auto const submit = [&] { return submit_promo(c, command); };
  // The engine changes no code that exists.
  if (!TRY(fetch_promo_codes(c, command.code)).empty()) return submit();
  return within_limit(c, promo_cost(command.terms), submit);
}

// A code that is switched off costs nothing until it is switched on.
result<contract::PromoCode> edit_promo(request_context const& c, contract::PromoTerms const& body) {
  auto const known = TRY(promo_in_path(c));
  auto const command = edit_promo_code{known.definition.code, promo_terms_of(c, body)};
  auto const submit = [&] { return submit_promo(c, command); };
  if (!known.definition.enabled || !is_more_generous(command.terms, known.definition.terms)) {
    return submit();
  }
  auto const added = [&](std::uint32_t uses) {
    return promo_cost(command.terms, uses).amount - promo_cost(known.definition.terms, uses).amount;
  };
  auto cost = promo_cost(command.terms);
  // Uses come back when holds end and sales are voided, so none of them is certain.
  if (promo_status(known, c.time.now()) != "expired") {
    cost.amount = std::max(added(0), added(known.uses));
  }
  return within_limit(c, cost, submit);
}

result<contract::PromoCode> enable_promo(request_context const& c) {
  auto const known = TRY(promo_in_path(c));
  auto const submit = [&] {
    return submit_promo(c, enable_promo_code{known.definition.code, true});
  };
  if (known.definition.enabled) return submit();
  return within_limit(c, promo_cost(known.definition.terms), submit);
}

result<contract::PromoCode> disable_promo(request_context const& c) {
  return submit_promo(c, enable_promo_code{v1::normalized_promo_code(c.path()), false});
}

std::string promo_snapshot(request_context const& c) {
  auto const found = find_promo_code(c, v1::normalized_promo_code(c.path()));
  return found ? contract::to_json(*found) : "";
}

}  // namespace

void add_promo_code_endpoints(endpoint_table& table) {
  table.add<op::listPromoCodes>(list_promo_codes);
  table.add<op::createPromoCode>(create_promo);
  table.add<op::editPromoCode>(edit_promo, {promo_snapshot});
  table.add<op::disablePromoCode>(disable_promo, {promo_snapshot});
  table.add<op::enablePromoCode>(enable_promo, {promo_snapshot});
}

}  // namespace chepiao::api::console
