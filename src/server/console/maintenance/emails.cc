#include <cstddef>
#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <utility>

#include "contract/maintenance.h"
#include "notify/outbox/outbox.h"
#include "platform/text/scan.h"
#include "platform/text/utf8.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

using outbound::letter_kind;
using outbound::letter_state;

// SQLite's numbers end there.
constexpr auto kLastEmailId = std::uint64_t{std::numeric_limits<std::int64_t>::max()};

std::string_view email_kind_name(letter_kind kind) {
  switch (kind) {
    case letter_kind::confirm_email:
      return "confirm_email";
    case letter_kind::recover_password:
      return "recover_password";
    case letter_kind::password_changed:
      return "password_changed";
    case letter_kind::new_sign_in:
      return "new_sign_in";
    case letter_kind::order_ticketed:
      return "order_ticketed";
    case letter_kind::order_refunded:
      return "order_refunded";
    case letter_kind::order_moved:
      return "order_moved";
    case letter_kind::seats_found:
      return "seats_found";
    case letter_kind::train_cancelled:
      return "train_cancelled";
    case letter_kind::money_returned:
      return "money_returned";
    case letter_kind::waitlist_ended:
      return "waitlist_ended";
    case letter_kind::seats_held:
      return "seats_held";
    case letter_kind::seats_seen:
      return "seats_seen";
    case letter_kind::waitlist_joined:
      return "waitlist_joined";
    case letter_kind::watch_stopped:
      return "watch_stopped";
    case letter_kind::watch_disrupted:
      return "watch_disrupted";
    case letter_kind::schedule_changed:
      return "schedule_changed";
    case letter_kind::train_delayed:
      return "train_delayed";
    case letter_kind::platform_changed:
      return "platform_changed";
    case letter_kind::connection_missed:
      return "connection_missed";
    case letter_kind::report:
      return "report";
    case letter_kind::staff_invitation:
      return "staff_invitation";
    case letter_kind::agency_notice:
      return "agency_notice";
    case letter_kind::departure_reminder:
      return "departure_reminder";
    case letter_kind::sms_code:
      return "sms_code";
    case letter_kind::monthly_invoice:
      return "monthly_invoice";
    case letter_kind::departure_message:
      return "departure_message";
    case letter_kind::email_changed:
      return "email_changed";
    case letter_kind::booking_email_changed:
      return "booking_email_changed";
    case letter_kind::compensation_due:
      return "compensation_due";
    case letter_kind::refund_failed:
      return "refund_failed";
    case letter_kind::order_link:
      return "order_link";
    case letter_kind::not_running:
      return "not_running";
    case letter_kind::running_again:
      return "running_again";
  }
  std::unreachable();
}

result<contract::LettersPage> list_emails(request_context const& c,
                                          contract::ListLettersQuery const& query) {
  auto out = contract::LettersPage{.sending = c.outbox != nullptr, .waiting = 0, .letters = {}};
  if (c.outbox == nullptr) return out;
  auto const is_waiting = query.status == "waiting";
  auto const ended = query.status == "sent" ? letter_state::sent : letter_state::failed;
  auto const limit = query.limit.as<std::size_t>();
  auto const found = c.outbox->list(is_waiting ? letter_state::waiting : ended,
                                    query.cursor.value_or(kLastEmailId).as<std::uint64_t>(), limit);
  for (auto const& each : found) {
    out.letters.push_back({.letter_id = std::to_string(each.id),
                           .kind = email_kind_name(each.kind),
                           .status = query.status,
                           .to = each.to,
                           .said = repaired_utf8(each.said),
                           .attempts = each.attempts,
                           .written_at = c.local(each.posted_at),
                           .next_attempt_at = contract::only_if(is_waiting, c.local(each.next_at)),
                           .ended_at = contract::only_if(!is_waiting, c.local(each.next_at)),
                           .can_retry = each.can_retry,
                           .booking_reference = contract::unless_empty(each.booking)});
  }
  out.waiting = c.outbox->figures().waiting;
  if (found.size() == limit) out.next_cursor = found.back().id;
  return out;
}

template <auto Change>
async_result<void> change_outgoing_email(request_context const& c) {
  auto const id = parse_integer<std::uint64_t>(c.path());
  if (c.outbox == nullptr || !id || *id > kLastEmailId)
    return refuse(refusal_code::unknown_message);
  return async_result<void>::from([&](auto done) { (c.outbox->*Change)(*id, std::move(done)); });
}

}  // namespace

void add_email_endpoints(endpoint_table& table) {
  table.add<op::listLetters>(list_emails);
  table.add<op::retryLetter>(change_outgoing_email<&outbound::outbox::retry>);
  table.add<op::dropLetter>(change_outgoing_email<&outbound::outbox::drop>);
}

}  // namespace chepiao::api::console
