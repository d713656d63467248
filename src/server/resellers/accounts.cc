#include <algorithm>
#include <cstdint>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "agency/directory/amount.h"
#include "agency/directory/office_reasons.h"
#include "agency/service/account_sales.h"
#include "agency/service/cloud.h"
#include "agency/service/directory_updates.h"
#include "agency/service/ledger_currency.h"
#include "agency/service/member_accounts.h"
#include "back_office/order_index/order_lookup.h"
#include "back_office/order_index/timeline.h"
#include "contract/resellers.h"
#include "identity/accounts/reseller_role.h"
#include "platform/base/await_result.h"
#include "platform/base/order_reference.h"
#include "server/agency/access.h"
#include "server/agency/funds_limit.h"
#include "server/agency/member_contacts.h"
#include "server/agency/members.h"
#include "server/common/create_only.h"
#include "server/console/orders/order_json.h"
#include "server/contract/money.h"
#include "server/endpoint/booking_access.h"
#include "server/endpoint/conversions.h"
#include "server/resellers/counter.h"
#include "server/resellers/endpoints.h"
#include "server/resellers/statements.h"

// Setting resellers up, and their accounts and lists of sales.

namespace chepiao::api::resellers {
namespace {

constexpr auto kSalesPerPage = std::size_t{25};
constexpr auto kOwedRefundsMax = std::size_t{100};

contract::OwedRefund owed_refund_json(request_context const& c, offices::sale_posting const& row) {
  return {.booking_id = to_text(row.booking),
          .reference = to_text(reference_of(row.booking)),
          .since = c.local(row.at),
          .amount = contract::money(minor_units{} - row.amount, row.money)};
}

contract::Reseller reseller_json(request_context const& c,
                                 offices::member const& member,
                                 offices::sales_terms const& terms) {
  auto const funds = c.agencies->tasks.money().balance(member.account);
  auto const [total, oldest] = c.agencies->back.file.read([&](sql::connection& db) {
    return std::pair{offices::total_owed(db, member.account),
                     offices::owed_refunds(db, member.account, kOwedRefundsMax)};
  });
  return {.user = member.username,
          .company = member.contact.company,
          .commission_rate = terms.commission_rate,
          .active = terms.is_active,
          .balance = funds_json(c, funds.cash),
          .credit_limit = funds_json(c, funds.credit),
          .available = funds_json(c, funds.cash + funds.credit),
          .refunds_owed = contract::money(total, agency::ledger_currency(*c.agencies)),
          .owed_refunds = contract::list_of(
              oldest, [&](auto const& each) { return owed_refund_json(c, each); })};
}

result<contract::Resellers> list_resellers(request_context const& c) {
  catch_up_funds(c);
  auto const records = c.agencies->back.now();
  auto out = contract::Resellers{};
  for (auto const& terms : c.agencies->back.file.read(offices::all_sales_terms)) {
    if (auto const* const member = records->members->find(terms.user)) {
      out.resellers.push_back(reseller_json(c, *member, terms));
    }
  }
  std::ranges::sort(out.resellers, {}, [](auto const& each) { return std::string{each.user}; });
  return out;
}

result<account_id> reseller_account(request_context const& c, contract::ResellerTerms const& body) {
  if (!body.password) {
    auto const account = c.accounts.account_named(c.path());
    if (!account) return refuse(refusal_code::unknown_account);
    // The role would take the counter away from them.
    if (c.accounts.access().book()->is_staff(*account) &&
        !agency::sales_terms_of(*c.agencies, *account)) {
      return refuse(refusal_code::not_allowed, "name");
    }
    TRY(check_create_only(c.request, agency::sales_terms_of(*c.agencies, *account).has_value(),
                          "username"));
    return *account;
  }
  auto request = agency::new_member{};
  request.account.username = c.path();
  request.account.password = *body.password;
  request.rights.types.reset();
  return agency::create_member(*c.agencies, request, agencies::caller_as_editor(c));
}

// Each step can be repeated. The role comes last, so that nobody sells on half of their terms.
result<contract::Reseller> put_reseller(request_context const& c,
                                        contract::ResellerTerms const& body) {
  auto const credit = TRY(agency::to_agency_units(
      *c.agencies, body.credit_limit ? body.credit_limit->as<minor_units>() : minor_units{},
      agency::ledger_currency(*c.agencies)));
  auto const company = TRY(agencies::edited_contact({{}, body.company, {}})).company;
  auto const account = TRY(reseller_account(c, body));
  auto const known = TRY(agencies::stored_member(c, account));
  auto member = known;
  if (body.credit_limit) member.credit = credit;
  if (is_create_only(c.request) && !body.password) {
    if (body.company && !known.contact.company.empty() && company != known.contact.company) {
      return refuse_field(field_reason::user_has_other_value, "company");
    }
    if (known.credit != decltype(credit){} && member.credit != known.credit) {
      return refuse_field(field_reason::user_has_other_value, "credit_limit");
    }
  }
  // The user exists by now, so an approval needs no password.
  auto raise =
      console::credit_raise(agencies::counted_funds(c, member.credit - known.credit), account);
  raise.secret = "password";
  TRY(console::within_limit(c, raise, [&] {
    return agency::save_member(*c.agencies, member, &known, agencies::caller_as_editor(c));
  }));
  if (body.company) {
    member.contact.company = company;
    TRY(c.agencies->back.members.set_contact(member.account, member.contact));
  }
  auto const terms =
      offices::sales_terms{.user = member.account,
                           .commission_rate = body.commission_rate.as<std::int32_t>(),
                           .is_active = body.active.value_or(true),
                           .zone = c.schedule.operator_zone};
  TRY(c.agencies->back.file.write([&](sql::connection& db, offices::records&) {
    offices::store_sales_terms(db, terms);
    return result<void>{};
  }));
  TRY(await_result<std::uint64_t>([&](auto done) {
    c.accounts.access().change(
        give_role{.username = member.username, .role = std::string{kResellerRole}}, c.caller,
        std::move(done));
  }));
  c.audit_summary =
      fmt::format("commission {} bp, credit {}, {}", terms.commission_rate,
                  offices::to_text(member.credit), terms.is_active ? "active" : "suspended");
  return reseller_json(c, member, terms);
}

result<http::response> reseller_statement(request_context const& c,
                                          offices::sales_terms const& terms,
                                          contract::AccountStatementQuery const& query) {
  auto const records = c.agencies->back.now();
  auto const* const member = records->members->find(terms.user);
  return statement_response(c,
                            {.account = terms.user,
                             .zone = terms.zone,
                             .user = c.accounts.username_of(terms.user).value_or(""),
                             .company = member == nullptr ? "" : member->contact.company},
                            query);
}

result<http::response> get_reseller_statement(request_context const& c,
                                              contract::AccountStatementQuery const& query) {
  auto const account = c.accounts.account_named(c.path());
  auto const terms = account ? agency::sales_terms_of(*c.agencies, *account) : std::nullopt;
  if (!terms) return refuse(refusal_code::unknown_account);
  return reseller_statement(c, *terms, query);
}

result<offices::sales_terms> callers_terms(request_context const& c) {
  auto terms = agency::sales_terms_of(*c.agencies, c.caller);
  if (!terms) return refuse(refusal_code::not_found);
  return *std::move(terms);
}

result<contract::Reseller> get_own_reseller(request_context const& c) {
  auto const terms = TRY(callers_terms(c));
  catch_up_funds(c);
  return reseller_json(c, TRY(agencies::stored_member(c, c.caller)), terms);
}

result<http::response> get_own_statement(request_context const& c,
                                         contract::AccountStatementQuery const& query) {
  return reseller_statement(c, TRY(callers_terms(c)), query);
}

bool was_moved_or_refunded(sql::connection& index, order_id order) {
  constexpr auto kEntriesMax = std::size_t{500};
  auto const found = find_indexed_order(index, order);
  return found && std::ranges::any_of(timeline_of(index, found->number, kEntriesMax),
                                      [](timeline_entry const& each) {
                                        return each.cause == refund_cause::disruption;
                                      });
}

bool is_disrupted_sale(request_context const& c, found_booking const& booking) {
  auto const is_broken = [](party_journey const& each) {
    return each.remedies || each.first_broken_leg();
  };
  return std::ranges::any_of(booking.journeys, is_broken) ||
         c.reporting.read([&](sql::connection& db) {
           return std::ranges::any_of(booking.orders, [&](order_view const& each) {
             return was_moved_or_refunded(db, each.order);
           });
         });
}

result<contract::ResellerSale> sale_json(request_context const& c,
                                         offices::sale_posting const& first) {
  auto const booking = TRY(load_booking(c, first.booking, std::nullopt));
  auto const postings = c.agencies->back.file.read(
      [&](sql::connection& db) { return offices::postings_of(db, first.customer); });
  auto paid = minor_units{};
  auto refunded = minor_units{};
  auto owed = minor_units{};
  auto commission = minor_units{};
  for (auto const& each : postings) {
    paid += each.amount;
    if (!each.payout.empty()) refunded = refunded - each.amount;
    if (each.is_owed()) owed = owed - each.amount;
    commission += each.commission;
  }
  auto const current = std::ranges::find(booking.orders.rbegin(), booking.orders.rend(),
                                         order_status::ticketed, &order_view::status);
  return contract::ResellerSale{
      .booking_id = to_text(booking.id()),
      .reference = to_text(reference_of(booking.id())),
      .sold_at = c.local(first.at),
      .paid = contract::money(paid, first.money),
      .refunded = contract::money(refunded, first.money),
      .owed = contract::money(owed, first.money),
      .commission = contract::money(commission, first.money),
      .commission_rate = first.commission_rate,
      .disrupted = is_disrupted_sale(c, booking),
      .order = console::masked_order_json(
          c, current == booking.orders.rend() ? booking.orders.back() : *current)};
}

result<contract::ResellerSales> list_own_sales(request_context const& c,
                                               contract::ListOwnResellerSalesQuery const& query) {
  auto const before = TRY(number_parameter(query.cursor, "cursor", 1)).value_or(0);
  TRY(console::catch_up_read_models(c));
  catch_up_funds(c);
  auto const charges = c.agencies->back.file.read([&](sql::connection& db) {
    return offices::first_charges(db, c.caller, static_cast<std::uint32_t>(before),
                                  kSalesPerPage + 1);
  });
  auto out = contract::ResellerSales();
  for (auto const& each : std::span{charges}.first(std::min(charges.size(), kSalesPerPage))) {
    auto sale = sale_json(c, each);
    if (!sale && sale.error().code == refusal_code::unknown_order) continue;  // it has expired
    out.sales.push_back(TRY(std::move(sale)));
  }
  if (charges.size() > kSalesPerPage) {
    out.next_cursor = std::to_string(charges[kSalesPerPage - 1].number);
  }
  return out;
}

}  // namespace

void add_endpoints(endpoint_table& table) {
  table.add<op::listResellers>(list_resellers);
  table.add<op::putReseller>(put_reseller);
  table.add<op::getResellerStatement>(get_reseller_statement);
  table.add<op::getOwnReseller>(get_own_reseller);
  table.add<op::listOwnResellerSales>(list_own_sales);
  table.add<op::getOwnStatement>(get_own_statement);
  add_billing_endpoints(table);
  add_billing_counter_endpoints(table);
}

}  // namespace chepiao::api::resellers
