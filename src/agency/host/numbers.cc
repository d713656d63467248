#include "agency/host/numbers.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include <fmt/format.h>

#include "agency/host/words.h"
#include "platform/text/text.h"

namespace chepiao::host {
namespace {

// Letters first, so that they can stand at the front.
constexpr auto kSigns = std::string_view{"ABCDEFGHJKLMNPQRSTUVWXYZ23456789"};
constexpr auto kLetters = std::uint64_t{24};
constexpr auto kCodeLength = std::size_t{6};
constexpr auto kCodes = kLetters * 32 * 32 * 32 * 32 * 32;
static_assert(kSigns.size() == 32);
static_assert(numbers::kPnrsMax < static_cast<std::int64_t>(kCodes));

constexpr auto kFirstPrefix = std::size_t{861};
constexpr auto kLastPrefix = std::size_t{899};
constexpr auto kPrefixDigits = std::size_t{3};
constexpr auto kTicketDigits = std::size_t{10};

}  // namespace

numbers::numbers(digest256 const& key) : codes_{key, kCodes}, tickets_{key, kTickets} {}

std::string numbers::pnr_code(std::int64_t number) const {
  auto left = codes_.forth(static_cast<std::uint64_t>(number));
  auto out = std::string(kCodeLength, ' ');
  for (auto i = kCodeLength; i-- > 1;) {
    out[i] = kSigns[left % kSigns.size()];
    left /= kSigns.size();
  }
  out[0] = kSigns[left];
  return out;
}

std::optional<std::int64_t> numbers::pnr_in(std::string_view code) const {
  if (code.size() != kCodeLength) {
    return std::nullopt;
  }
  auto value = std::uint64_t{0};
  for (auto const sign : code) {
    auto const digit = kSigns.find(sign);
    if (digit == std::string_view::npos) {
      return std::nullopt;
    }
    value = value * kSigns.size() + digit;
  }
  if (value >= kCodes) {
    return std::nullopt;
  }
  return static_cast<std::int64_t>(codes_.back(value));
}

std::string numbers::ticket_number(numbered_ticket t) const {
  auto const number =
      static_cast<std::uint64_t>(t.series) * kTicketsPerSeries + t.index % kTicketsPerSeries;
  auto const prefix = std::min(kFirstPrefix + t.index / kTicketsPerSeries, kLastPrefix);
  return fmt::format("{}-{:010}", prefix, tickets_.forth(number));
}

std::optional<numbered_ticket> numbers::ticket_in(std::string_view text) const {
  auto const prefix = number_in(text.substr(0, kPrefixDigits));
  if (!prefix || std::cmp_less(*prefix, kFirstPrefix) || std::cmp_greater(*prefix, kLastPrefix)) {
    return std::nullopt;
  }
  auto const earlier = (static_cast<std::size_t>(*prefix) - kFirstPrefix) * kTicketsPerSeries;
  text.remove_prefix(kPrefixDigits);
  text.remove_prefix(text.starts_with('-') ? 1 : 0);
  if (text.size() != kTicketDigits) {
    return std::nullopt;
  }
  auto value = std::uint64_t{0};
  for (auto const c : text) {
    if (!is_digit(c)) {
      return std::nullopt;
    }
    value = value * 10 + static_cast<std::uint64_t>(c - '0');
  }
  auto const number = tickets_.back(value);
  return numbered_ticket{.series = static_cast<std::int64_t>(number / kTicketsPerSeries),
                         .index = earlier + number % kTicketsPerSeries};
}

}  // namespace chepiao::host
