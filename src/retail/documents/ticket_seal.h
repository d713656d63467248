#pragma once

#include <array>
#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "retail/documents/ticket_claims.h"

namespace chepiao {

using public_ticket_key = std::array<std::byte, 32>;  // Ed25519, RFC 8032

// Signs what barcodes say, so that a gate can tell a ticket from a drawing with nothing but the
// public key. Any thread.
class ticket_seal {
 public:
  explicit ticket_seal(digest256 const& seed);
  ~ticket_seal();
  ticket_seal(ticket_seal&&) noexcept;

  // The text of the barcode: "CP1" and the signed bytes in base64url.
  std::string seal(ticket_claims const&) const;
  std::string seal_pass(order_id) const;
  std::string seal_boarding_pass(order_id booking) const;
  public_ticket_key const& public_key() const { return public_key_; }

 private:
  std::string signed_text(std::vector<std::byte>) const;

  struct key;
  std::unique_ptr<key> key_;
  public_ticket_key public_key_{};
};

// What a barcode says, if it was sealed with the private half of this key; nothing for anything
// else.
std::optional<ticket_claims> open_seal(public_ticket_key const&, std::string_view barcode);
// Likewise for the barcode of a pass.
std::optional<order_id> open_pass_seal(public_ticket_key const&, std::string_view barcode);
// The booking of a boarding pass.
std::optional<order_id> open_boarding_pass(public_ticket_key const&, std::string_view barcode);

}  // namespace chepiao
