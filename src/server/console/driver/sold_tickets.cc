#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "back_office/order_notes/staff_commands.h"
#include "contract/driver.h"
#include "platform/render/aztec.h"
#include "retail/documents/counter_pdf.h"
#include "server/console/counter/receipt.h"
#include "server/console/counter/staff_order.h"
#include "server/console/driver/driver_access.h"
#include "server/console/endpoints.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/order_access.h"

// The tickets of a driver's own sale, to show or to print for the buyer.

namespace chepiao::api::console {
namespace {

result<order_view> own_on_board_sale(request_context const& c) {
  auto const id = TRY(order_id_in_path(c));
  auto order = TRY(load_staff_order(c, id)).order;
  if (order.tickets.empty()) return refuse(refusal_code::unknown_order);
  TRY(followed_departure(c, to_text(order.tickets.front().departure)));
  if (!has_staff_command(c.records, id, c.caller)) return refuse(refusal_code::unknown_order);
  return order;
}

result<contract::OnBoardBarcodes> get_on_board_barcodes(request_context const& c) {
  constexpr auto kSide = 240;
  auto const order = TRY(own_on_board_sale(c));
  auto out = contract::OnBoardBarcodes{};
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    if (!ticket_papers::is_usable(order, i)) continue;
    auto const barcode = ticket_documents(c).barcode(order, i, barcode_form::compact);
    out.tickets.push_back(
        {.ticket_id = to_text(ticket_id{order.order, static_cast<std::uint8_t>(i)}),
         .svg = svg_of(aztec_of(barcode), kSide)});
  }
  return out;
}

result<http::response> print_on_board_tickets(
    request_context const& c, result<contract::PrintOnBoardTicketsQuery> const& input) {
  auto const order = TRY(own_on_board_sale(c));
  auto const query = TRY(input);
  auto const language = passenger_language(query.lang);
  auto const tickets = ticket_documents(c).printed(order, language, barcode_form::compact);
  if (tickets.tickets.empty()) return refuse(refusal_code::unknown_ticket);
  auto const receipt = TRY(receipt_of(c, std::span{&order, 1}, std::nullopt, language));
  auto const paper = query.paper == "a4" ? paper_size::a4 : paper_size::roll;
  return file_response(counter_pdf(tickets, receipt, language, paper), "application/pdf",
                       tickets.reference + ".pdf");
}

}  // namespace

void add_driver_ticket_endpoints(endpoint_table& table) {
  table.add<op::getOnBoardBarcodes>(get_on_board_barcodes);
  table.add<op::printOnBoardTickets>(print_on_board_tickets);
}

}  // namespace chepiao::api::console
