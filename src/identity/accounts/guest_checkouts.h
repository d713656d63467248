#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "identity/accounts/email_changes.h"
#include "identity/accounts/guest_accounts.h"
#include "identity/accounts/means.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/runtime/live_value.h"
#include "platform/runtime/peer_limit.h"

namespace chepiao {

// Version 7 of identity.db. The column is null for everybody but online guests.
inline constexpr auto kGuestReviewColumn = R"sql(
ALTER TABLE accounts ADD COLUMN guest_review_at INTEGER;
CREATE INDEX accounts_by_guest_review ON accounts (guest_review_at)
  WHERE guest_review_at IS NOT NULL;
)sql";

inline constexpr auto kGuestOrderingTime = std::chrono::hours{24};
inline constexpr auto kGuestLinkLifetime = std::chrono::days{30};    // after the last arrival
inline constexpr auto kGuestRetention = std::chrono::days{90};       // likewise
inline constexpr auto kUnpaidGuestRetention = std::chrono::days{7};  // after the last order

// What a guest token allows.
struct guest_grant {
  account_id account{};
  // A link opens the booking of this order. Without it, the token is the buyer's own: it
  // places orders and opens all of them.
  std::optional<order_id> order;
  instant expires_at{};
  // A keyed hash of the address that a link was sent to. Links of release 2e9c6ed9 have none.
  std::optional<std::uint64_t> sent_to{};
};

struct guest_session {
  account_id account{};
  std::string token;
  instant ordering_ends_at{};
  instant expires_at{};
};

// Guest accounts of the web shop, and the signed tokens that take the place of a password. Every
// checkout gets a new account, so an email address neither finds nor opens an earlier one. Tokens
// are not stored. Any thread; callbacks as those of identity.
class guest_checkouts {
 public:
  guest_checkouts(identity_means const&, guest_accounts const&, email_changes&);

  // The public address of the shop. Call before the first request.
  void set_site(live_value<std::string> site) { site_ = std::move(site); }
  std::string site() const { return site_.get(); }

  // The session outlasts a journey at the end of the `presale` period.
  // Refusals: invalid_field ("email", "phone"), overloaded, storage_full, stopping.
  void begin(guest_contact const&,
             std::string peer,
             std::chrono::days presale,
             std::move_only_function<void(result<guest_session>)>);

  static bool is_token(std::string_view);
  // Checks the signature, and the expiry of a buyer's own token. The caller checks is_current(),
  // and the expiry of a link, which its booking can extend. Refusals: guest_link_invalid,
  // guest_link_expired.
  result<guest_grant> verify(std::string_view token) const;
  // The address of the shop's page for this grant, with the token in its fragment.
  // It works while `email` is the guest's address, which may be a phone number.
  std::string link_for(guest_grant, std::string_view email) const;
  std::string link_token(guest_grant, std::string_view address) const;  // the token alone

  // Refusals: too_many_attempts, guest_link_invalid after erasure, overloaded, storage_full,
  // stopping.
  void correct_email(email_change, std::move_only_function<void(result<void>)>);

  // Whether the guest may be sent a link now. If so, the email is counted.
  bool admit_link_email(account_id);

  // These read the database and throw sql::error.
  // An online guest or a counter buyer, who is not erased.
  bool is_guest(account_id) const;
  // Whether the grant's guest still exists, with the address that its link was sent to.
  bool is_current(guest_grant const&) const;
  // Nothing for all but online guests, and after erasure.
  std::optional<instant> started_at(account_id) const;
  // Online guests and counter buyers whose messages go to this email address or phone number,
  // newest first.
  std::vector<account_id> with_address(std::string_view normal, std::size_t limit) const;
  // Guests whose retention may have ended.
  std::vector<account_id> due_for_review(std::size_t limit) const;

  void postpone_review(account_id, instant until, std::move_only_function<void(result<void>)>);

 private:
  std::string token_for(guest_grant const&) const;
  std::uint64_t address_hash(account_id, std::string_view email) const;

  identity_means const with_;
  guest_accounts const& accounts_;
  email_changes& email_changes_;
  peer_limit link_emails_;
  peer_limit corrections_;
  live_value<std::string> site_;
};

}  // namespace chepiao
