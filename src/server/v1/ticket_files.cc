#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "contract/booking_documents.h"
#include "contract/documents.h"
#include "platform/base/await_result.h"
#include "platform/base/order_reference.h"
#include "platform/render/aztec.h"
#include "platform/render/qr_code.h"
#include "platform/text/base64url.h"
#include "platform/text/scan.h"
#include "sales/offer/order_size.h"
#include "server/common/boarding_pass.h"
#include "server/endpoint/booking_access.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/endpoints.h"

// Barcodes and their public keys, printable tickets, passes and vouchers, and calendar files.

namespace chepiao::api::v1 {
namespace {

constexpr auto kTicketCodeSide = 240;

enum class ticket_code : std::uint8_t { aztec, qr };
enum class ticket_file : std::uint8_t { pdf, calendar };

result<http::response> barcode_image(ticket_code kind, std::string const& text) {
  if (text.empty()) return refuse(refusal_code::unknown_ticket);
  auto svg = private_json(200, kind == ticket_code::aztec ? svg_of(aztec_of(text), kTicketCodeSide)
                                                          : qr_svg(text, kTicketCodeSide));
  svg.content_type = "image/svg+xml";
  return svg;
}

// Only a ticket that can be used has a code.
template <ticket_code Kind>
async_result<http::response> get_ticket_code(request_context const& c,
                                             result<contract::TicketCodeQuery> const& input) {
  auto const id = TRY(order_id_in_path(c));
  auto const number = parse_integer<std::size_t>(c.path(1)).value_or(0);
  if (number < 1 || number > kOrderTicketsMax) return refuse(refusal_code::unknown_ticket);
  auto const form = barcode_form_named(TRY(input).format);
  auto const draw = [&c, index = number - 1,
                     form](order_view const& order) -> result<http::response> {
    if (!ticket_papers::is_usable(order, index)) return refuse(refusal_code::unknown_ticket);
    return barcode_image(Kind, ticket_documents(c).barcode(order, index, form));
  };
  return with_own_order(c, id, pool_name::readers, draw);
}

result<http::response> ticket_file_response(ticket_file kind,
                                            std::optional<std::string> content,
                                            std::string const& name) {
  if (!content) return refuse(refusal_code::unknown_ticket);
  if (kind == ticket_file::pdf) {
    return file_response(*std::move(content), "application/pdf", name + ".pdf");
  }
  return file_response(*std::move(content), "text/calendar; charset=utf-8", name + ".ics");
}

std::string order_file_name(order_id id) {
  return to_text(id).substr(0, 8);
}

async_result<http::response> get_order_tickets(request_context const& c,
                                               result<contract::TicketFileQuery> const& input) {
  auto const id = TRY(order_id_in_path(c));
  auto const query = TRY(input);
  return with_own_order(c, id, pool_name::printers, [&c, query](order_view const& order) {
    auto pdf = ticket_documents(c).tickets_pdf(std::span{&order, 1}, passenger_language(query.lang),
                                               barcode_form_named(query.format));
    return ticket_file_response(ticket_file::pdf, std::move(pdf), order_file_name(order.order));
  });
}

async_result<contract::PassBarcode> get_pass(request_context const& c) {
  auto const sign = [&c](order_view const& order) -> result<contract::PassBarcode> {
    auto barcode = ticket_documents(c).pass_barcode(order);
    if (barcode.empty()) return refuse(refusal_code::unknown_ticket);
    auto const open = TRY(await_result<std::vector<std::optional<pass_view>>>(
        [&](auto done) { c.sales.find_open_passes({order.order}, std::move(done)); }));
    return contract::PassBarcode{
        .pass_id = to_text(order.order),
        .barcode = std::move(barcode),
        .blocked = contract::only_if(open.at(0) && open.at(0)->is_blocked, true)};
  };
  return with_own_order(c, TRY(order_id_in_path(c)), pool_name::readers, sign);
}

template <ticket_code Kind>
async_result<http::response> get_pass_code(request_context const& c) {
  auto const draw = [&c](order_view const& order) {
    return barcode_image(Kind, ticket_documents(c).pass_barcode(order));
  };
  return with_own_order(c, TRY(order_id_in_path(c)), pool_name::readers, draw);
}

// `Card` is ticket_papers::pass or ticket_papers::voucher.
template <auto Card, typename Query>
async_result<http::response> get_card_pdf(request_context const& c, Query const& query) {
  auto const language = passenger_language(query.lang);
  auto const print = [&c, language](order_view const& order) {
    auto const papers = ticket_documents(c);
    auto pdf = papers.card_pdf(order, (papers.*Card)(order, language), language);
    return ticket_file_response(ticket_file::pdf, std::move(pdf),
                                to_text(reference_of(order.booking())));
  };
  return with_own_order(c, TRY(order_id_in_path(c)), pool_name::printers, print);
}

// The ids of its events depend on the orders before it.
async_result<http::response> get_order_calendar(request_context const& c,
                                                result<contract::TicketFileQuery> const& input) {
  auto const id = TRY(order_id_in_path(c));
  auto const language = passenger_language(TRY(input).lang);
  return c.run_on(pool_name::readers, [&c, id, language]() -> result<http::response> {
    auto const booking = TRY(load_booking(c, id, c.caller));
    auto const* const order = booking.find(id);
    if (order == nullptr || order->status != order_status::ticketed) {
      return refuse(refusal_code::unknown_ticket);
    }
    auto file = ticket_documents(c).calendar(booking.orders, language, c.time.now(), id);
    return ticket_file_response(ticket_file::calendar, std::move(file), order_file_name(id));
  });
}

// The tickets of the passenger who has the named one, to hand to that passenger.
std::optional<std::string> passenger_tickets_pdf(ticket_papers const& papers,
                                                 found_booking const& booking,
                                                 std::string_view ticket,
                                                 paper_language language,
                                                 barcode_form form) {
  auto const id = parse_ticket_id(ticket);
  auto const* const named = id ? booking.find(id->order) : nullptr;
  if (!id || named == nullptr || id->index >= named->tickets.size()) return std::nullopt;
  auto orders = booking.orders;
  for (auto& order : orders) {
    for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
      if (order.tickets[i].document != named->tickets[id->index].document) order.refunded.add(i);
    }
  }
  return papers.tickets_pdf(orders, language, form);
}

async_result<http::response> get_boarding_pass_code(request_context const& c) {
  return with_own_booking(c, pool_name::readers, [&c](found_booking const& booking) {
    return barcode_image(ticket_code::aztec, has_boarding_pass(c.catalog.limits, booking)
                                                 ? c.ticket_signer.seal_boarding_pass(booking.id())
                                                 : "");
  });
}

async_result<http::response> get_boarding_passes(request_context const& c,
                                                 contract::GetBoardingPassesPdfQuery const& query) {
  return with_own_booking(c, pool_name::printers, [&c, query](found_booking const& booking) {
    auto pdf =
        has_boarding_pass(c.catalog.limits, booking)
            ? boarding_passes_pdf(ticket_documents(c), booking, passenger_language(query.lang))
            : std::nullopt;
    return ticket_file_response(ticket_file::pdf, std::move(pdf),
                                to_text(reference_of(booking.id())));
  });
}

async_result<http::response> get_booking_tickets(request_context const& c,
                                                 contract::GetBookingTicketsPdfQuery const& query) {
  return with_own_booking(c, pool_name::printers, [&c, query](found_booking const& booking) {
    auto const papers = ticket_documents(c);
    auto const language = passenger_language(query.lang);
    auto const form = barcode_form_named(query.format);
    auto pdf = query.passenger
                   ? passenger_tickets_pdf(papers, booking, *query.passenger, language, form)
                   : papers.tickets_pdf(booking.orders, language, form);
    return ticket_file_response(ticket_file::pdf, std::move(pdf),
                                to_text(reference_of(booking.id())));
  });
}

result<http::response> get_booking_calendar(request_context const& c,
                                            contract::GetBookingCalendarQuery const& query) {
  auto const booking = TRY(booking_in_path(c, c.caller));
  auto file =
      ticket_documents(c).calendar(booking.orders, passenger_language(query.lang), c.time.now());
  return ticket_file_response(ticket_file::calendar, std::move(file),
                              to_text(reference_of(booking.id())));
}

result<contract::TicketKeys> get_ticket_keys(request_context const& c) {
  return contract::TicketKeys{.keys = {{.algorithm = "Ed25519",
                                        .format = "CP1",
                                        .public_key = to_base64url(c.ticket_signer.public_key())},
                                       {.algorithm = "ES256",
                                        .format = "U2",
                                        .public_key = to_base64url(c.rail_signer.public_key())}}};
}

}  // namespace

void add_ticket_file_endpoints(endpoint_table& table) {
  table.add<op::getTicketKeys>(get_ticket_keys);
  table.add<op::getTicketAztec>(get_ticket_code<ticket_code::aztec>);
  table.add<op::getTicketQr>(get_ticket_code<ticket_code::qr>);
  table.add<op::getTicketsPdf>(get_order_tickets);
  table.add<op::getPass>(get_pass);
  table.add<op::getPassAztec>(get_pass_code<ticket_code::aztec>);
  table.add<op::getPassQr>(get_pass_code<ticket_code::qr>);
  table.add<op::getPassPdf>(get_card_pdf<&ticket_papers::pass, contract::GetPassPdfQuery>);
  table.add<op::getVoucherPdf>(get_card_pdf<&ticket_papers::voucher, contract::GetVoucherPdfQuery>);
  table.add<op::getJourneyCalendar>(get_order_calendar);
  table.add<op::getBookingTicketsPdf>(get_booking_tickets);
  table.add<op::getBoardingPass>(get_boarding_pass_code);
  table.add<op::getBoardingPassesPdf>(get_boarding_passes);
  table.add<op::getBookingCalendar>(get_booking_calendar);
}

}  // namespace chepiao::api::v1
