#pragma once

#include <functional>
#include <memory>
#include <string>

#include "identity/oidc/id_token.h"
#include "identity/oidc/settings.h"
#include "platform/base/clock.h"
#include "platform/base/result.h"
#include "platform/base/rng.h"
#include "platform/http_client/caller.h"

namespace chepiao::oidc {

// Signing in with an OpenID provider: code flow with PKCE, state and nonce. Finds out who somebody
// is; whose account that is here is for others to say. Any thread; callbacks as those of the
// caller.
class sign_on {
 public:
  sign_on(settings, outbound::caller&, clock const&, rng&);
  // What is under way still gets its answer; the caller and the clock must live until then.
  ~sign_on();

  settings const& with() const;

  struct beginning {
    std::string url;     // where the browser goes
    std::string secret;  // it keeps this, and shows it when it comes back
  };
  // Refusal: identity_provider_failed.
  void begin(std::move_only_function<void(result<beginning>)>);

  // With what the provider sent the browser back, within ten minutes and once.
  struct return_ticket {
    std::string state;
    std::string code;
    std::string secret;
  };
  // Refusals: unknown_sign_in (too late, a second time, another browser), code_invalid (the
  // provider does not know the code), identity_provider_failed.
  void finish(return_ticket, std::move_only_function<void(result<claims>)>);

 private:
  struct impl;
  std::shared_ptr<impl> impl_;
};

}  // namespace chepiao::oidc
