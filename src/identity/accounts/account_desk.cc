#include "identity/accounts/account_desk.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "identity/accounts/address_lookup.h"
#include "identity/accounts/common_passwords.h"
#include "identity/accounts/customer.h"
#include "identity/accounts/decision.h"
#include "identity/accounts/email_address.h"
#include "identity/accounts/email_changes.h"
#include "identity/accounts/field_reasons.h"
#include "identity/accounts/form.h"
#include "identity/accounts/or_refusal.h"
#include "identity/accounts/phone_accounts.h"
#include "identity/accounts/staff_refusals.h"
#include "notify/outbox/sms.h"
#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"
#include "platform/i18n/local_format.h"

namespace chepiao {
namespace {

constexpr auto kMinutes = "30";  // as letter_proofs says

// One who forgot a password asks once or twice; a café full of them a little more.
constexpr auto kAskers = peer_limit::settings{.burst = 20, .interval = seconds{30}};
// Nobody's letter box is filled by others.
constexpr auto kLettersEach = peer_limit::settings{.burst = 3, .interval = seconds{600}};

cell place_of_address(account_id account) {
  return {"accounts.email", std::to_underlying(account)};
}

// An account has no time zone.
std::string time_text(instant at, outbound::language in) {
  return in == language::zh ? local_time(at, std::chrono::hours{8}, in) + " (UTC+8)"
                            : local_time(at, {}, in) + " (UTC)";
}

}  // namespace

struct account_desk::outcome {
  std::vector<digest256> gone;  // tokens
  letters told;
};

account_desk::account_desk(identity_means const& with,
                           session_book& sessions,
                           email_changes& emails)
    : with_{with},
      sessions_{sessions},
      email_changes_{emails},
      proofs_{with},
      askers_{kAskers},
      readers_{kLettersEach} {
  add_missing_keys();
}

bool account_desk::admit(peer_limit& limit, std::string_view peer) {
  return !limits_addresses_ || limit.admit(peer, with_.time.now());
}

void account_desk::send_letters_by(outbound::letter_box& box, live_value<std::string> address) {
  box_ = &box;
  email_changes_.announce_by(box);
  address_ = std::move(address);
}

// Of accounts from before addresses could be looked for: some at a time, between other changes.
void account_desk::add_missing_keys() {
  decide<std::size_t>(
      with_.writes,
      [this](identity_db& db) -> result<std::size_t> {
        auto const keyless = db.contacts.without_key();
        for (auto const& each : keyless) {
          db.contacts.set_email(each.account, each.email,
                                email_key(with_.keys, email_of(each).value_or("")),
                                each.confirmed_at);
        }
        return keyless.size();
      },
      [this](result<std::size_t> const& done) {
        if (done.value_or(0) > 0) {
          add_missing_keys();
        }
      });
}

std::optional<account_profile> account_desk::profile_of(account_id account) const {
  auto phone = std::string{};
  auto const found = with_.readers.with([&](identity_db& db) {
    if (auto const sealed = db.persons.phone_of(account)) {
      phone = db.customers.is_guest(account)
                  ? with_.seals.open(*sealed, {"phones.number", std::to_underlying(account)})
                  : verified_phone_of(db, with_.seals, account).value_or("");
    }
    return db.contacts.find(account);
  });
  if (!found) {
    return std::nullopt;
  }
  return account_profile{.username = found->username,
                         .email = with_.seals.open(found->email, place_of_address(account)),
                         .is_email_confirmed = found->confirmed_at.has_value(),
                         .speaks = found->speaks,
                         .created_at = found->created_at,
                         .phone = std::move(phone)};
}

void account_desk::set_language(account_id account,
                                outbound::language speaks,
                                std::move_only_function<void(result<void>)> answer) {
  decide<void>(
      with_.writes,
      [account, speaks](identity_db& db) -> result<void> {
        db.contacts.set_language(account, speaks);
        return {};
      },
      std::move(answer));
}

// On a hashing thread, also `then`.
void account_desk::with_password(account_id account,
                                 std::string password,
                                 visitor const& from,
                                 std::move_only_function<void(result<account_secret>)> then) {
  auto const attempt = attempt_limit::key_of(customer_id_text(account), from.peer);
  if (!with_.attempts.admit(attempt, with_.time.now())) {
    then(refuse(refusal_code::too_many_attempts));
    return;
  }
  auto shared = std::make_shared<decltype(then)>(std::move(then));
  auto const taken = with_.hashing.post(
      hashing_kind::sign_in, [this, account, attempt, shared, shown = std::move(password)] {
        auto const found = or_refusal([&]() -> result<account_secret> {
          auto const known =
              with_.readers.with([&](identity_db& db) { return db.accounts.find(account); });
          if (known && is_sms_code(shown)) {
            TRY(use_code_as_password(with_, account, shown));
            return *known;
          }
          return known && with_.hasher.matches(shown, known->password)
                     ? result<account_secret>{*known}
                     : refuse(refusal_code::wrong_credentials);
        });
        if (found) {
          with_.attempts.succeeded(attempt);
        } else if (found.error().code == refusal_code::wrong_credentials) {
          with_.attempts.failed(attempt, with_.time.now());
        } else {
          with_.attempts.withdrawn(attempt);
        }
        (*shared)(found);
      });
  if (!taken) {
    with_.attempts.withdrawn(attempt);
    (*shared)(refuse(refusal_code::overloaded));
  }
}

void account_desk::check_password(account_id account,
                                  std::string password,
                                  visitor const& from,
                                  std::move_only_function<void(result<void>)> answer) {
  with_password(account, std::move(password), from,
                [answer = std::move(answer)](result<account_secret> const& known) mutable {
                  answer(known ? result<void>{} : std::unexpected{known.error()});
                });
}

void account_desk::change_password(open_session const& by,
                                   std::string old_password,
                                   std::string password,
                                   visitor const& from,
                                   std::move_only_function<void(result<void>)> answer) {
  if (auto const shape = chepiao::check_password(password); !shape) {
    answer(std::unexpected{shape.error()});
    return;
  }
  with_password(by.account, std::move(old_password), from,
                [this, by, from, fresh = std::move(password),
                 answer = std::move(answer)](result<account_secret> const& known) mutable {
                  auto const hashed = known ? or_refusal([&] {
                    return result<password_hash>{with_.hasher.hash(fresh)};
                  })
                                            : std::unexpected{known.error()};
                  if (!hashed) {
                    answer(std::unexpected{hashed.error()});
                    return;
                  }
                  decide<outcome>(
                      with_.writes,
                      [this, by, from, fresh, proof = known->password.salt,
                       hash = *hashed](identity_db& db) -> result<outcome> {
                        auto const now = db.accounts.find(by.account);
                        if (!now || now->password.salt != proof) {  // changed meanwhile
                          return refuse(refusal_code::wrong_credentials);
                        }
                        return renewed(db, by.account, fresh, hash, by.session, from);
                      },
                      [this, answer = std::move(answer)](result<outcome> done) mutable {
                        tell(std::move(done), answer);
                      });
                });
}

void account_desk::ask_recovery(std::string name_or_email,
                                visitor const& from,
                                std::move_only_function<void(result<letter_receipt>)> answer) {
  if (!admit(askers_, from.peer)) {
    answer(refuse(refusal_code::too_many_attempts));
    return;
  }
  if (box_ == nullptr || !box_->sends_email()) {
    answer(refuse(refusal_code::email_unavailable));
    return;
  }
  auto const receipt = proofs_.new_receipt();
  decide<letters>(
      with_.writes,
      [this, receipt, who = std::move(name_or_email)](identity_db& db) -> result<letters> {
        auto out = letters{};
        for (auto const& each : named(db, who)) {
          auto const to = email_of(each);
          if (to && each.recovers_password &&
              readers_.admit(customer_id_text(each.account), with_.time.now())) {
            auto const said =
                proofs_.write(db, receipt, proof_purpose::recover_password, each.account, *to);
            out.push_back(
                proof_letter(outbound::letter_kind::recover_password, each.speaks, *to, said));
            out.back().facts["username"] = each.username;
          }
        }
        if (out.empty()) {  // the same is written, and waited for
          proofs_.write(db, receipt, proof_purpose::recover_password, {}, "");
        }
        return out;
      },
      [this, receipt, answer = std::move(answer)](result<letters> written) mutable {
        answer(written ? result<letter_receipt>{receipt} : std::unexpected{written.error()});
        post(std::move(written).value_or(letters{}));
      });
}

void account_desk::recover(letter_proof proof,
                           std::string password,
                           visitor const& from,
                           std::move_only_function<void(result<void>)> answer) {
  if (auto const shape = chepiao::check_password(password); !shape) {
    answer(std::unexpected{shape.error()});
    return;
  }
  if (!admit(askers_, from.peer)) {
    answer(refuse(refusal_code::too_many_attempts));
    return;
  }
  auto shared = std::make_shared<decltype(answer)>(std::move(answer));
  auto const taken = with_.hashing.post(hashing_kind::sign_up, [this, shared, from,
                                                                proof = std::move(proof),
                                                                fresh = std::move(password)] {
    auto const hashed = or_refusal([&] { return result<password_hash>{with_.hasher.hash(fresh)}; });
    if (!hashed) {
      (*shared)(std::unexpected{hashed.error()});
      return;
    }
    decide<outcome>(
        with_.writes,
        [this, proof, from, fresh, hash = *hashed](identity_db& db) -> result<outcome> {
          auto const proven = proofs_.find(db, proof, proof_purpose::recover_password);
          if (!proven) {
            return refuse(refusal_code::code_invalid);
          }
          auto out = TRY(renewed(db, proven->account, fresh, hash, {}, from));
          // The email has reached its reader, who will want to sign in with that address.
          auto const known = db.contacts.find(proven->account);
          auto const sent_to = proofs_.email_in(*proven);
          if (known && !known->confirmed_at && !sent_to.empty() && email_of(*known) == sent_to) {
            db.contacts.set_confirmed(proven->account, with_.time.now());
          }
          return out;
        },
        [this, shared](result<outcome> done) { tell(std::move(done), *shared); });
  });
  if (!taken) {
    (*shared)(refuse(refusal_code::overloaded));
  }
}

// What was open with the old password is closed, and what could still change the new one is void.
result<account_desk::outcome> account_desk::renewed(identity_db& db,
                                                    account_id account,
                                                    std::string_view password,
                                                    password_hash const& hash,
                                                    session_id kept,
                                                    visitor const& from) const {
  auto const is_common =
      is_common_password(password, db.accounts.username_of(account).value_or(""));
  if (is_common && db.access.load().is_staff(account)) {
    return refuse(refusal_code::common_password, "password");
  }
  db.accounts.set_password(account, hash, is_common);
  db.proofs.erase_of(account, proof_purpose::recover_password);
  auto out = outcome{.gone = session_book::erase_others(db, account, kept), .told = {}};
  auto const reached = db.contacts.find(account);
  if (auto to = reached ? email_of(*reached) : std::nullopt) {
    out.told.push_back(
        {.to = *std::move(to),
         .in = reached->speaks,
         .kind = outbound::letter_kind::password_changed,
         .facts = {{"time", time_text(with_.time.now(), reached->speaks)}, {"peer", from.peer}}});
    auto& facts = out.told.back().facts;
    facts["username"] = reached->username;
    // Whoever knew the old password may have linked it.
    if (auto const phone = verified_phone_of(db, with_.seals, account)) {
      facts["phone"] = outbound::masked_phone(*phone);
    }
  }
  return out;
}

void account_desk::tell(result<outcome> done, std::move_only_function<void(result<void>)>& answer) {
  if (!done) {
    answer(std::unexpected{done.error()});
    return;
  }
  sessions_.forget(done->gone);
  answer({});
  post(std::move(done->told));
}

void account_desk::welcome(account_id account) {
  ask_confirmation(account, "", [](result<letter_receipt> const&) {});
}

void account_desk::ask_confirmation(account_id account,
                                    std::string email,
                                    std::move_only_function<void(result<letter_receipt>)> answer) {
  if (!email.empty()) {
    auto normal = normal_email(email);
    if (!normal) {
      answer(std::unexpected{normal.error()});
      return;
    }
    email = *std::move(normal);
  }
  if (box_ == nullptr || !box_->sends_email()) {
    answer(refuse(refusal_code::email_unavailable));
    return;
  }
  if (!readers_.admit(customer_id_text(account), with_.time.now())) {
    answer(refuse(refusal_code::too_many_attempts));
    return;
  }
  auto const receipt = proofs_.new_receipt();
  decide<letters>(
      with_.writes,
      [this, receipt, account, email = std::move(email)](identity_db& db) -> result<letters> {
        auto const known = db.contacts.find(account);
        auto const to = email.empty() && known ? email_of(*known) : std::optional{email};
        if (!known || !to) {
          return refuse(refusal_code::unknown_account);
        }
        if (to->empty()) {
          return refuse_field(field_reason::email_missing, "email");
        }
        auto const said = proofs_.write(db, receipt, proof_purpose::confirm_email, account, *to);
        return letters{
            proof_letter(outbound::letter_kind::confirm_email, known->speaks, *to, said)};
      },
      [this, receipt, answer = std::move(answer)](result<letters> written) mutable {
        if (!written) return answer(std::unexpected{written.error()});
        box_->post(std::move(written->front()), [receipt, then = std::move(answer)](
                                                    result<void> const& queued) mutable {
          then(queued ? result<letter_receipt>{receipt} : std::unexpected{queued.error()});
        });
      });
}

void account_desk::confirm_email(letter_proof proof,
                                 std::move_only_function<void(result<void>)> answer) {
  email_changes_.write(
      [this, proof = std::move(proof)](identity_db& db) -> result<email_change> {
        auto const proven = proofs_.take(db, proof, proof_purpose::confirm_email);
        if (!proven) {
          return refuse(refusal_code::code_invalid);
        }
        // Letters to the old address open nothing any more.
        db.proofs.erase_of(proven->account, proof_purpose::recover_password);
        return email_change{.account = proven->account,
                            .address = proofs_.email_in(*proven),
                            .confirmed_at = with_.time.now()};
      },
      std::move(answer));
}

std::vector<contact_row> account_desk::named(identity_db& db,
                                             std::string_view name_or_email) const {
  if (normal_email(name_or_email) || name_or_email.contains('@')) {
    return contacts_with_address(db.contacts, with_.keys, name_or_email);
  }
  auto found = db.contacts.find(normal_username(name_or_email));
  return found ? std::vector{*std::move(found)} : std::vector<contact_row>{};
}

// Nothing when it was damaged: others who are written to in the same change must not suffer.
std::optional<std::string> account_desk::email_of(contact_row const& of) const {
  try {
    return with_.seals.open(of.email, place_of_address(of.account));
  } catch (corrupt_bytes const&) {
    return std::nullopt;
  }
}

outbound::letter account_desk::proof_letter(outbound::letter_kind kind,
                                            outbound::language speaks,
                                            std::string to,
                                            letter_proofs::written const& said) const {
  auto const* page = kind == outbound::letter_kind::recover_password ? "recover" : "confirm-email";
  // After '#': browsers keep that to themselves, so it is in nobody's log.
  return {.to = std::move(to),
          .in = speaks,
          .kind = kind,
          .facts = {{"link", fmt::format("{}/{}#{}", address_.get(), page, said.token)},
                    {"code", said.code},
                    {"minutes", kMinutes}}};
}

// A letter that finds no place is asked for again by who waits for it.
void account_desk::post(letters all) {
  for (auto& each : all) {
    // Programs have no address, nor all who came by an identity provider.
    if (box_ != nullptr && box_->sends_email() && !each.to.empty()) {
      box_->post(std::move(each), [](result<void> const&) {});
    }
  }
}

}  // namespace chepiao
