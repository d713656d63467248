#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "platform/base/ids.h"
#include "retail/documents/rail_ticket.h"
#include "retail/documents/ticket_claims.h"

namespace chepiao {

// Signs tickets as European railways do (UIC barcode header 2.0.1, "DOSIPAS"): ECDSA with SHA-256
// on P-256. Beside what every railway reads stands what our own gates need. Any thread.
class rail_seal {
 public:
  static constexpr int kKeyId = 1;

  explicit rail_seal(digest256 const& seed);
  ~rail_seal();
  rail_seal(rail_seal&&) noexcept;

  // The bytes of the barcode; others each time, for the signature has chance in it.
  std::vector<std::byte> seal(rail_ticket const&, ticket_claims const&) const;
  // What our gates need of a barcode that this key signed; nothing for anything else.
  std::optional<ticket_claims> open(std::span<std::byte const> barcode) const;
  // SubjectPublicKeyInfo in DER.
  std::vector<std::byte> const& public_key() const { return public_key_; }

 private:
  struct key;
  std::unique_ptr<key> key_;
  std::vector<std::byte> public_key_;
};

}  // namespace chepiao
