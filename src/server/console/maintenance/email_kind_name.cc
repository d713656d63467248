#include "server/console/maintenance/email_kind_name.h"

#include <utility>

namespace chepiao::api::console {

std::string_view email_kind_name(outbound::letter_kind kind) {
  using outbound::letter_kind;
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

}  // namespace chepiao::api::console
