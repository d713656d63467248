#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <mutex>
#include <string_view>
#include <unordered_map>
#include <unordered_set>

#include "platform/base/instant.h"

namespace chepiao::signing {

// Remembers for `kept` at least which nonces were used, at most `most` of them, some 50 bytes each,
// and a sixteenth of that for one key. What cannot be remembered cannot be used. Any thread.
class nonce_book {
 public:
  enum class outcome : std::uint8_t { fresh, used, full };

  nonce_book(seconds kept, std::size_t most);

  // From now on. What was forgotten stays so.
  void keep_for(seconds);
  outcome use(std::string_view key, std::string_view nonce, instant now);

  // How a nonce is remembered, and the way back after a restart: oldest first, before any use().
  static std::uint64_t digest_of(std::string_view key, std::string_view nonce);
  void restore(std::uint64_t digest, instant used_at);

 private:
  // What came in one stretch of time is forgotten together.
  struct stretch {
    instant began_at;
    instant last_at;  // that something was put there
    std::unordered_set<std::uint64_t> seen;
    std::unordered_map<std::uint64_t, std::size_t> of_key;
  };

  std::deque<stretch> forget(instant now);
  std::size_t count_of(std::uint64_t key) const;

  std::size_t const most_;
  std::mutex mutex_;
  milliseconds kept_;
  std::deque<stretch> stretches_;  // oldest first
};

}  // namespace chepiao::signing
