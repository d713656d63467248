#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <vector>

#include "identity/accounts/client_rows.h"
#include "identity/accounts/means.h"
#include "platform/base/clock.h"
#include "platform/base/result.h"
#include "platform/base/rng.h"

namespace chepiao {

class access_control;

// Programs that show a secret and get a token for a quarter of an hour (RFC 6749, 4.4). What they
// may do they have from roles, also what people may do by themselves. All calls from any thread;
// callbacks as those of identity.
class api_clients {
 public:
  api_clients(identity_means const&, access_control&);

  // By name.
  std::shared_ptr<std::vector<api_client> const> all() const;

  // Makes a client, or gives it another secret: the old one and its tokens are worthless then.
  // Answers with the secret, which nobody is told again. `name`: 3 to 32 of a-z, 0-9 and '-', the
  // first a letter. Refusals: invalid_field, username_taken (it is a person's), not_allowed (the
  // client may do more than who asks), as identity's other writes.
  struct wish {
    std::string name;
    std::string title;
    account_id by{};
  };
  void put(wish, std::move_only_function<void(result<std::string>)>);
  // Its roles and tokens are gone; its name stays taken, since orders belong to it. Refusals:
  // unknown_client, not_allowed as above.
  void remove(std::string const& name, account_id by, std::move_only_function<void(result<void>)>);

  struct token {
    std::string text;
    seconds lasts{};
  };
  // Refusal: wrong_credentials, also for a client that is not there.
  result<token> token_for(std::string_view name, std::string_view secret) const;
  // Has the text the shape of one?
  static bool is_token(std::string_view);
  std::optional<account_id> account_of(std::string_view token) const;

 private:
  using list = std::vector<api_client>;

  std::string signed_token(api_client const&, instant until) const;
  void publish(list);

  identity_means const with_;
  access_control& access_;
  mutable std::shared_mutex mutex_;
  std::shared_ptr<list const> known_;
};

}  // namespace chepiao
