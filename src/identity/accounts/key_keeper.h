#pragma once

#include <atomic>
#include <filesystem>
#include <functional>
#include <mutex>
#include <span>
#include <stop_token>
#include <thread>

#include "identity/accounts/means.h"
#include "platform/base/io.h"
#include "platform/crypto/cipher.h"

namespace chepiao {

// Exchanges the keys of personal data while everything goes on. The new ones hold at once; what was
// sealed before is then sealed anew by a thread of its own, which goes on after a restart.
class key_keeper {
 public:
  key_keeper(std::filesystem::path key_file, io&, cipher&, identity_means const&);
  ~key_keeper();  // stop()
  key_keeper(key_keeper const&) = delete;
  key_keeper& operator=(key_keeper const&) = delete;

  // Durable when it returns; what identity.key was before opens nothing new. Throws
  // std::runtime_error, std::system_error.
  void exchange();
  // Is everything sealed with the newest key?
  bool is_done() const { return !is_stale_; }
  key_ring const& at_start() const { return with_.keys; }
  // The keys that rotations had added when the server started, newest first. The other encrypted
  // stores derive theirs from these (rotated_keys.h), and so change keys at the next start.
  std::span<secret_key const> rotations_at_start() const {
    return std::span{with_.keys.ciphers}.first(with_.keys.ciphers.size() - 1);
  }
  bool was_rotated_since_start() const { return was_rotated_; }
  // No key changes meanwhile.
  void while_still(std::function<void()> const& copy) const;
  void stop();

 private:
  void begin();
  void seal_anew(std::stop_token const&);
  void finish();

  std::filesystem::path const file_;
  io& files_;
  cipher& seals_;
  identity_means const with_;
  std::mutex exchanging_;
  mutable std::mutex mutex_;  // of both files and the thread
  std::atomic<bool> is_stale_;
  std::atomic<bool> was_rotated_ = false;
  std::jthread worker_;
};

}  // namespace chepiao
