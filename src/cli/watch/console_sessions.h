#pragma once

#include <cstdint>
#include <deque>
#include <mutex>
#include <string>
#include <string_view>

#include "platform/base/clock.h"
#include "platform/base/result.h"
#include "platform/base/rng.h"
#include "platform/crypto/hash.h"

namespace chepiao::app {

// A name and its password as one: they are compared together, and a token ends with them.
digest256 digest_of_sign_in(std::string_view username, std::string_view password);

// Who may ask. Any thread.
class console_sessions {
 public:
  console_sessions(clock const& time, rng& chance) : time_{time}, chance_{chance} {}

  // A new token; or wrong_credentials, too_many_attempts.
  result<std::string> open(std::string const& peer, digest256 const& typed, digest256 const& right);
  bool knows(std::string_view token, digest256 const& right) const;
  void forget(std::string_view token);

 private:
  struct guest {
    digest256 token;
    digest256 sign_in;
    instant until;
  };
  struct wrong_one {
    std::uint64_t subscriber;
    instant at;
  };

  bool must_wait(std::uint64_t subscriber);

  clock const& time_;
  rng& chance_;
  mutable std::mutex mutex_;
  std::deque<guest> guests_;  // the oldest first
  std::deque<wrong_one> wrong_;
};

}  // namespace chepiao::app
