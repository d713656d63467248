#pragma once

#include <cstddef>
#include <cstdint>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/result.h"
#include "sales/inventory/free_view.h"
#include "sales/inventory/stretch.h"

namespace chepiao {

// Where a sale comes from: its position among the channels that the quota plans know.
enum class channel_id : std::uint8_t {};
constexpr auto kChannelsMax = std::size_t{64};

// Who asks for seats of a class on one departure.
struct sale_request {
  stretch stops;
  channel_id channel{};
  seconds before_departure{0};  // of the run, from its first stop; may be negative
};

// Which requests may use the free seats now. A rule over the same counts that everybody sees, never
// a stock of its own: what it holds back from one it leaves to another. Pure and unchanging, so
// that one object serves the writer and all readers.
class admission_policy {
 public:
  virtual ~admission_policy() = default;
  // How many people of such a request may have seats now; never more than are free on its stretch.
  // What readers are told is available. Requires a stretch within the departure.
  virtual std::uint16_t admitted(free_view const&, place_class_id, sale_request const&) const = 0;
};

// Whoever comes has what is free.
class first_come final : public admission_policy {
 public:
  std::uint16_t admitted(free_view const&, place_class_id, sale_request const&) const override;
};

// The policy's answer on the writer's own bits.
std::uint16_t admitted_count(admission_policy const&,
                             departure_stock const&,
                             std::size_t class_position,
                             sale_request const&);

}  // namespace chepiao
