#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "identity/accounts/access_book.h"
#include "identity/accounts/identity.h"
#include "identity/accounts/means.h"

namespace chepiao {

inline constexpr auto kInvitationTable = R"sql(
CREATE TABLE invitations (
  number      INTEGER PRIMARY KEY AUTOINCREMENT,
  email       BLOB    NOT NULL,  -- encrypted; empty once accepted
  email_key   BLOB,
  token       BLOB    UNIQUE,    -- its hash; NULL once accepted, like email_key
  role        TEXT    NOT NULL,
  scope       TEXT    NOT NULL,
  until       INTEGER,
  language    INTEGER NOT NULL,
  inviter     INTEGER NOT NULL,
  is_emailed  INTEGER NOT NULL,
  expires_at  INTEGER NOT NULL,
  account     INTEGER REFERENCES accounts ON DELETE CASCADE
) STRICT;
)sql";

struct staff_invitation {
  std::uint64_t number = 0;
  std::string email{};
  std::string role{};
  scope where{};
  std::optional<instant> until{};  // of the grant
  outbound::language language{};
  account_id inviter{};     // who issued its current token
  bool is_emailed = false;  // only the mailbox got the token, so accepting confirms the address
  instant expires_at{};
  std::optional<account_id> account{};  // that accepted it
};

struct issued_invitation {
  staff_invitation invitation;
  std::string token;
};

// Invitations into a role, each with a single-use token of which only the hash is stored. The
// inviter must be allowed to grant the role both when a token is issued and when it is used.
// Every call blocks, so none may come from a thread of identity. Changes are durable on return.
class staff_invitations {
 public:
  static constexpr auto kLifetime = std::chrono::days{7};
  static constexpr auto kKeptAfterExpiry = std::chrono::days{30};
  static constexpr auto kPendingMax = std::size_t{200};

  staff_invitations(identity_means const& with, access_control& access)
      : with_{with}, access_{access} {}

  // Replaces a pending one of the same address, role and scope. Refusals: invalid_field,
  // too_many_invitations, and those of granting the role.
  result<issued_invitation> invite(staff_invitation);
  // Replaces the token and the expiry. Refusals: not_found, and those of granting the role.
  result<issued_invitation> renew(std::uint64_t number, account_id by, bool is_emailed);
  // Refusals: not_found, not_allowed.
  result<void> revoke(std::uint64_t number, account_id by);
  result<expiry_result> delete_expired();

  // Those not yet accepted, newest first.
  std::vector<staff_invitation> pending() const;
  std::optional<staff_invitation> find(std::uint64_t number) const;
  // Refusals: invitation_invalid, invitation_expired.
  result<staff_invitation> find_usable(std::string_view token) const;
  bool has_account(std::string_view email) const;

  // Creates the account and its grant in one transaction. Refusals: those of find_usable and of
  // identity::create_account, after which the token still works.
  result<staff_invitation> accept(std::string_view token,
                                  std::string_view username,
                                  std::string const& password);
  // Refusals: those of find_usable, invitation_for_other_address.
  result<staff_invitation> accept_as(std::string_view token, account_id);

 private:
  // `account_for(db, invitation)` runs in the transaction, and gives the account.
  template <typename AccountFor>
  result<staff_invitation> redeem(std::string_view token, AccountFor const& account_for);

  identity_means const with_;
  access_control& access_;
};

}  // namespace chepiao
