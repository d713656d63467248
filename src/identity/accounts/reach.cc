#include "identity/accounts/reach.h"

#include <array>
#include <utility>

#include "identity/accounts/account_desk.h"
#include "identity/accounts/identity.h"
#include "identity/accounts/personal_data.h"
#include "notify/outbox/mail_address.h"
#include "platform/base/enum_table.h"

namespace chepiao {

std::string_view name_of(reach_channel by) {
  constexpr auto kNames = std::to_array<std::string_view>({"email", "text", "shop"});
  return enum_entry(kNames, by);
}

std::string_view name_of(unreachable_reason why) {
  constexpr auto kNames =
      std::to_array<std::string_view>({"no_email", "no_mail_server", "no_sms", "bounced"});
  return enum_entry(kNames, why);
}

reach reach_of(identity const& people,
               outbound::letter_box const* box,
               account_id account,
               outbound::message_subject about) {
  auto profile = people.accounts().profile_of(account);
  if (!profile) return {};
  auto const email = outbound::mail_address_in(profile->email);
  auto const can_email = email && box != nullptr && box->sends_email();
  auto const has_bounced = can_email && box->has_bounced(email->address);
  auto const needs_text = !can_email || has_bounced;
  auto const is_urgent = about == outbound::message_subject::disruption;
  // A number that was only typed into a profile is as good as a guest's.
  auto const is_typed = profile->phone.empty() &&
                        (is_urgent || (needs_text && about == outbound::message_subject::booking));
  if (is_typed) profile->phone = people.personal().phone_of(account).value_or("");
  auto const has_phone = !profile->phone.empty();
  auto const is_texted = (needs_text || is_urgent) && has_phone && box != nullptr &&
                         box->sends_text(profile->phone, about);
  if (needs_text && is_texted) {
    return {.by = reach_channel::text,
            .address = std::move(profile->phone),
            .speaks = profile->speaks,
            .is_unverified = is_typed,
            .has_bounced = has_bounced};
  }
  if (can_email) {
    return {.by = reach_channel::email,
            .address = std::move(profile->email),
            .speaks = profile->speaks,
            .is_unverified = !profile->is_email_confirmed,
            .has_bounced = has_bounced,
            .also_texted = is_texted ? std::move(profile->phone) : "",
            .why_not = unreachable_reason::bounced};
  }
  return {.speaks = profile->speaks,
          .why_not = email       ? unreachable_reason::no_mail_server
                     : has_phone ? unreachable_reason::no_sms
                                 : unreachable_reason::no_email};
}

}  // namespace chepiao
