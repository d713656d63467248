#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "catalog/fare/rulebook.h"
#include "catalog/fare/tariff.h"
#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "retail/documents/paper_ticket.h"
#include "retail/documents/rail_seal.h"
#include "retail/documents/ticket_claims.h"
#include "retail/documents/ticket_seal.h"
#include "sales/command/reply.h"

namespace chepiao {
struct earlier_tax;
}

namespace chepiao::api {

// What a barcode is written in: ours, a short text, or that of European railways.
enum class barcode_form : std::uint8_t { compact, rail };
// CP1 or U2, as GET /ticket-keys names them.
constexpr barcode_form barcode_form_named(std::string_view name) {
  return name == "U2" ? barcode_form::rail : barcode_form::compact;
}

// What of an order is printed and sealed.
struct ticket_papers {
  timetable const& schedule;
  tariff const& prices;
  rulebook const& rules;
  identity const& people;
  ticket_seal const& seal;
  rail_seal const& rail;
  std::string const& operator_name;
  earlier_tax const& earlier_rates;

  // Can somebody travel with it? Requires a ticket of the order.
  static bool is_usable(order_view const&, std::size_t ticket);
  // What its barcode says: a text, or bytes, with the present schedule. The rail form is empty if
  // the ticket's route is unknown.
  std::string barcode(order_view const&, std::size_t ticket, barcode_form) const;
  // All that can be used. Throws sql::error.
  paper_order printed(order_view const&, paper_language, barcode_form) const;

  // Empty unless the order is a pass that is paid for and not refunded.
  std::string pass_barcode(order_view const&) const;
  // Nothing unless it is such a pass. Throws sql::error.
  std::optional<paper_card> pass(order_view const&, paper_language) const;
  // Its gift card, or the credit of its refunds, with the secret code. Nothing without one.
  std::optional<paper_card> voucher(order_view const&, paper_language) const;
  // One of those two on a page; nothing for nothing. Throws std::runtime_error.
  std::optional<std::string> card_pdf(order_view const&,
                                      std::optional<paper_card> const&,
                                      paper_language) const;

  // The next three take the orders of one booking, oldest first and at least one. They block, and
  // throw sql::error and std::runtime_error.
  paper_order printed(std::span<order_view const>, paper_language, barcode_form) const;
  // Nothing without a ticket that can be used.
  std::optional<std::string> tickets_pdf(std::span<order_view const>,
                                         paper_language,
                                         barcode_form = barcode_form::compact) const;
  // An iCalendar file, with all events or those of one order. Nothing if it would have none.
  std::optional<std::string> calendar(std::span<order_view const>,
                                      paper_language,
                                      instant now,
                                      std::optional<order_id> only = std::nullopt) const;
  // Without its barcode. Requires a known route.
  paper_ticket texts_of(order_view const&, std::size_t ticket, paper_language) const;

 private:
  ticket_claims claims_of(order_view const&, std::size_t ticket) const;
};

}  // namespace chepiao::api
