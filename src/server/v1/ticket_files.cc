#include <cstddef>
#include <string>
#include <utility>

#include "contract/documents.h"
#include "platform/render/aztec.h"
#include "platform/render/qr_code.h"
#include "platform/text/base64url.h"
#include "platform/text/scan.h"
#include "retail/documents/calendar_file.h"
#include "retail/documents/ticket_pdf.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/endpoints.h"

// Barcodes and their public keys, printable tickets and calendar files.

namespace chepiao::api::v1 {
namespace {

constexpr auto kTicketCodeSide = 240;
constexpr auto kTicketNumberMax = std::size_t{64};

enum class ticket_code : std::uint8_t { aztec, qr };
enum class ticket_file : std::uint8_t { pdf, calendar };

// Only a ticket that can be used has a code.
template <ticket_code Kind>
async_result<http::response> get_ticket_code(request_context const& c,
                                             result<contract::TicketCodeQuery> const& input) {
  auto const id = TRY(order_id_in_path(c));
  auto const number = parse_integer<std::size_t>(c.path(1)).value_or(0);
  if (number < 1 || number > kTicketNumberMax) return refuse(refusal_code::unknown_ticket);
  auto const form = barcode_form_named(TRY(input).format);
  auto const draw = [&c, index = number - 1,
                     form](order_view const& order) -> result<http::response> {
    if (!ticket_papers::is_usable(order, index)) return refuse(refusal_code::unknown_ticket);
    auto const text = ticket_documents(c).barcode(order, index, form);
    if (text.empty()) return refuse(refusal_code::unknown_ticket);
    auto svg =
        private_json(200, Kind == ticket_code::aztec ? svg_of(aztec_of(text), kTicketCodeSide)
                                                     : qr_svg(text, kTicketCodeSide));
    svg.content_type = "image/svg+xml";
    return svg;
  };
  return with_own_order(c, id, pool_name::readers, draw);
}

// An order without a ticket that can be used has nothing to print.
template <ticket_file Kind>
async_result<http::response> get_ticket_file(request_context const& c,
                                             result<contract::TicketFileQuery> const& input) {
  auto const id = TRY(order_id_in_path(c));
  auto const query = TRY(input);
  auto const print = [&c, query](order_view const& order) -> result<http::response> {
    auto const language = language_from_code<paper_language>(query.lang);
    auto const printed =
        ticket_documents(c).printed(order, language, barcode_form_named(query.format));
    if (printed.tickets.empty()) return refuse(refusal_code::unknown_ticket);
    auto const name = printed.number.substr(0, 8);
    if (Kind == ticket_file::pdf) {
      return file_response(pdf_of(printed, language), "application/pdf", name + ".pdf");
    }
    return file_response(calendar_of(printed, c.time.now(), language),
                         "text/calendar; charset=utf-8", name + ".ics");
  };
  return with_own_order(c, id, Kind == ticket_file::pdf ? pool_name::printers : pool_name::readers,
                        print);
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
  table.add<op::getTicketsPdf>(get_ticket_file<ticket_file::pdf>);
  table.add<op::getJourneyCalendar>(get_ticket_file<ticket_file::calendar>);
}

}  // namespace chepiao::api::v1
