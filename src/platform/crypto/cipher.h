#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/rng.h"
#include "platform/crypto/key_ring.h"

namespace chepiao {

// Where a sealed value stands. It opens nowhere else, so rows cannot be swapped in the file.
struct cell {
  std::string_view column;  // "travellers.name"
  std::uint64_t row = 0;
};

// AES-256-GCM over single values: nonce (12 bytes, random), ciphertext, tag (16 bytes). Seals with
// the newest of its keys and opens with each. Any thread.
class cipher {
 public:
  cipher(secret_key const&, rng&);
  cipher(std::vector<secret_key> newest_first, rng&);  // at least one

  std::vector<std::byte> seal(std::string_view plain, cell) const;
  // Throws corrupt_bytes when the value was changed, moved or sealed with another key.
  std::string open(std::span<std::byte const> sealed, cell) const;
  // Sealed with the newest key; nothing when it is already. Throws like open().
  std::optional<std::vector<std::byte>> renewed(std::span<std::byte const> sealed, cell) const;

  // What was sealed before must open with one of these, too.
  void exchange(std::vector<secret_key> newest_first);

 private:
  using keys = std::vector<secret_key>;

  std::shared_ptr<keys const> current() const;

  mutable std::mutex mutex_;
  std::shared_ptr<keys const> keys_;
  rng& random_;
};

}  // namespace chepiao
