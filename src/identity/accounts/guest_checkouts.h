#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "identity/accounts/guest_accounts.h"
#include "identity/accounts/means.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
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
  // A link opens this order and its replacements. Without it, the token is the buyer's own: it
  // places orders and opens all of them.
  std::optional<order_id> order;
  instant expires_at{};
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
  guest_checkouts(identity_means const&, guest_accounts const&);

  // The public address of the shop. Call before the first request.
  void set_site(std::string site) { site_ = std::move(site); }

  // Refusals: invalid_field ("email"), overloaded, storage_full, stopping.
  void begin(guest_contact const&,
             std::string peer,
             std::move_only_function<void(result<guest_session>)>);

  static bool is_token(std::string_view);
  // Does not check that the account still exists. Refusals: guest_link_invalid,
  // guest_link_expired.
  result<guest_grant> verify(std::string_view token) const;
  // The address of the shop's page for this grant, with the token in its fragment.
  std::string link_for(guest_grant const&) const;

  // Whether the guest may be sent a link now. If so, the email is counted.
  bool admit_link_email(account_id);

  // These read the database and throw sql::error.
  // Nothing for any other kind of account, and after erasure.
  std::optional<instant> started_at(account_id) const;
  // Newest first.
  std::vector<account_id> with_email(std::string_view normal, std::size_t limit) const;
  // Guests whose retention may have ended.
  std::vector<account_id> due_for_review(std::size_t limit) const;

  void postpone_review(account_id, instant until, std::move_only_function<void(result<void>)>);

 private:
  std::string token_for(guest_grant const&) const;

  identity_means const with_;
  guest_accounts const& accounts_;
  peer_limit link_emails_;
  std::string site_;
};

}  // namespace chepiao
