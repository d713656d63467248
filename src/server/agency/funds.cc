#include <string>
#include <utility>

#include "agency/directory/amount.h"
#include "agency/directory/member_refusals.h"
#include "agency/directory/task_names.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/tasks/list_limits.h"
#include "contract/agency_account.h"
#include "contract/agency_admin_members.h"
#include "platform/base/await_result.h"
#include "platform/base/currency_digits.h"
#include "platform/base/enum_table.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"
#include "server/agency/funds_limit.h"
#include "server/agency/list_filters.h"
#include "server/agency/task_json.h"
#include "server/common/caller.h"

// Users' prepaid funds: changes by staff, ledger entries and daily balances.

namespace chepiao::api::agencies {
namespace {

// Not to oneself. Only the operator brings money in: a branch passes on what it was given.
result<contract::AgencyBalance> change_funds(request_context const& c,
                                             result<contract::AgencyFundsChange> const& input) {
  auto const user = TRY(subject_account(c));
  if (user == c.caller) return refuse(refusal_code::own_order);
  auto const key = std::string{TRY(idempotency_key(c.request))};
  auto const body = TRY(input);
  auto const change = agency::change_funds{
      .user = user,
      .why =
          TRY(parsed(body.kind, enum_parser<agency::change_funds::reason>(kFundsReasons), "kind")),
      .amount = TRY(parsed(body.amount, offices::amount_in, "amount")),
      .staff = c.caller,
      .task = TRY(parsed_if(body.task_id, id_in<agency::task_id>, "task_id"))};
  auto const is_operator = caller_reach(c).is_everywhere();
  if (!is_operator && c.agencies->back.now()->members->find(c.caller) == nullptr) {
    return refuse(refusal_code::branch_funds_short);
  }
  TRY(agency::record_ledger_currency(*c.agencies));
  auto& money = c.agencies->tasks.money();
  auto const spending = console::staff_spending{
      .kind = limit_kind::goodwill,
      .amount = is_operator ? counted_funds(c, change.amount) : minor_units{},
      .beneficiary = user};
  auto const outcome = console::within_limit(c, spending, [&] {
    return await_result<void>([&](auto done) {
      is_operator ? money.change(change, key, body.remark, std::move(done))
                  : money.pass_on(change, key, body.remark, std::move(done));
    });
  });
  if (!outcome && outcome.error().code == refusal_code::insufficient_balance) {
    if (outcome.error().field == "given") return refuse(refusal_code::deduction_too_large);
    if (outcome.error().field == "own") return refuse(refusal_code::branch_funds_short);
  }
  TRY(outcome);
  c.audit_summary = body.kind + " " + offices::to_text(change.amount);
  auto const funds = money.balance(user);
  return contract::AgencyBalance{.currency = ledger_currency_json(c),
                                 .user = member_name(c, user),
                                 .balance = offices::to_text(funds.cash),
                                 .held = offices::to_text(funds.held)};
}

contract::AgencyFundsFundsItem funds_change_json(request_context const& c,
                                                 bureau::funds_row const& row) {
  return {.id = std::to_string(row.id),
          .at = time_json(c, row.at),
          .user = member_name(c, row.user),
          .kind = enum_entry(kFundsReasons, row.why),
          .amount = offices::to_text(row.amount),
          .staff = c.accounts.username_of(row.staff).value_or(""),
          .task_id = id_json(row.task),
          .passed_on = row.user == row.staff,
          .remark = row.remark};
}

result<contract::AgencyFunds> list_funds(request_context const& c,
                                         result<contract::AgencyFundsQuery> const& input) {
  auto const filter = TRY(funds_filter_of(c, caller_reach(c), input));
  auto const found =
      c.agencies->tasks.money().changes(filter, TRY(page_at(input->before, input->limit)));
  return contract::AgencyFunds{.currency = ledger_currency_json(c),
                               .funds = rows_json(c, found.rows, funds_change_json),
                               .next = cursor_json(found.next)};
}

result<contract::AgencyEntries> list_ledger_entries(
    request_context const& c, result<contract::AgencyEntryQuery> const& input) {
  auto const user = TRY(subject_account(c));
  auto const query = TRY(input);
  auto filter = bureau::entry_filter{};
  filter.type = TRY(parsed_if(query.type, offices::task_type_named, "type"));
  filter.terminal = TRY(parsed_if(query.terminal, id_in<agency::terminal_id>, "terminal"));
  auto const place = TRY(page_at(query.before, query.limit));
  auto const found = c.agencies->tasks.money().entries(
      user, place, {instant_of(query.from), instant_of(query.until)}, filter);
  return contract::AgencyEntries{.currency = ledger_currency_json(c),
                                 .entries = rows_json(c, found.rows, ledger_entry_json),
                                 .next = cursor_json(found.next)};
}

result<contract::AgencyDays> list_daily_balances(request_context const& c,
                                                 result<contract::AgencyDaysQuery> const& input) {
  auto const user = TRY(subject_account(c));
  auto const query = TRY(input);
  auto out = contract::AgencyDays{};
  out.currency = ledger_currency_json(c);
  for (auto const& each : c.agencies->tasks.money().days(user, query.from.days, query.until.days)) {
    out.days.push_back({.day = service_day{each.day},
                        .opening = offices::to_text(each.opening),
                        .credits = offices::to_text(each.credits),
                        .debits = offices::to_text(each.debits),
                        .closing = offices::to_text(each.closing)});
  }
  out.more = out.days.size() >= bureau::kListRowsMax;
  return out;
}

result<contract::AgencyCurrency> get_ledger_currency(request_context const& c) {
  auto const money = agency::ledger_currency(*c.agencies);
  return contract::AgencyCurrency{.currency = std::string{money.text()},
                                  .exponent = minor_digits(money)};
}

}  // namespace

void add_funds_endpoints(endpoint_table& table) {
  add_scoped<op::getAgencyCurrency>(table, get_ledger_currency);
  add_scoped<op::changeFunds>(table, change_funds);
  add_scoped<op::listFunds, op::listMemberFunds>(table, list_funds);
  add_scoped<op::listEntries, op::listMemberEntries>(table, list_ledger_entries);
  add_scoped<op::listDays, op::listMemberDays>(table, list_daily_balances);
}

}  // namespace chepiao::api::agencies
