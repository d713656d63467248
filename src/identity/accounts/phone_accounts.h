#pragma once

#include <functional>
#include <optional>
#include <string>

#include "identity/accounts/means.h"
#include "identity/accounts/second_factors.h"
#include "identity/accounts/session_book.h"
#include "identity/accounts/sms_codes.h"

namespace chepiao {

struct phone_proof {
  std::string number;  // E.164
  std::string code;
};

struct phone_session {
  session opened;
  std::string username;
  bool is_new_account = false;
};

// Accounts that sign in with a code sent to their phone. A number that was only typed into a
// profile opens nothing, and neither does a code to a member of staff. Any thread; callbacks as
// those of identity, with its refusals for writes.
class phone_accounts {
 public:
  template <typename Value>
  using callback = std::move_only_function<void(result<Value>)>;

  phone_accounts(identity_means const& with, session_book& sessions, second_factors& factors)
      : with_{with}, sessions_{sessions}, factors_{factors} {}

  // As sms_codes::issue and sms_codes::count. The caller sends the message.
  void issue_code(sms_request, callback<std::string>) const;
  void count_message(sms_request, callback<void>) const;
  // The code stays valid unless `uses_it`. Refusal: sms_code_invalid.
  void check_code(phone_proof, bool uses_it, callback<void>) const;

  struct sign_in_request {
    phone_proof proof;
    std::string second_factor;
    outbound::language speaks{};  // of a new account
    visitor from;
    // Whether a number without an account gets one. By default it does, unless a customer's profile
    // has the number: its owner probably means that account.
    std::optional<bool> creates_account{};
  };
  // Refusals: sms_code_invalid, not_allowed, phone_not_linked, which leaves the code valid, and
  // those of second_factors::take and session_book::open.
  void sign_in(sign_in_request, callback<phone_session>) const;

  // Makes it the number that signs in. Whoever calls has asked for the password. Other sessions
  // end. Refusals: sms_code_invalid, phone_taken; not_allowed for staff.
  void link_number(open_session const&, phone_proof, callback<void>) const;

 private:
  result<phone_session> find_or_create(identity_db&, sign_in_request const&) const;

  identity_means const with_;
  session_book& sessions_;
  second_factors& factors_;
};

// The number that signs in to the account. Throws corrupt_bytes.
std::optional<std::string> verified_phone_of(identity_db&, cipher const&, account_id);

// Uses up a code that was sent to that number, in place of the account's password. Blocks.
result<void> use_code_as_password(identity_means const&, account_id, std::string const& code);

}  // namespace chepiao
