#include "server/common/guest_caller.h"

#include <algorithm>
#include <array>

namespace chepiao::api {
namespace {

constexpr auto kGuestOrderOperations = std::to_array<std::string_view>(
    {"getOrder", "payOrder", "getPayment", "cancelOrder", "quoteRefund", "refundTickets",
     "quoteChange", "changeTickets", "getTicketQr", "getTicketAztec", "getTicketsPdf",
     "getJourneyCalendar", "makeOutInvoice", "getInvoices", "getInvoicePdf", "getInvoiceData"});

}  // namespace

bool is_ordering_operation(std::string_view permission) {
  return permission == "createOrder" || permission == "quoteOrder";
}

bool is_guest_operation(std::string_view permission) {
  return is_ordering_operation(permission) ||
         std::ranges::find(kGuestOrderOperations, permission) != kGuestOrderOperations.end();
}

}  // namespace chepiao::api
