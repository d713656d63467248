#include "agency/host/numbers.h"

#include <cstddef>

#include <fmt/format.h>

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

constexpr auto kSeller = std::string_view{"861"};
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
  auto const number = static_cast<std::uint64_t>(t.series) * kTicketsPerSeries + t.index;
  return fmt::format("{}-{:010}", kSeller, tickets_.forth(number));
}

std::optional<numbered_ticket> numbers::ticket_in(std::string_view text) const {
  if (!text.starts_with(kSeller)) {
    return std::nullopt;
  }
  text.remove_prefix(kSeller.size());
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
                         .index = static_cast<std::uint8_t>(number % kTicketsPerSeries)};
}

}  // namespace chepiao::host
