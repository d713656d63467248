#include <future>
#include <utility>

#include "back_office/order_notes/refusals.h"
#include "retail/documents/ticket_pdf.h"
#include "retail/order_notices/confirmation_email.h"
#include "retail/order_notices/guest_link.h"
#include "server/common/caller.h"
#include "server/console/orders/order_console.h"

namespace chepiao::api::admin::order_console {
namespace {

// Only ever to the customer's own address: a ticket's barcode opens a gate for whoever has it.
result<void> send_confirmation(context const& with, stored_order const& order) {
  if (order.status != order_status::ticketed) {
    return refuse(refusal_code::no_valid_tickets);
  }
  if (with.mail == nullptr) {
    return refuse(refusal_code::email_not_configured);
  }
  auto const recipients = with.recipients(order.account, outbound::letter_kind::order_ticketed);
  if (recipients.empty()) {
    return refuse(refusal_code::no_email_address);
  }
  auto const& to = recipients.back();
  auto const language =
      to.speaks == outbound::language::zh ? paper_language::zh : paper_language::en;
  auto const printed = with.documents.printed(view_of(order), language, barcode_form::compact);
  if (printed.tickets.empty()) {
    return refuse(refusal_code::no_valid_tickets);
  }
  auto stored = std::promise<result<void>>{};
  auto done = stored.get_future();
  auto email = confirmation_email(order, to, pdf_of(printed, language));
  add_guest_link(with.text.people, order, email);
  with.mail->post(std::move(email), [stored = std::move(stored)](result<void> posted) mutable {
    stored.set_value(std::move(posted));
  });
  return done.get();
}

}  // namespace

outcome resend_confirmation(context& with, http::request const& request) {
  auto const staff = TRY(account_of(with.text.people, request));
  auto const order = TRY(with.order_in(request));
  auto const key = TRY(idempotency_key(request));
  TRY(with.resends.once({.order = order.order, .staff = staff, .at = with.time.now()}, key,
                        [&] { return send_confirmation(with, order); }));
  return no_content();
}

}  // namespace chepiao::api::admin::order_console
