#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "identity/accounts/contact_rows.h"
#include "identity/accounts/letter_proofs.h"
#include "identity/accounts/means.h"
#include "identity/accounts/session_book.h"
#include "notify/outbox/letter.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/runtime/live_value.h"
#include "platform/runtime/peer_limit.h"

// What people do about their own account: see it, change password and address, get back into it.

namespace chepiao {

class email_changes;

struct account_profile {
  std::string username;
  std::string email;
  bool is_email_confirmed = false;
  outbound::language speaks{};
  instant created_at{};
  std::string phone = {};  // a guest's, or the one that signs in; empty if there is neither

  // The address that a guest's links are bound to. reach_of() says where messages go.
  std::string const& address() const { return email.empty() ? phone : email; }
};

// All calls from any thread; callbacks as those of identity.
class account_desk {
 public:
  account_desk(identity_means const&, session_book&, email_changes&);

  // Before anybody asks for one. The address is where people find the service: https://host. The
  // box outlives identity's threads.
  void send_letters_by(outbound::letter_box&, live_value<std::string> address);

  // Turns off the limits by address on sign-ups and recovery. Call before the first request.
  void disable_address_limits() { limits_addresses_ = false; }
  // Whether this address may sign up now. If so, the sign-up is counted.
  bool admit_sign_up(std::string_view peer) { return admit(sign_ups_, peer); }

  // Reads the database.
  std::optional<account_profile> profile_of(account_id) const;
  void set_language(account_id, outbound::language, std::move_only_function<void(result<void>)>);

  // Is it the password of who is signed in, or a new code sent to the phone that signs in?
  // Refusals: wrong_credentials, too_many_attempts, overloaded.
  void check_password(account_id,
                      std::string password,
                      visitor const&,
                      std::move_only_function<void(result<void>)>);

  // All other sessions end, and a letter tells. Refusals: as check_password, weak_password,
  // invalid_field, common_password for staff.
  void change_password(open_session const&,
                       std::string old_password,
                       std::string password,
                       visitor const&,
                       std::move_only_function<void(result<void>)>);

  // A letter to whoever has this user name or address. Nobody learns whether there is one: answer
  // and work are the same. Refusals: too_many_attempts, overloaded, storage_full.
  void ask_recovery(std::string name_or_email,
                    visitor const&,
                    std::move_only_function<void(result<letter_receipt>)>);
  // A new password for who shows what the letter said. All sessions end. Refusals: code_invalid,
  // weak_password, invalid_field, too_many_attempts, overloaded; common_password for staff, after
  // which the proof can be shown again.
  void recover(letter_proof,
               std::string password,
               visitor const&,
               std::move_only_function<void(result<void>)>);

  // A new account is asked to confirm its address, if there are letters at all.
  void welcome(account_id);
  // A letter to the address, which becomes the account's once confirmed; empty: the one it has.
  // Whoever calls has asked for the password if it is a new one. Refusals: invalid_field,
  // email_unavailable, too_many_attempts, overloaded.
  void ask_confirmation(account_id,
                        std::string email,
                        std::move_only_function<void(result<letter_receipt>)>);
  // A new address is announced to the old one. Refusal: code_invalid.
  void confirm_email(letter_proof, std::move_only_function<void(result<void>)>);

 private:
  struct outcome;  // of a new password
  using letters = std::vector<outbound::letter>;

  void add_missing_keys();
  void with_password(account_id,
                     std::string password,
                     visitor const&,
                     std::move_only_function<void(result<account_secret>)> then);
  result<outcome> renewed(identity_db&,
                          account_id,
                          std::string_view password,
                          password_hash const&,
                          session_id kept,
                          visitor const&) const;
  void tell(result<outcome>, std::move_only_function<void(result<void>)>&);
  std::vector<contact_row> named(identity_db&, std::string_view name_or_email) const;
  std::optional<std::string> email_of(contact_row const&) const;
  outbound::letter proof_letter(outbound::letter_kind,
                                outbound::language,
                                std::string to,
                                letter_proofs::written const&) const;
  void post(letters);
  bool admit(peer_limit&, std::string_view peer);

  identity_means const with_;
  session_book& sessions_;
  email_changes& email_changes_;
  letter_proofs const proofs_;
  peer_limit askers_;   // by address
  peer_limit readers_;  // by account
  peer_limit sign_ups_{peer_limit::settings{}};
  bool limits_addresses_ = true;
  outbound::letter_box* box_ = nullptr;
  live_value<std::string> address_;
};

}  // namespace chepiao
