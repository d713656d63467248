#include "server/v1/document_routes.h"

#include "server/common/json_body.h"

namespace chepiao::api::v1 {

route_table document_routes(document_dependencies const& deps) {
  auto const invoice = [&](order_invoices::form form) {
    return order_invoices{form,      deps.schedule, deps.accounts, deps.sales, deps.print_history,
                          deps.time, deps.invoicing};
  };
  return {
      {"GET",
       "/api/v1/ticket-keys",
       {.access = kPublic},
       synchronous(get_ticket_keys{deps.ticket_signer, deps.rail_signer})},
      {"GET",
       "/api/v1/orders/{id}/tickets/{n}/aztec.svg",
       {.access = needs("getTicketAztec"), .priority = urgency::order_read},
       get_ticket_code{get_ticket_code::form::aztec, deps.accounts, deps.sales, deps.history,
                       deps.documents}},
      {"GET",
       "/api/v1/orders/{id}/tickets/{n}/qr.svg",
       {.access = needs("getTicketQr"), .priority = urgency::order_read},
       get_ticket_code{get_ticket_code::form::qr, deps.accounts, deps.sales, deps.history,
                       deps.documents}},
      {"GET",
       "/api/v1/orders/{id}/tickets.pdf",
       {.access = needs("getTicketsPdf"), .priority = urgency::order_read},
       get_order_file{get_order_file::form::pdf, deps.accounts, deps.sales, deps.print_history,
                      deps.documents, deps.time}},
      {"GET",
       "/api/v1/orders/{id}/journey.ics",
       {.access = needs("getJourneyCalendar"), .priority = urgency::order_read},
       get_order_file{get_order_file::form::calendar, deps.accounts, deps.sales, deps.history,
                      deps.documents, deps.time}},
      {"PUT",
       "/api/v1/orders/{id}/invoice",
       {.access = needs("makeOutInvoice"), .priority = urgency::order_read},
       invoice(order_invoices::form::made_out),
       kBodyBytesMax},
      {"GET",
       "/api/v1/orders/{id}/invoice",
       {.access = needs("getInvoices"), .priority = urgency::order_read},
       invoice(order_invoices::form::list)},
      {"GET",
       "/api/v1/orders/{id}/invoice.pdf",
       {.access = needs("getInvoicePdf"), .priority = urgency::order_read},
       invoice(order_invoices::form::pdf)},
      {"GET",
       "/api/v1/orders/{id}/invoice.xml",
       {.access = needs("getInvoiceData"), .priority = urgency::order_read},
       invoice(order_invoices::form::data)},
  };
}

}  // namespace chepiao::api::v1
