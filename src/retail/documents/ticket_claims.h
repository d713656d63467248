#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {

// What the barcode of a ticket says: enough for a gate without a network, and nothing about the
// person. Codes and names are as printed, at most 63 bytes each.
struct ticket_claims {
  ticket_id ticket;
  departure_id departure;
  instant departs_at{};  // where the passenger gets on
  std::string service;   // "G1"
  std::string from;      // station codes
  std::string to;
  std::string place_class;  // its code
  std::string coach;        // empty without a seat, like the label
  std::string label;
  std::uint8_t passenger = 0;  // passenger_type: reduced tickets are looked at with a document
  friend bool operator==(ticket_claims const&, ticket_claims const&) = default;
};

// The format of docs/reference/barcode-format.md. claims_in() throws corrupt_bytes.
std::vector<std::byte> to_bytes(ticket_claims const&);
ticket_claims claims_in(std::span<std::byte const>);

// The barcodes that have only an order's id, by the byte that stands in place of a ticket's index.
enum class order_barcode : std::uint8_t { boarding_pass = 254, pass = 255 };

// order_in() gives nothing for any other content.
std::vector<std::byte> order_bytes(order_barcode, order_id);
std::optional<order_id> order_in(order_barcode, std::span<std::byte const>);

}  // namespace chepiao
