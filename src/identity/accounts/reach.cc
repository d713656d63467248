#include "identity/accounts/reach.h"

#include <array>
#include <utility>

#include "identity/accounts/account_desk.h"
#include "identity/accounts/identity.h"
#include "notify/outbox/mail_address.h"
#include "platform/base/enum_table.h"

namespace chepiao {

std::string_view name_of(reach_channel by) {
  constexpr auto kNames = std::to_array<std::string_view>({"email", "text", "shop"});
  return enum_entry(kNames, by);
}

std::string_view name_of(unreachable_reason why) {
  constexpr auto kNames = std::to_array<std::string_view>({"no_email", "no_mail_server", "no_sms"});
  return enum_entry(kNames, why);
}

reach reach_of(identity const& people,
               outbound::letter_box const* box,
               account_id account,
               outbound::message_subject about) {
  auto profile = people.accounts().profile_of(account);
  if (!profile) return {};
  auto const has_email = outbound::mail_address_in(profile->email).has_value();
  auto const has_phone = !profile->phone.empty();
  if (has_email && box != nullptr && box->sends_email()) {
    return {.by = reach_channel::email,
            .address = std::move(profile->email),
            .speaks = profile->speaks,
            .is_unverified = !profile->is_email_confirmed};
  }
  if (has_phone && box != nullptr && box->sends_text(profile->phone, about)) {
    return {
        .by = reach_channel::text, .address = std::move(profile->phone), .speaks = profile->speaks};
  }
  return {.speaks = profile->speaks,
          .why_not = has_email   ? unreachable_reason::no_mail_server
                     : has_phone ? unreachable_reason::no_sms
                                 : unreachable_reason::no_email};
}

}  // namespace chepiao
