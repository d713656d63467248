#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "agency/directory/amount.h"
#include "agency/directory/task_names.h"
#include "agency/service/cloud.h"
#include "agency/service/monthly_volume.h"
#include "contract/agency_account.h"
#include "contract/agency_admin_settings.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"

// Price rules for tasks, and the price list that they give a user.

namespace chepiao::api::agencies {
namespace {

contract::AgencyPriceTier price_tier_json(offices::price_tier const& tier) {
  return {.from = tier.from, .fee = offices::to_text(tier.fee)};
}

contract::AgencyPrice price_rule_json(request_context const& c, offices::price_rule const* rule) {
  return {.price_id = std::to_string(rule->number),
          .user = member_name(c, rule->user),
          .scope = rule->where.text(),
          .office = code_json(rule->office),
          .type = rule->type ? offices::name_of(*rule->type) : optional_text{},
          .charged = offices::name_of(rule->charged),
          .tiers = contract::list_of(rule->tiers, price_tier_json),
          .from = time_json(c, rule->from),
          .until = time_json(c, rule->until)};
}

result<contract::AgencyPrices> list_prices(request_context const& c) {
  auto const records = c.agencies->back.now();
  return contract::AgencyPrices{
      .currency = ledger_currency_json(c),
      .prices = rows_json(c, records->prices_within(caller_reach(c)), price_rule_json)};
}

result<contract::AgencyPrice> save_price(request_context const& c,
                                         contract::AgencyPriceWish const& body,
                                         std::uint64_t number) {
  auto rule = offices::price_rule{.number = number};
  if (body.user) rule.user = TRY(member_named(c, caller_reach(c), *body.user));
  rule.where = TRY(parsed_if(body.scope, scope::parse, "scope")).value_or(rule.where);
  rule.office = TRY(parsed_if(body.office, agency::office_no::parse, "office"));
  rule.type = TRY(parsed_if(body.type, offices::task_type_named, "type"));
  rule.charged = TRY(parsed(body.charged, offices::charging_named, "charged"));
  for (auto const& tier : body.tiers) {
    auto const fee = TRY(parsed(tier.fee, offices::amount_in, "tiers.fee"));
    rule.tiers.push_back({.from = tier.from.as<std::uint64_t>(), .fee = fee});
  }
  rule.from = instant_of(body.from);
  rule.until = instant_of(body.until);
  auto const user = offices::words_of(rule.user);
  auto const made = TRY(c.agencies->back.prices.put(std::move(rule), caller_as_editor(c)));
  c.audit_summary = made.what.text();
  if (!c.audit_summary.contains(user)) c.audit_summary += ", user " + user;  // also if unchanged
  auto const records = c.agencies->back.now();
  auto const* const stored = records->prices->find(made.number);
  if (stored == nullptr) return refuse(refusal_code::not_found);
  return price_rule_json(c, stored);
}

result<contract::AgencyPrice> add_price(request_context const& c,
                                        contract::AgencyPriceWish const& body) {
  return save_price(c, body, 0);
}

result<contract::AgencyPrice> change_price(request_context const& c,
                                           result<contract::AgencyPriceWish> const& input) {
  auto const number = number_in(c.path());
  auto const records = c.agencies->back.now();
  auto const* const known = number ? records->prices->find(*number) : nullptr;
  if (known == nullptr || !caller_reach(c).covers(records->where_is(*known))) {
    return refuse(refusal_code::not_found);
  }
  return save_price(c, TRY(input), known->number);
}

result<void> drop_price(request_context const& c) {
  auto const number = number_in(c.path());
  if (!number) return refuse(refusal_code::not_found);
  c.audit_summary = TRY(c.agencies->back.prices.drop(*number, caller_as_editor(c))).text();
  return {};
}

// A rule's number, scope and user are left out: they say what others pay.
std::vector<contract::AgencyListedPrice> listed_prices_json(
    request_context const& c,
    offices::records const& records,
    offices::price_book::question question) {
  auto out = std::vector<contract::AgencyListedPrice>{};
  for (auto type = 0; type < agency::kTaskTypes; ++type) {
    question.type = static_cast<agency::task_type>(type);
    auto& row = out.emplace_back();
    row.type = offices::name_of(question.type);
    auto const price = records.price_of(question);
    auto const* const rule = price ? records.prices->find(price->rule) : nullptr;
    if (!price || rule == nullptr) continue;
    row.fee = offices::to_text(price->fee);
    row.charged = offices::name_of(price->charged);
    row.tiers = contract::list_of(rule->tiers, price_tier_json);
    row.until = time_json(c, rule->until);
  }
  return out;
}

result<contract::AgencyPriceList> get_price_list(request_context const& c) {
  auto const user = TRY(subject_account(c));
  auto const records = c.agencies->back.now();
  auto const* const member = records->members->find(user);
  // Anybody may apply to any scope, and must not learn its prices by that.
  if (member == nullptr || (!is_for_staff(c) && member->status != offices::member_status::active)) {
    return refuse(refusal_code::not_found);
  }
  auto const now = c.time.now();
  auto question = offices::price_book::question{
      .user = user, .at = now, .volume = agency::monthly_volume(*c.agencies, user, now)};
  auto const own_offices = records->offices_of(user, now);
  // A task that names no office goes to the user's only one.
  if (own_offices.size() == 1) question.office = own_offices.front();
  auto out = contract::AgencyPriceList{.currency = ledger_currency_json(c),
                                       .volume = question.volume,
                                       .prices = listed_prices_json(c, *records, question),
                                       .offices = {}};
  for (auto const office : own_offices) {
    question.office = office;
    out.offices.push_back(
        {.office = office.text(), .prices = listed_prices_json(c, *records, question)});
  }
  return out;
}

}  // namespace

void add_price_endpoints(endpoint_table& table) {
  add_scoped<op::listPrices>(table, list_prices);
  add_scoped<op::addPrice>(table, add_price);
  add_scoped<op::changePrice>(table, change_price);
  add_scoped<op::dropPrice>(table, drop_price);
  add_scoped<op::getPriceList, op::getMemberPriceList>(table, get_price_list);
}

}  // namespace chepiao::api::agencies
