#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "contract/booking_documents.h"
#include "contract/documents.h"
#include "identity/accounts/form.h"
#include "identity/accounts/invoice_book.h"
#include "identity/accounts/personal_text.h"
#include "platform/base/await_result.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/typed_text.h"
#include "retail/documents/invoice_pdf.h"
#include "retail/documents/invoice_rules.h"
#include "retail/documents/invoice_ubl.h"
#include "server/contract/money.h"
#include "server/endpoint/booking_access.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/endpoints.h"
#include "server/v1/invoice_maker.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kTaxNumberMax = std::size_t{32};

// Hyphens and dots stay: they are part of the official form of some tax numbers.
std::string normal_buyer_code(std::string_view typed) {
  auto code = upper_case(visible_text(half_width(typed)));
  std::erase(code, ' ');
  return code;
}

bool is_tax_number(std::string_view code) {
  return !code.empty() && code.size() <= kTaxNumberMax &&
         std::ranges::all_of(code, [](char c) { return is_alnum(c) || c == '-' || c == '.'; });
}

result<invoice_request> invoice_buyer_of(contract::InvoiceBuyer const& body) {
  auto out = invoice_party{};
  auto const name = TRY(personal_text(body.name, "name"));
  out.name = TRY(normal_line(name, "name"));
  if (body.tax_number) {
    out.tax_number = normal_buyer_code(TRY(personal_text(body.tax_number, "tax_number")));
    if (!is_tax_number(out.tax_number)) {
      return refuse_field(field_reason::tax_number_shape, "tax_number");
    }
  }
  if (body.address) {
    auto const address = TRY(personal_text(body.address, "address"));
    out.address = TRY(normal_line(address, "address"));
  }
  if (body.country) {
    out.country = normal_buyer_code(TRY(personal_text(body.country, "country")));
    if (out.country.size() != 2 || !std::ranges::all_of(out.country, is_upper) ||
        !en16931_country(out.country)) {
      return refuse_field(field_reason::country_unknown, "country");
    }
  }
  return invoice_request{std::move(out), passenger_language(body.language)};
}

using invoices = std::vector<paper_invoice>;

invoices read_kept(std::vector<kept_invoice> const& kept) {
  auto out = invoices{};
  for (auto const& each : kept) {
    out.push_back(invoice_in(std::as_bytes(std::span{each.content})));
    out.back().number = each.number;
  }
  return out;
}

std::string content_of(paper_invoice const& i) {
  auto out = std::string{};
  for (auto const b : to_bytes(i)) {
    out += static_cast<char>(b);
  }
  return out;
}

// All of the order, after what is missing was written. Without a buyer only what there is already
// is put right. Refusals: those of identity's writes.
result<invoices> settled_invoices(request_context const& c,
                                  order_view const& order,
                                  std::optional<invoice_request> const& buyer) {
  auto const date = to_text(c.schedule.today(c.time.now()));
  auto kept = c.accounts.invoices().of(order.order);
  auto const missing =
      invoice_maker{c.version.invoicing, c.schedule, read_kept(kept), date}.next(order, buyer);
  if (!missing.empty()) {
    auto entry = invoice_book::entry{.order = order.order,
                                     .account = order.account,
                                     .year = std::stoi(date),
                                     .known = kept.size(),
                                     .contents = {},
                                     .ordered_at = order.created_at};
    std::ranges::transform(missing, std::back_inserter(entry.contents), content_of);
    kept = TRY(await_result<std::vector<kept_invoice>>(
        [&](auto done) { c.accounts.invoices().keep(std::move(entry), std::move(done)); }));
  }
  return read_kept(kept);
}

// show(the invoices of the order in the path), on a thread that may block.
template <typename Body>
async_result<Body> with_invoices(request_context const& c,
                                 std::function<result<Body>(invoices const&)> const& show,
                                 std::optional<invoice_request> const& buyer = {}) {
  auto const id = TRY(order_id_in_path(c));
  return with_own_order(c, id, pool_name::printers,
                        [&c, show, buyer](order_view const& order) -> result<Body> {
                          auto const all = TRY(settled_invoices(c, order, buyer));
                          if (all.empty()) return refuse(refusal_code::unknown_ticket);
                          return show(all);
                        });
}

contract::Invoices invoices_json(invoices const& all) {
  return {contract::list_of(all, [](paper_invoice const& each) {
    return contract::Invoice{
        .number = each.number,
        .kind = each.what == paper_invoice::kind::invoice ? "invoice" : "credit_note",
        .date = each.date,
        .corrects = contract::unless_empty(each.corrects),
        .buyer = each.buyer.name,
        .tax_number = each.buyer.tax_number,
        .address = contract::unless_empty(each.buyer.address),
        .total = contract::money(each.gross(), each.money),
        .tax = contract::money(each.gross() - each.net(), each.money),
        .order_id = each.order};
  })};
}

async_result<contract::Invoices> issue_invoice(request_context const& c,
                                               result<contract::InvoiceBuyer> const& input) {
  TRY(order_id_in_path(c));
  auto const body = TRY(input);
  auto const buyer = TRY(invoice_buyer_of(body));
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

// Those of all its orders, by number. A change gives the old order a credit note, so its new order
// is invoiced to the same buyer without a request.
result<invoices> settled_invoices(request_context const& c,
                                  found_booking const& booking,
                                  std::optional<invoice_request> const& buyer) {
  auto out = invoices{};
  for (auto const& order : booking.orders) {
    auto own = TRY(settled_invoices(c, order, buyer));
    if (own.empty() && !buyer && !out.empty()) {
      own = TRY(settled_invoices(c, order, invoice_request{out.back().buyer, out.back().in}));
    }
    std::ranges::move(own, std::back_inserter(out));
  }
  std::ranges::sort(out, {}, &paper_invoice::number);
  return out;
}

async_result<contract::BookingInvoices> booking_invoices(
    request_context const& c, std::optional<invoice_request> const& buyer) {
  auto const list = [&c, buyer](found_booking const& booking) -> result<contract::BookingInvoices> {
    auto const all = TRY(settled_invoices(c, booking, buyer));
    if (buyer && all.empty()) return refuse(refusal_code::unknown_ticket);
    auto const has_lines = [&c](order_view const& each) {
      return !lines_of(each, c.schedule, language::en).empty();
    };
    return contract::BookingInvoices{.invoices = invoices_json(all).invoices,
                                     .can_request = std::ranges::any_of(booking.orders, has_lines)};
  };
  return with_own_booking(c, pool_name::printers, list);
}

async_result<contract::BookingInvoices> issue_booking_invoices(request_context const& c,
                                                               contract::InvoiceBuyer const& body) {
  return booking_invoices(c, TRY(invoice_buyer_of(body)));
}

async_result<contract::BookingInvoices> list_booking_invoices(request_context const& c) {
  return booking_invoices(c, std::nullopt);
}

async_result<http::response> get_booking_invoices_pdf(
    request_context const& c, contract::GetBookingInvoicesPdfQuery const& query) {
  auto const print = [&c, query](found_booking const& booking) -> result<http::response> {
    auto all = TRY(settled_invoices(c, booking, std::nullopt));
    if (all.empty()) return refuse(refusal_code::unknown_ticket);
    if (query.number) {
      std::erase_if(all, [&](paper_invoice const& each) { return each.number != *query.number; });
      if (all.empty()) return refuse(refusal_code::not_found, "number");
    }
    return file_response(pdf_of(all), "application/pdf", all.front().number + ".pdf");
  };
  return with_own_booking(c, pool_name::printers, print);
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
}

}  // namespace chepiao::api::v1
