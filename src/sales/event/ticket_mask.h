#pragma once

#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "platform/base/bytes.h"

namespace chepiao {

// A set of tickets of one order, by their indices.
class ticket_mask {
 public:
  static constexpr auto kWordBits = std::size_t{64};
  static constexpr auto kWords = std::size_t{4};

  constexpr ticket_mask() = default;
  explicit constexpr ticket_mask(std::span<std::uint8_t const> indices) {
    for (auto const index : indices) {
      add(index);
    }
  }
  // Tickets 0 to count - 1.
  static constexpr ticket_mask first(std::size_t count) {
    auto out = ticket_mask{};
    for (auto& word : out.words) {
      word = count >= kWordBits ? ~std::uint64_t{0} : (std::uint64_t{1} << count) - 1;
      count -= count >= kWordBits ? kWordBits : count;
    }
    return out;
  }
  static constexpr ticket_mask all() { return first(kWords * kWordBits); }

  constexpr bool has(std::size_t index) const {
    return index < kWords * kWordBits && (words[index / kWordBits] >> index % kWordBits & 1U) != 0;
  }
  constexpr void add(std::size_t index) {
    words.at(index / kWordBits) |= std::uint64_t{1} << index % kWordBits;
  }
  constexpr bool empty() const { return words[0] == 0 && !is_wide(); }
  constexpr bool any() const { return !empty(); }
  constexpr std::size_t count() const {
    auto sum = std::size_t{0};
    for (auto const word : words) {
      sum += static_cast<std::size_t>(std::popcount(word));
    }
    return sum;
  }
  // The lowest index. Requires any().
  constexpr std::uint8_t front() const {
    auto at = std::size_t{0};
    while (words.at(at) == 0) {
      ++at;
    }
    return static_cast<std::uint8_t>(at * kWordBits +
                                     static_cast<std::size_t>(std::countr_zero(words[at])));
  }
  // Has a ticket beyond the first word, which is all that formats 1 to 3 store.
  constexpr bool is_wide() const { return (words[1] | words[2] | words[3]) != 0; }

  constexpr ticket_mask& operator|=(ticket_mask const& other) {
    for (auto i = std::size_t{0}; i < kWords; ++i) {
      words[i] |= other.words[i];
    }
    return *this;
  }
  constexpr ticket_mask& operator&=(ticket_mask const& other) {
    for (auto i = std::size_t{0}; i < kWords; ++i) {
      words[i] &= other.words[i];
    }
    return *this;
  }
  friend constexpr ticket_mask operator|(ticket_mask a, ticket_mask const& b) { return a |= b; }
  friend constexpr ticket_mask operator&(ticket_mask a, ticket_mask const& b) { return a &= b; }
  friend constexpr ticket_mask operator~(ticket_mask a) {
    for (auto& word : a.words) {
      word = ~word;
    }
    return a;
  }
  friend constexpr bool operator==(ticket_mask const&, ticket_mask const&) = default;

  // The form of a database column: a hexadecimal number without leading zeros, "" for none.
  std::string text() const;
  static ticket_mask from_text(std::string_view);  // throws corrupt_bytes

  static auto members(auto& self) { return std::tie(self.words); }

  // Public for codecs. Bit i of word n is ticket 64 n + i.
  std::array<std::uint64_t, kWords> words{};
};

constexpr ticket_mask ticket_bit(std::size_t index) {
  auto out = ticket_mask{};
  out.add(index);
  return out;
}

std::vector<std::uint8_t> ticket_indices(ticket_mask const&);  // rising

// For field_packer and field_unpacker.
void visit_ticket_mask(auto& mask, auto& codec) {
  codec.fields(mask.words[0], mask.words[1], mask.words[2], mask.words[3]);
}

// How a snapshot stores its masks. It is narrow for as long as it can be, so that an earlier
// release can read it during an upgrade.
enum class mask_width : std::uint8_t { narrow, wide };

void put_mask(byte_writer&, ticket_mask const&, mask_width);
ticket_mask get_mask(byte_reader&, mask_width);

}  // namespace chepiao
