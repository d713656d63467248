#include "agency/directory/config_desk.h"

#include <algorithm>
#include <utility>

#include "agency/directory/administration_rows.h"
#include "agency/directory/key_callback_rows.h"
#include "agency/directory/limits.h"
#include "agency/directory/next_number.h"
#include "agency/directory/office_desk.h"
#include "agency/directory/terminal_rows.h"
#include "agency/directory/text_rule.h"
#include "identity/accounts/refusals.h"

namespace chepiao::offices {
namespace {

constexpr auto kPrefixLetters = std::size_t{8};

result<void> check(api_config_details const& asked) {
  TRY(check_text(asked.name, 1, kNameMax, "name"));
  if (asked.tier > signing::tier::raw) return refuse(refusal_code::invalid_field, "tier");
  if (asked.style > signing::sign_style::top) return refuse(refusal_code::invalid_field, "style");
  auto const is_md5 = asked.tier == signing::tier::md5;
  if (!is_md5 && asked.style != signing::sign_style::kv_key) {
    return refuse(refusal_code::invalid_field, "style");
  }
  return is_md5 || !asked.may_omit_time ? result<void>{}
                                        : refuse(refusal_code::invalid_field, "may_omit_time");
}

bool may_see(records const& now, account_id user, editor const& by) {
  auto const where = now.where_is(user);
  return where && (by.who == user || by.over.covers(*where));
}

result<api_config> their_config(records const& now, std::uint64_t number, editor const& by) {
  auto const* const known = now.configs->find(number);
  return known != nullptr && may_see(now, known->user, by) ? result<api_config>{*known}
                                                           : refuse(refusal_code::not_found);
}

std::string config_subject(std::uint64_t number) {
  return "api config " + std::to_string(number);
}

change new_secret_of(std::uint64_t number, std::string field) {
  return {.subject = config_subject(number),
          .fields = {{.name = std::move(field), .before = {}, .after = std::string{kHidden}}}};
}

void keep(sql::connection& db, cipher const& keys, records& next, api_config made) {
  store(db, made);
  store_key_text(db, keys, made);
  store_default_callback(db, keys, made);
  edit(next.configs, [&](config_book& book) { book.put(std::move(made)); });
}

// MD5 only where the operator lets it in.
signing::tier weakest_of(api_config_details const& details, setting_book const& settings) {
  auto const is_refused =
      details.tier == signing::tier::md5 && !settings.is_on(setting::md5_allowed);
  return is_refused ? signing::tier::hmac : details.tier;
}

}  // namespace

bool may_know_secrets(records const& now, account_id user, editor const& by) {
  auto const granted = now.offices->grants.find(user);
  return by.who == user || granted == now.offices->grants.end() ||
         std::ranges::all_of(granted->second, [&](auto const& each) {
           return controls_grant(now, user, each.first, by);
         });
}

result<config_desk::added> config_desk::add(account_id user,
                                            api_config_details asked,
                                            editor const& by) {
  TRY(check(asked));
  return file_.write([&](sql::connection& db, records& next) -> result<added> {
    if (!may_see(next, user, by)) return refuse(refusal_code::unknown_account, "user");
    if (!may_know_secrets(next, user, by)) return refuse(refusal_code::not_allowed, "user");
    if (next.configs->of(user).size() >= kConfigsPerUserMax) {
      return refuse(refusal_code::invalid_field, "user");
    }
    auto const number = next_number(db, "api config");
    auto const now = file_.time().now();
    auto const& seals = file_.seals();
    auto out = added{.number = number,
                     .api_key = new_api_key(file_.random()),
                     .secret = new_secret("sk_", file_.random()),
                     .callback_secret = new_callback_secret(file_.random()),
                     .what = difference(config_subject(number), {}, described(asked))};
    keep(db, file_.seals(), next,
         {.number = number,
          .user = user,
          .details = std::move(asked),
          .key_hash = hash_of_key(out.api_key),
          .key_prefix = out.api_key.substr(0, kPrefixLetters),
          .signing = replaced({}, out.secret, seals, signing_secret_of(number), now, now),
          .callbacks =
              replaced({}, out.callback_secret, seals, callback_secret_of(number), now, now),
          .created_at = now,
          .api_key = out.api_key});
    return out;
  });
}

result<change> config_desk::update(std::uint64_t number,
                                   api_config_details asked,
                                   editor const& by) {
  TRY(check(asked));
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    auto made = TRY(their_config(next, number, by));
    // The default callback receives the results of the owner's tasks in every office.
    auto const is_redirected =
        !asked.callback_url.empty() && asked.callback_url != made.details.callback_url;
    if (is_redirected && !may_know_secrets(next, made.user, by)) {
      return refuse(refusal_code::not_allowed, "callback_url");
    }
    auto out = difference(config_subject(number), described(made.details), described(asked));
    made.details = std::move(asked);
    keep(db, file_.seals(), next, std::move(made));
    return out;
  });
}

