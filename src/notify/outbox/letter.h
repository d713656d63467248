#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "notify/outbox/email_content.h"
#include "platform/base/instant.h"
#include "platform/base/language.h"
#include "platform/base/result.h"

// E-mail that the program writes.

namespace chepiao::outbound {

using chepiao::language;

// Each has a template, which names the facts it wants. Emails about a booking
// bring their own content; their templates serve those that an earlier release has queued.
enum class letter_kind : std::uint8_t {
  confirm_email,     // link, code, minutes
  recover_password,  // link, code, minutes
  password_changed,  // time, peer
  new_sign_in,       // time, peer, device
  order_ticketed,    // order, journey, total
  order_refunded,    // order, amount, fee
  order_moved,       // order, journey: the operator moved it to another train
  seats_found,       // order, journey: of the waitlist
  train_cancelled,   // journey, amount
  money_returned,    // amount: it came too late for its order
  waitlist_ended,    // order, amount: nothing was found
  seats_held,        // order, journey, until: by a watch job, to be paid
  seats_seen,        // journey: by a watch job that orders nothing
  waitlist_joined,   // order, journey, until: by a watch job, the deposit to be paid
  watch_stopped,     // journey, why: a watch job that cannot succeed
  // These have order and journey, and may have platform and free_order: the order's number again,
  // if it can be refunded or changed without a fee.
  schedule_changed,   // and may have departs, arrives, was, was_arriving, seats
  train_delayed,      // departs, arrives, delay
  platform_changed,   // arrival_platform
  connection_missed,  // offer; late_train with its departs, arrives and delay
  report,             // report, period, schedule; has an attachment
  agency_notice,      // title, details, link; may have more: how many similar ones it stands for
  order_link,         // journey: a guest's lost link, sent again
  not_running,        // like the changes above: a realtime feed has cancelled the train or a stop
  running_again,      // departs, arrives
  staff_invitation,   // inviter, operator, role, link, days
  departure_message,  // what staff wrote to the passengers of a departure
  // To a replaced address. These may have address, the masked new one, and by_staff, a sentence.
  email_changed,          // username
  booking_email_changed,  // bookings: a guest's references
  refund_failed,          // order, amount: it came back from the buyer's bank
  compensation_due,       // a late journey can be claimed
  watch_disrupted,        // journey, why: a watch job has no usable train for now
  monthly_invoice,        // to a billing account, with its PDF and XML
  sms_code,               // code, minutes; only ever to a phone
  departure_reminder,     // a journey begins soon
};
constexpr auto kLastLetterKind = letter_kind::departure_reminder;

// Whether it tells of a change to a train on which the tickets stay.
constexpr bool is_train_change(letter_kind kind) {
  return (kind >= letter_kind::schedule_changed && kind <= letter_kind::connection_missed) ||
         kind == letter_kind::not_running || kind == letter_kind::running_again;
}

// Whether the operator has changed or cancelled what was booked.
constexpr bool is_disruption(letter_kind kind) {
  return is_train_change(kind) || kind == letter_kind::order_moved ||
         kind == letter_kind::train_cancelled;
}

// What a message is about, as far as that limits the channels that can carry it.
enum class message_subject : std::uint8_t {
  booking,
  disruption,    // of a booking: too urgent for one channel, whose address may be mistyped
  watch_search,  // a watch job that has booked nothing
  work,          // alerts and notices for staff and agents, which are never texted
};

constexpr message_subject subject_of(letter_kind kind) {
  if (is_disruption(kind)) return message_subject::disruption;
  return kind == letter_kind::seats_seen || kind == letter_kind::watch_stopped ||
                 kind == letter_kind::watch_disrupted
             ? message_subject::watch_search
             : message_subject::booking;
}

// The optional fact that marks a message about test tickets.
inline constexpr auto kTestFact = "test";
// The optional fact with the name of the transport mode, which chooses the wording.
inline constexpr auto kModeFact = "mode";
// The optional fact with the signed link that opens a guest's order.
inline constexpr auto kOrderLinkFact = "order_link";
// The optional facts of an attached file: its bytes, its media type, and a name in plain ASCII.
inline constexpr auto kAttachmentFact = "attachment";
inline constexpr auto kAttachmentTypeFact = "attachment_type";
inline constexpr auto kAttachmentNameFact = "attachment_name";
// The same for a second file, which is XML.
inline constexpr auto kXmlAttachmentFact = "xml_attachment";
inline constexpr auto kXmlAttachmentNameFact = "xml_attachment_name";
constexpr auto kAttachmentBytesMax = std::uint32_t{4} << 20U;
constexpr auto kLetterFactBytesMax = std::size_t{8192};  // of any other fact
// The optional facts of files that are rendered when the email is sent: the booking whose calendar
// file is attached, and whether its tickets are too.
inline constexpr auto kFilesOfFact = "files_of";
inline constexpr auto kWithTicketsFact = "with_tickets";
// Two optional facts that are not sent. An address gets the messages of one topic in order, and one
// replaces the unsent ones of its topic that have the same news.
inline constexpr auto kTopicFact = "topic";
inline constexpr auto kNewsFact = "news";

struct letter {
  std::string to;  // an email address, with or without a name; or a phone number (sms.h)
  language in = language::zh;
  letter_kind kind{};
  std::map<std::string, std::string> facts = {};
  instant deadline = {};  // of what it asks them to do, if it is known; looked at when it is posted
  std::optional<email_content> content = {};  // instead of the template of its kind
};

// Any thread.
class letter_box {
 public:
  virtual ~letter_box() = default;
  // Whether there is a mail server now. One can be added or removed while the server runs.
  virtual bool sends_email() const { return true; }
  // Whether such a message goes to this phone number now.
  virtual bool sends_text(std::string_view /*number*/, message_subject) const { return false; }
  // Whether the mail server refused this address when it was last tried. Reads the disk.
  virtual bool has_bounced(std::string const& /*address*/) const { return false; }
  // The callback runs once the letter cannot get lost any more; it is sent later, and again until
  // somebody took it. Refusals: overloaded, storage_full, stopping.
  virtual void post(letter, std::move_only_function<void(result<void>)>) = 0;
};

}  // namespace chepiao::outbound
