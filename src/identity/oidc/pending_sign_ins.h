#pragma once

#include <cstddef>
#include <deque>
#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao::oidc {

// Somebody who was sent to the provider and has not come back.
struct pending_sign_in {
  std::string nonce;
  std::string verifier;  // RFC 7636
  digest256 browser{};   // of the secret that their browser keeps
  instant until{};
};

// By the `state` that comes back with them. Each is good once. Bounded: the oldest give way. Any
// thread.
class pending_sign_ins {
 public:
  explicit pending_sign_ins(std::size_t max) : max_{max} {}

  void insert(std::string state, pending_sign_in);
  // Nothing when there is none, or no longer.
  std::optional<pending_sign_in> take(std::string const& state, instant now);

 private:
  std::size_t const max_;
  std::mutex mutex_;
  std::unordered_map<std::string, pending_sign_in> all_;
  std::deque<std::string> order_;  // oldest first; some are gone
};

}  // namespace chepiao::oidc
