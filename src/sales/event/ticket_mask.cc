#include "sales/event/ticket_mask.h"

#include "platform/base/check.h"

namespace chepiao {
namespace {

constexpr auto kMaskDigits = std::string_view{"0123456789abcdef"};
constexpr auto kDigitsPerWord = ticket_mask::kWordBits / 4;

std::size_t stored_words(mask_width width) {
  return width == mask_width::wide ? ticket_mask::kWords : 1;
}

}  // namespace

std::string ticket_mask::text() const {
  auto out = std::string{};
  if (empty()) return out;
  for (auto at = (is_wide() ? kWords : 1) * kDigitsPerWord; at-- > 0;) {
    auto const digit = words[at / kDigitsPerWord] >> at % kDigitsPerWord * 4 & 0xFU;
    if (digit != 0 || !out.empty()) out += kMaskDigits[digit];
  }
  return out;
}

ticket_mask ticket_mask::from_text(std::string_view text) {
  auto out = ticket_mask{};
  for (auto at = std::size_t{0}; at < text.size(); ++at) {
    auto const digit = kMaskDigits.find(text[text.size() - 1 - at]);
    if (digit == std::string_view::npos || at >= kWords * kDigitsPerWord) {
      throw corrupt_bytes{"a stored set of tickets is damaged"};
    }
    out.words[at / kDigitsPerWord] |= std::uint64_t{digit} << at % kDigitsPerWord * 4;
  }
  return out;
}

std::vector<std::uint8_t> ticket_indices(ticket_mask const& mask) {
  auto out = std::vector<std::uint8_t>{};
  for (auto at = std::size_t{0}; at < ticket_mask::kWords; ++at) {
    for (auto left = mask.words[at]; left != 0; left &= left - 1) {
      auto const bit = static_cast<std::size_t>(std::countr_zero(left));
      out.push_back(static_cast<std::uint8_t>(at * ticket_mask::kWordBits + bit));
    }
  }
  return out;
}

void put_mask(byte_writer& out, ticket_mask const& mask, mask_width width) {
  CHECK(width == mask_width::wide || !mask.is_wide());
  for (auto const word : std::span{mask.words}.first(stored_words(width))) {
    out.put(word);
  }
}

ticket_mask get_mask(byte_reader& in, mask_width width) {
  auto out = ticket_mask{};
  for (auto& word : std::span{out.words}.first(stored_words(width))) {
    word = in.get<std::uint64_t>();
  }
  return out;
}

}  // namespace chepiao
