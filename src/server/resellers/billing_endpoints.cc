#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "agency/service/billing_accounts.h"
#include "agency/service/cloud.h"
#include "identity/accounts/form.h"
#include "notify/outbox/mail_address.h"
#include "platform/text/scan.h"
#include "retail/documents/invoice_pdf.h"
#include "retail/documents/invoice_ubl.h"
#include "server/console/approvals/within_limit.h"
#include "server/console/counter/staff_order.h"
#include "server/endpoint/conversions.h"
#include "server/resellers/billing_json.h"
#include "server/resellers/counter.h"
#include "server/resellers/endpoints.h"
#include "server/resellers/monthly_invoices.h"
#include "server/resellers/statements.h"
#include "server/v1/invoice_buyer.h"

// Finance's side of billing accounts: terms, payments, statements and invoices.

namespace chepiao::api::resellers {
namespace {

result<offices::billing_account> billing_account_in_path(request_context const& c) {
  return billing_account_numbered(c, c.path(), "number");
}

// The caller's Idempotency-Key on this path. Never 0.
result<std::int64_t> billing_request_of(request_context const& c) {
  return static_cast<std::int64_t>(TRY(console::hashes_of_request(c, "")).request | 1U);
}

result<offices::billing_account> with_billing_terms(request_context const& c,
                                                    offices::billing_account account,
                                                    contract::BillingTerms const& body) {
  auto const request = TRY(v1::invoice_buyer_of(c, body.buyer));
  if (request.buyer.address.empty()) return refuse(refusal_code::invalid_field, "address");
  auto const email = body.email ? outbound::mail_address_in(*body.email) : outbound::mail_address{};
  if (!email) return refuse(refusal_code::invalid_field, "email");
  account.to = {.name = request.buyer.name,
                .address = request.buyer.address,
                .country = request.buyer.country,
                .tax_number = request.buyer.tax_number,
                .email = email->address,
                .in = request.in};
  account.credit_limit = body.credit_limit.as<minor_units>();
  account.days_to_pay = body.days_to_pay.as<std::int32_t>();
  account.is_active = body.active.value_or(true);
  return account;
}

result<contract::BillingAccount> saved_billing_account(request_context const& c,
                                                       offices::billing_account const& account) {
  c.audit_summary = fmt::format("account {}, limit {}, {} days, {}",
                                billing_number_text(account.id), count(account.credit_limit),
                                account.days_to_pay, account.is_active ? "active" : "suspended");
  return TRY(billing_details_json(c, account)).account;
}

result<contract::BillingAccounts> list_billing_accounts(request_context const& c) {
  catch_up_funds(c);
  auto out = contract::BillingAccounts{};
  for (auto const& each : agency::all_billing_accounts(*c.agencies)) {
    out.accounts.push_back(TRY(billing_details_json(c, each)).account);
  }
  return out;
}

result<contract::BillingAccount> add_billing_account(request_context const& c,
                                                     contract::BillingTerms const& body) {
  auto const request = TRY(billing_request_of(c));
  auto const wanted =
      TRY(with_billing_terms(c, {.request = request, .zone = c.schedule.operator_zone}, body));
  auto const create = [&] { return agency::create_billing_account(*c.agencies, wanted); };
  return saved_billing_account(
      c, TRY(console::within_limit(c, {limit_kind::goodwill, wanted.credit_limit}, create)));
}

result<contract::BillingAccount> edit_billing_account(request_context const& c,
                                                      contract::BillingTerms const& body) {
  auto const known = TRY(billing_account_in_path(c));
  auto const account = TRY(with_billing_terms(c, known, body));
  TRY(console::within_limit(c, console::credit_raise(account.credit_limit - known.credit_limit),
                            [&] { return agency::update_billing_account(*c.agencies, account); }));
  return saved_billing_account(c, account);
}

result<contract::BillingAccountDetails> get_billing_account(request_context const& c) {
  catch_up_funds(c);
  return billing_details_json(c, TRY(billing_account_in_path(c)));
}

result<http::response> get_billing_statement(request_context const& c,
                                             contract::BillingStatementQuery const& query) {
  auto const account = TRY(billing_account_in_path(c));
  return statement_response(c,
                            {.account = account.id,
                             .zone = account.zone,
                             .user = billing_number_text(account.id),
                             .company = account.to.name},
                            {.month = query.month, .format = query.format, .lang = query.lang});
}

result<contract::BillingAccountDetails> add_billing_payment(
    request_context const& c, contract::NewBillingPayment const& body) {
  auto const request = TRY(billing_request_of(c));
  auto const account = TRY(billing_account_in_path(c));
  auto const reference = TRY(normal_line(body.reference, "reference"));
  if (body.date > c.schedule.today(c.time.now())) {
    return refuse(refusal_code::invalid_field, "date");
  }
  auto const amount = body.amount.as<minor_units>();
  catch_up_funds(c);
  // Like a refund that was paid by hand, it is money that only the employee has seen.
  TRY(console::within_limit(c, {limit_kind::cash_transfer, amount}, [&] {
    return agency::record_billing_payment(*c.agencies, {.account = account.id,
                                                        .request = request,
                                                        .paid_on = body.date,
                                                        .amount = amount,
                                                        .reference = reference,
                                                        .staff = c.caller,
                                                        .at = c.time.now()});
  }));
  c.audit_summary = fmt::format("{} on {}", count(amount), to_text(body.date));
  return billing_details_json(c, account);
}

result<contract::BillingAccountDetails> undo_billing_payment(request_context const& c,
                                                             contract::Empty const&) {
  auto const account = TRY(billing_account_in_path(c));
  auto const number = parse_integer<std::uint32_t>(c.path(1)).value_or(0);
  TRY(agency::reverse_billing_payment(*c.agencies, account.id, number, c.caller));
  c.audit_summary = fmt::format("payment {}", number);
  return billing_details_json(c, account);
}

// Its pool has one thread.
result<contract::MonthlyInvoices> run_monthly_invoices(request_context const& c,
                                                       contract::MonthlyInvoiceRun const& body) {
  auto accounts = std::vector<offices::billing_account>{};
  if (body.account) {
    accounts.push_back(TRY(billing_account_numbered(c, *body.account, "account")));
  } else {
    accounts = agency::all_billing_accounts(*c.agencies);
  }
  catch_up_funds(c);
  auto out = contract::MonthlyInvoices{};
  auto refused = result<void>{};
  for (auto const& account : accounts) {
    auto const issued = issue_monthly_invoices(c, account);
    if (!issued) refused = std::unexpected{issued.error()};  // the others still get theirs
    if (!issued || issued->empty()) continue;
    auto details = TRY(billing_details_json(c, account));
    for (auto i = issued->size(); i > 0; --i) {
      out.invoices.push_back(std::move(details.invoices.at(i - 1)));
    }
  }
  TRY(refused);
  c.audit_summary = fmt::format("{} issued", out.invoices.size());
  return out;
}

result<http::response> get_monthly_invoice_file(request_context const& c,
                                                contract::GetMonthlyInvoiceFileQuery const& query) {
  auto const invoice = find_monthly_invoice(c, c.path());
  if (!invoice) return refuse(refusal_code::not_found, "number");
  return query.format == "xml"
             ? file_response(ubl_of(*invoice), "application/xml", invoice->number + ".xml")
             : file_response(pdf_of(std::vector{*invoice}), "application/pdf",
                             invoice->number + ".pdf");
}

}  // namespace

void add_billing_endpoints(endpoint_table& table) {
  table.add<op::listBillingAccounts>(list_billing_accounts);
  table.add<op::createBillingAccount>(add_billing_account);
  table.add<op::getBillingAccount>(get_billing_account);
  table.add<op::updateBillingAccount>(edit_billing_account);
  table.add<op::getBillingStatement>(get_billing_statement);
  table.add<op::recordBillingPayment>(add_billing_payment);
  table.add<op::reverseBillingPayment>(undo_billing_payment);
  table.add<op::issueMonthlyInvoices>(run_monthly_invoices);
  table.add<op::getMonthlyInvoiceFile>(get_monthly_invoice_file);
}

}  // namespace chepiao::api::resellers
