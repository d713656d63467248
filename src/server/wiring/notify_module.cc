#include "server/wiring/notify_module.h"

#include "identity/accounts/account_desk.h"
#include "identity/accounts/guest_checkouts.h"
#include "identity/accounts/key_keeper.h"
#include "notify/outbox/letter_rows.h"

namespace chepiao::app {

notify_module::notify_module(module_environment const& env,
                             identity& accounts,
                             outbound::dialer& mail_client,
                             outbound::caller& push_client,
                             service_failures& failures)
    : post{env.config.arguments.mail,
           {.folder = env.config.folder,
            .operator_name = env.config.facts.operator_name,
            .key = outbound::outbox_store().key(accounts.keys().at_start()),
            .key_rotations = accounts.keys().rotations_at_start(),
            .way = mail_client,
            .strangers = push_client,
            .kept = accounts.notifications(),
            .site = env.config.site,
            .files = env.files,
            .time = env.time,
            .chance = env.random,
            .current_operator_name =
                [&catalog = env.catalog] { return catalog.current()->schedule().name; },
            .failures = &failures,
            .waits_for_assets = true}},
      accounts_{accounts},
      mail_{post.has_mail() || env.overrides.mail == nullptr ? &post.box() : env.overrides.mail} {
  auto* const account_mail =
      env.overrides.account_mail != nullptr ? env.overrides.account_mail : mail_;
  accounts.accounts().send_letters_by(*account_mail, env.config.site);
  accounts.checkouts().set_site(env.config.site);
}

std::optional<recipient> notify_module::mail_recipient(account_id account,
                                                       outbound::letter_kind kind) {
  for (auto& each : recipients(account, kind)) {
    if (outbound::mail_address_in(each.address) || outbound::is_phone_number(each.address)) {
      return std::move(each);
    }
  }
  return std::nullopt;
}

std::vector<recipient> notify_module::recipients(account_id account, outbound::letter_kind kind) {
  auto out = post.channels().recipients(account, kind);
  auto const& box = post.box();
  if (!box.sends_email() && !box.sms_provider()) return out;
  auto const profile = accounts_.accounts().profile_of(account);
  if (!profile || !profile->has_usable_address()) return out;
  auto const& address = profile->address();
  // Watch jobs cost nothing to start, so only what they book is worth a text message.
  auto const is_about_search = kind == outbound::letter_kind::seats_seen ||
                               kind == outbound::letter_kind::watch_stopped ||
                               kind == outbound::letter_kind::watch_disrupted;
  if (outbound::is_phone_number(address) ? !is_about_search && box.reaches(address)
                                         : box.sends_email()) {
    out.push_back({.address = address, .speaks = profile->speaks});
  }
  return out;
}

}  // namespace chepiao::app
