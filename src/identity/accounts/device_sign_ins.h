#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "identity/accounts/means.h"
#include "identity/accounts/session_book.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/runtime/peer_limit.h"

// Signing in on one device by a look at another one that is signed in already.

namespace chepiao {

// What a device waits for. Kept in memory: after a restart it asks again. All calls from any
// thread.
class device_sign_ins {
 public:
  device_sign_ins(identity_means const&, session_book&);

  // Turns off the limit by address. Call before the first request.
  void disable_address_limit() { limits_addresses_ = false; }

  struct asked {
    std::string id;      // in the code that the other device scans
    std::string secret;  // of the device that asked: only it gets the session
    int number = 0;      // 10..99, to be typed on the other one
    instant expires_at{};
  };
  // Refusals: too_many_attempts, overloaded.
  result<asked> begin(visitor);

  struct view {
    visitor from;
    instant asked_at{};
    instant expires_at{};
  };
  // For who is asked to confirm. Refusal: unknown_sign_in (over, answered).
  result<view> find(std::string_view id);
  // Did anybody ask for it so?
  bool is_seen(std::string_view id) const;

  // One answer each; the wrong number is a no. Refusals: unknown_sign_in, code_invalid.
  result<void> confirm(std::string_view id, open_session const& by, std::int64_t number);
  result<void> refuse_it(std::string_view id);

  // Calls once, when it was answered or is over. False: there is none such.
  bool watch(std::string_view id, std::move_only_function<void()> wake);

  // The session, once; nothing while nobody answered. Refusals: unknown_sign_in (over, refused, had
  // already, or another device's), as session_book::open.
  void claim(std::string_view id,
             std::string_view secret,
             std::move_only_function<void(result<std::optional<session>>)>);

 private:
  struct entry {
    std::string secret;
    int number = 0;
    visitor from;
    instant asked_at{};
    bool is_seen = false;
    std::optional<open_session> by;  // who confirmed it
    std::move_only_function<void()> wake;
  };
  using table = std::map<std::string, entry, std::less<>>;

  bool is_over(entry const&) const;
  table::const_iterator waiting(std::string_view id) const;
  void sweep();

  identity_means const with_;
  session_book& sessions_;
  peer_limit askers_;
  bool limits_addresses_ = true;
  mutable std::mutex mutex_;
  table all_;
};

}  // namespace chepiao