result<void> config_desk::learn_key(std::string const& api_key) {
  return file_.write([&](sql::connection& db, records& next) -> result<void> {
    auto const* const known = next.configs->find_key(api_key);
    if (known != nullptr && known->api_key.empty()) {
      auto made = *known;
      made.api_key = api_key;
      keep(db, file_.seals(), next, std::move(made));
    }
    return {};
  });
}

result<change> config_desk::drop(std::uint64_t number, editor const& by) {
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    auto const old = TRY(their_config(next, number, by));
    erase_config(db, number);
    edit(next.configs, [&](config_book& book) { book.drop(number); });
    return difference(config_subject(number), described(old.details), {});
  });
}

result<config_desk::shown> config_desk::renew_secret(std::uint64_t number,
                                                     old_secret before,
                                                     editor const& by) {
  return file_.write([&](sql::connection& db, records& next) -> result<shown> {
    auto made = TRY(their_config(next, number, by));
    if (!may_know_secrets(next, made.user, by)) return refuse(refusal_code::not_allowed, "user");
    auto out =
        shown{.text = new_secret("sk_", file_.random()), .what = new_secret_of(number, "secret")};
    auto const now = file_.time().now();
    made.signing = replaced(std::move(made.signing), out.text, file_.seals(),
                            signing_secret_of(number), now, end_of(before, now, *next.settings));
    keep(db, file_.seals(), next, std::move(made));
    return out;
  });
}

result<config_desk::shown> config_desk::renew_callback_secret(std::uint64_t number,
                                                              old_secret before,
                                                              editor const& by) {
  return file_.write([&](sql::connection& db, records& next) -> result<shown> {
    auto made = TRY(their_config(next, number, by));
    auto out = shown{.text = new_callback_secret(file_.random()),
                     .what = new_secret_of(number, "callback_secret")};
    auto const now = file_.time().now();
    made.callbacks = replaced(std::move(made.callbacks), out.text, file_.seals(),
                              callback_secret_of(number), now, end_of(before, now, *next.settings));
    keep(db, file_.seals(), next, std::move(made));
    return out;
  });
}

std::optional<config_desk::caller> config_desk::find(std::string_view api_key) const {
  auto const now = file_.now();
  auto const* const known = now->configs->find_key(api_key);
  if (known == nullptr) {
    return std::nullopt;
  }
  auto const* const user = now->members->find(known->user);
  auto secrets =
      opened(known->signing, file_.seals(), signing_secret_of(known->number), file_.time().now());
  secrets.resize(2);
  auto const& details = known->details;
  return caller{.config = known->number,
                .user = known->user,
                .is_always_200 = details.is_always_200,
                .is_key_stored = !known->api_key.empty(),
                .credential = {.username = user != nullptr ? user->username : std::string{},
                               .secret = std::move(secrets[0]),
                               .previous_secret = std::move(secrets[1]),
                               .is_enabled = details.is_enabled && user != nullptr &&
                                             user->status == member_status::active,
                               .weakest = weakest_of(details, *now->settings),
                               .style = details.style,
                               .may_omit_time = details.may_omit_time,
                               .addresses = details.addresses}};
}

std::optional<config_desk::callback_secrets> config_desk::callbacks_of(std::uint64_t number) const {
  auto const now = file_.now();
  auto const* const known = now->configs->find(number);
  if (known == nullptr) {
    return std::nullopt;
  }
  auto const at = file_.time().now();
  return callback_secrets{
      .by = weakest_of(known->details, *now->settings),
      .style = known->details.style,
      .secret = opened(known->signing, file_.seals(), signing_secret_of(number), at).front(),
      .webhook = opened(known->callbacks, file_.seals(), callback_secret_of(number), at)};
}

}  // namespace chepiao::offices
