#include "retail/waiting_room/place_table.h"

#include <bit>
#include <utility>

#include "platform/base/check.h"

namespace chepiao {
namespace {

constexpr auto kPlaceBits = 32U;

// The place in the upper half, the time plus one in the lower; 0 there: not let in.
std::uint64_t packed(standing s) {
  auto const time = s.let_in ? static_cast<std::uint64_t>(s.let_in->count()) + 1 : 0;
  CHECK(time < std::uint64_t{1} << kPlaceBits);
  return (std::uint64_t{s.place} << kPlaceBits) | time;
}

standing unpacked(std::uint64_t value) {
  auto out = standing{.place = static_cast<std::uint32_t>(value >> kPlaceBits)};
  if (auto const time = value & 0xFFFF'FFFFU; time != 0) {
    out.let_in = milliseconds{static_cast<std::int64_t>(time) - 1};
  }
  return out;
}

}  // namespace

place_table::place_table(std::uint32_t people_max)
    : slots_(std::bit_ceil(std::size_t{people_max} * 2)) {}

// Its own, or the free one where it would be.
std::size_t place_table::slot_of(entrant who) const {
  auto const key = std::to_underlying(who);
  auto const mask = slots_.size() - 1;
  auto at = static_cast<std::size_t>(key) & mask;  // a hash already
  while (true) {
    auto const found = slots_[at].who.load(std::memory_order_acquire);
    if (found == key || found == 0) {
      return at;
    }
    at = (at + 1) & mask;
  }
}

std::optional<standing> place_table::find(entrant who) const {
  auto const& s = slots_[slot_of(who)];
  // Free a moment ago, and perhaps somebody else's by now.
  if (s.who.load(std::memory_order_acquire) != std::to_underlying(who)) {
    return std::nullopt;
  }
  return unpacked(s.value.load(std::memory_order_acquire));
}

void place_table::put(entrant who, standing value) {
  CHECK(std::to_underlying(who) != 0);
  auto& s = slots_[slot_of(who)];
  s.value.store(packed(value), std::memory_order_release);
  s.who.store(std::to_underlying(who), std::memory_order_release);
}

}  // namespace chepiao
