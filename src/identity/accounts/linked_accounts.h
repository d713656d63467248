#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "identity/accounts/identity.h"
#include "identity/accounts/means.h"
#include "platform/base/clock.h"
#include "platform/base/result.h"
#include "platform/base/rng.h"

namespace chepiao {

class access_control;

// Somebody for whom an identity provider vouches.
struct vouched {
  std::string issuer;
  std::string subject;                  // never another's there
  std::string username;                 // what they are called there
  std::string email;                    // confirmed there, or empty
  std::vector<std::string> roles = {};  // what that makes them here, for half a day
};

// Whose account that is here.
struct linked_person {
  account_id account{};
  std::string username;
};

struct linked_session {
  session opened;
  std::string username;
};

// Whose account here belongs to whom elsewhere. Never told by a name or an address: those can be
// somebody else's there. Any thread; callbacks as those of identity.
class linked_accounts {
 public:
  linked_accounts(identity_means const&, access_control&);

  // Their account; a new one for who comes the first time and may sign up that way. It has the
  // roles when this answers. Refusals: not_allowed (not known here), as identity's other writes.
  void find(vouched, bool may_sign_up, std::move_only_function<void(result<linked_person>)>);

 private:
  digest256 key_of(vouched const&) const;

  identity_means const with_;
  access_control& access_;
};

}  // namespace chepiao
