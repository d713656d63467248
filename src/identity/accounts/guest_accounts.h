#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "identity/accounts/means.h"
#include "platform/base/result.h"

namespace chepiao {

// The optional contact details of a walk-in, as typed. Empty means none.
struct guest_contact {
  std::string email;
  std::string phone;
  outbound::language language = outbound::language::zh;
};

// Accounts for walk-in sales. A guest owns its orders and travellers like any other account, but
// nobody can sign in to it. Order emails go to its address, which stays free for registration.
// Any thread; callbacks as those of identity.
class guest_accounts {
 public:
  explicit guest_accounts(identity_means const& with) : with_{with} {}

  // The account that `create` gives for this clerk and key. Stores nothing, so it serves quotes.
  account_id id_for(account_id clerk, std::string_view key) const;

  // Calls back once the account is durable. A repeated call gives the same account. Refusals:
  // invalid_field ("email", "phone"), idempotency_key_reused for other contact details, overloaded,
  // storage_full, stopping.
  void create(account_id clerk,
              std::string_view key,
              guest_contact const&,
              std::move_only_function<void(result<account_id>)>);

  // The same under a given id. `also` runs in the transaction that inserts the account.
  void store(account_id,
             guest_contact const&,
             std::move_only_function<void(identity_db&)> also,
             std::move_only_function<void(result<account_id>)>) const;

 private:
  identity_means const with_;
};

}  // namespace chepiao
