#pragma once

#include <concepts>
#include <limits>
#include <string>
#include <type_traits>
#include <utility>

#include "agency/dispatch/ids.h"
#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "proto/agency.pb.h"

// What encoding and decoding agree on beyond proto/agency.proto. Private to this room.

namespace chepiao::agency {

namespace wire = chepiao::agency::v1;

constexpr auto kFormatVersion = std::byte{1};

inline void expect_sound(bool holds, char const* what) {
  if (!holds) [[unlikely]] {
    throw corrupt_bytes{what};
  }
}

// Enumerators are numbered from 0 here and from 1 on the wire, where 0 means that the field is
// missing.
template <typename Wire, typename Domain>
constexpr Wire enum_to_wire(Domain value) {
  return static_cast<Wire>(std::to_underlying(value) + 1);
}
template <typename Domain, typename Wire>
Domain enum_from_wire(Wire value, Domain last) {
  auto const number = static_cast<int>(value);
  expect_sound(number > 0 && number <= std::to_underlying(last) + 1,
               "agency: an enumerator that this release does not know");
  return static_cast<Domain>(number - 1);
}

constexpr std::int64_t ms_of(instant at) {
  return at.time_since_epoch().count();
}
constexpr instant at_ms(std::int64_t value) {
  return instant{milliseconds{value}};
}

template <std::unsigned_integral Small>
Small narrowed(std::uint32_t value) {
  expect_sound(value <= std::numeric_limits<Small>::max(), "agency: a number out of range");
  return static_cast<Small>(value);
}

inline std::string digest_text(digest128 const& digest) {
  return {reinterpret_cast<char const*>(digest.data()), digest.size()};
}
inline digest128 digest_from(std::string const& text) {
  auto out = digest128{};
  expect_sound(text.size() == out.size(), "agency: a digest of another length");
  for (auto i = std::size_t{0}; i < out.size(); ++i) {
    out[i] = static_cast<std::byte>(text[i]);
  }
  return out;
}

// Of office_no and locator.
template <typename Code>
Code code_from(std::string const& text) {
  auto const parsed = Code::parse(text);
  expect_sound(parsed.has_value(), "agency: an office or a PNR that cannot be");
  return *parsed;
}

}  // namespace chepiao::agency
