#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "notify/outbox/letter.h"
#include "platform/base/ids.h"

namespace chepiao {

class identity;

enum class reach_channel : std::uint8_t { email, text, shop };
enum class unreachable_reason : std::uint8_t { no_email, no_mail_server, no_sms, bounced };

// Both are stable: they are in the API.
std::string_view name_of(reach_channel);
std::string_view name_of(unreachable_reason);

// How a guest, customer, agent or member of staff is reached now: by email, else by text, else only
// by what the shop or console shows them. Whoever sends a message, or says that one is sent, asks
// reach_of(). Push channels come on top of this.
struct reach {
  reach_channel by = reach_channel::shop;
  std::string address = {};  // the email address or phone number; empty in the shop
  outbound::language speaks{};
  // The address may be mistyped, so it gets nothing that holds money or opens the account. Never
  // true of a guest, who has no other way to a booking.
  bool is_unverified = false;
  // The mail server refuses the email address. If there is no number to text, email is tried
  // again.
  bool has_bounced = false;
  std::string also_texted = {};  // the number that gets a disruption beside the email address
  unreachable_reason why_not{};  // unless is_reached()

  bool gets_messages() const { return by != reach_channel::shop; }
  // Whether they are expected to arrive.
  bool is_reached() const {
    return by == reach_channel::text || (by == reach_channel::email && !has_bounced);
  }
};

// A null box sends nothing. Reads the database, and throws sql::error or corrupt_bytes.
reach reach_of(identity const&,
               outbound::letter_box const*,
               account_id,
               outbound::message_subject = outbound::message_subject::booking);

}  // namespace chepiao
