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

reach notify_module::reach_of(account_id account, outbound::message_subject about) {
  return chepiao::reach_of(accounts_, &post.box(), account, about);
}

bool notify_module::has_contact(account_id account) {
  auto const person = reach_of(account, outbound::message_subject::booking);
  return person.gets_messages() || person.why_not != unreachable_reason::no_email;
}

std::optional<recipient> notify_module::mail_recipient(account_id account,
                                                       outbound::letter_kind kind) {
  auto const person = reach_of(account, outbound::subject_of(kind));
  return person.gets_messages() ? std::optional{recipient_of(person)} : std::nullopt;
}

std::vector<recipient> notify_module::recipients(account_id account, outbound::letter_kind kind) {
  auto out = post.channels().recipients(account, kind);
  auto const person = reach_of(account, outbound::subject_of(kind));
  if (person.gets_messages()) out.push_back(recipient_of(person));
  if (!person.also_texted.empty()) {
    out.push_back({.address = person.also_texted, .speaks = person.speaks, .is_unverified = true});
  }
  return out;
}

}  // namespace chepiao::app
