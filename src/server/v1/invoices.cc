#include <algorithm>
#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "agency/directory/sale_refusals.h"
#include "agency/service/billing_accounts.h"
#include "contract/booking_documents.h"
#include "contract/documents.h"
#include "contract/staff_invoices.h"
#include "identity/accounts/invoice_book.h"
#include "retail/documents/invoice_pdf.h"
#include "retail/documents/invoice_ubl.h"
#include "retail/documents/other_tenders.h"
#include "server/common/imported_booking.h"
#include "server/contract/money.h"
#include "server/endpoint/booking_access.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/endpoint/paging.h"
#include "server/v1/endpoints.h"
#include "server/v1/invoice_buyer.h"
#include "server/v1/invoice_issuer.h"
#include "server/v1/invoice_lines.h"

namespace chepiao::api::v1 {
namespace {

using invoices = std::vector<paper_invoice>;

invoice_issuer issuer_of(request_context const& c) {
  return {c.accounts.invoices(), c.version.invoicing, c.schedule, c.earlier_rates, c.time.now()};
}

bool is_invoiced_monthly(request_context const& c, order_view const& order) {
  return c.agencies != nullptr && !agency::billed_orders_of(*c.agencies, order).empty();
}

// show(the invoices of the order in the path), on a thread that may block.
template <typename Body>
async_result<Body> with_invoices(request_context const& c,
                                 std::function<result<Body>(invoices const&)> const& show,
                                 std::optional<invoice_request> const& buyer = {}) {
  auto const id = TRY(order_id_in_path(c));
  return with_own_order(c, id, pool_name::printers,
                        [&c, show, buyer](order_view const& order) -> result<Body> {
                          if (buyer && is_invoiced_monthly(c, order)) {
                            return refuse(refusal_code::invoiced_monthly);
                          }
                          if (is_of_imported_booking(c.accounts, order)) {
                            return refuse(refusal_code::unknown_ticket);
                          }
                          auto const all = TRY(issuer_of(c).settle(order, buyer));
                          if (all.empty()) return refuse(refusal_code::unknown_ticket);
                          return show(all);
                        });
}

contract::Invoice invoice_json(paper_invoice each) {
  take_other_tenders(each);
  return {
      .number = each.number,
      .kind = each.what == paper_invoice::kind::invoice ? "invoice" : "credit_note",
      .date = each.date,
      .corrects = contract::unless_empty(each.corrects),
      .buyer = each.buyer.name,
      .tax_number = each.buyer.tax_number,
      .address = contract::unless_empty(each.buyer.address),
      .country = each.buyer.country,
      .total = contract::money(each.gross(), each.money),
      .tax = contract::money(each.gross() - each.net(), each.money),
      .order_id = each.order,
      .month = contract::unless_empty(each.period ? to_text(each.period->first).substr(0, 7) : ""),
      .booking_reference = contract::unless_empty(each.reference)};
}

contract::Invoices invoices_json(invoices const& all) {
  return {contract::list_of(all, invoice_json)};
}

async_result<contract::Invoices> issue_invoice(request_context const& c,
                                               result<contract::InvoiceBuyer> const& input) {
  TRY(order_id_in_path(c));
  auto const body = TRY(input);
  auto const buyer = TRY(invoice_buyer_of(c, body));
  return with_invoices<contract::Invoices>(c, invoices_json, buyer);
}

async_result<contract::Invoices> list_invoices(request_context const& c) {
  return with_invoices<contract::Invoices>(c, invoices_json);
}

async_result<http::response> get_invoice_pdf(request_context const& c) {
  return with_invoices<http::response>(c, [](invoices const& all) {
    return file_response(pdf_of(all), "application/pdf", all.front().number + ".pdf");
  });
}

// Without a number, the last invoice.
async_result<http::response> get_invoice_xml(request_context const& c,
                                             contract::GetInvoiceDataQuery const& query) {
  return with_invoices<http::response>(c, [query](invoices const& all) -> result<http::response> {
    auto const found = std::find_if(all.rbegin(), all.rend(), [&](paper_invoice const& each) {
      return query.number ? each.number == *query.number
                          : each.what == paper_invoice::kind::invoice;
    });
    if (found == all.rend()) return refuse(refusal_code::not_found, "number");
    return file_response(ubl_of(*found), "application/xml", found->number + ".xml");
  });
}

async_result<contract::BookingInvoices> booking_invoices(
    request_context const& c,
    std::optional<account_id> owner,
    std::optional<invoice_request> const& buyer) {
  auto const list = [&c, buyer](found_booking const& booking) -> result<contract::BookingInvoices> {
    auto const is_monthly = is_invoiced_monthly(c, booking.orders.front());
    if (buyer && is_monthly) return refuse(refusal_code::invoiced_monthly);
    auto const is_imported = booking.orders.front().is_opening;
    if (buyer && is_imported) return refuse(refusal_code::unknown_ticket);
    auto const all = TRY(issuer_of(c).settle(booking.orders, buyer));
    if (buyer && all.empty()) return refuse(refusal_code::unknown_ticket);
    auto const has_lines = [&c](order_view const& each) {
      return !lines_of(each, c.schedule, language::en).empty();
    };
    return contract::BookingInvoices{.invoices = invoices_json(all).invoices,
                                     .can_request = !is_monthly && !is_imported &&
                                                    std::ranges::any_of(booking.orders, has_lines)};
  };
  return with_booking(c, owner, pool_name::printers, list);
}

async_result<contract::BookingInvoices> issue_booking_invoices(request_context const& c,
                                                               contract::InvoiceBuyer const& body) {
  return booking_invoices(c, c.caller, TRY(invoice_buyer_of(c, body)));
}

async_result<contract::BookingInvoices> list_booking_invoices(request_context const& c) {
  return booking_invoices(c, c.caller, std::nullopt);
}

async_result<http::response> booking_invoices_pdf(request_context const& c,
                                                  std::optional<account_id> owner,
                                                  auto const& query) {
  auto const print = [&c, query](found_booking const& booking) -> result<http::response> {
    auto all = TRY(issuer_of(c).settle(booking.orders, std::nullopt));
    if (all.empty()) return refuse(refusal_code::unknown_ticket);
    if (query.number) {
      std::erase_if(all, [&](paper_invoice const& each) { return each.number != *query.number; });
      if (all.empty()) return refuse(refusal_code::not_found, "number");
    }
    return file_response(pdf_of(all), "application/pdf", all.front().number + ".pdf");
  };
  return with_booking(c, owner, pool_name::printers, print);
}

async_result<http::response> get_booking_invoices_pdf(
    request_context const& c, contract::GetBookingInvoicesPdfQuery const& query) {
  return booking_invoices_pdf(c, c.caller, query);
}

async_result<contract::BookingInvoices> issue_any_invoices(request_context const& c,
                                                           contract::InvoiceBuyer const& body) {
  return booking_invoices(c, std::nullopt, TRY(invoice_buyer_of(c, body)));
}

async_result<contract::BookingInvoices> list_any_invoices(request_context const& c) {
  return booking_invoices(c, std::nullopt, std::nullopt);
}

async_result<http::response> print_any_invoices(request_context const& c,
                                                contract::PrintAnyInvoicesQuery const& query) {
  return booking_invoices_pdf(c, std::nullopt, query);
}

result<contract::IssuedInvoices> list_issued_invoices(
    request_context const& c, contract::ListIssuedInvoicesQuery const& query) {
  auto const before = TRY(number_parameter(query.cursor, "cursor", 1));
  auto page = paginate(
      c.accounts.invoices().latest(before.value_or(std::numeric_limits<std::int64_t>::max()),
                                   query.limit.as<std::size_t>() + 1),
      {query.limit},
      [](kept_invoice const& each) { return invoice_json(read_kept({each}).front()); },
      [](kept_invoice const& last) { return std::to_string(last.position); });
  return contract::IssuedInvoices{.invoices = std::move(page.items), .next_cursor = page.next};
}

}  // namespace

void add_invoice_endpoints(endpoint_table& table) {
  table.add<op::makeOutInvoice>(issue_invoice);
  table.add<op::getInvoices>(list_invoices);
  table.add<op::getInvoicePdf>(get_invoice_pdf);
  table.add<op::getInvoiceData>(get_invoice_xml);
  table.add<op::issueBookingInvoices>(issue_booking_invoices);
  table.add<op::listBookingInvoices>(list_booking_invoices);
  table.add<op::getBookingInvoicesPdf>(get_booking_invoices_pdf);
  table.add<op::issueAnyInvoices>(issue_any_invoices);
  table.add<op::listAnyInvoices>(list_any_invoices);
  table.add<op::printAnyInvoices>(print_any_invoices);
  table.add<op::listIssuedInvoices>(list_issued_invoices);
}

}  // namespace chepiao::api::v1
