#pragma once

#include <algorithm>
#include <cstdint>
#include <limits>
#include <string_view>
#include <type_traits>
#include <utility>

#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"
#include "sales/event/wire.h"
#include "sales/event/wire_read.h"

// Table-driven decoding of protobuf messages: read_message() takes one entry for each field, which
// names its number, its wire type and where its value goes. It accepts exactly what protobuf's own
// parser does, less unknown fields and repeats of a single message. Everything throws
// corrupt_bytes.

namespace chepiao::field {

// A scalar or a string. The last occurrence counts, so `store` runs at the end of the message; it
// gets zero if the field is absent.
template <std::uint32_t Tag, auto Read, typename Store>
struct scalar_entry {
  static constexpr bool matches(std::uint32_t tag) { return tag == Tag; }
  void read(wire_reader& in) { value = (in.*Read)(); }
  void finish() { store(value); }

  Store store;
  std::invoke_result_t<decltype(Read), wire_reader&> value{};
};

template <std::uint32_t Tag, auto Read, typename Store>
auto scalar(Store store) {
  return scalar_entry<Tag, Read, Store>{store};
}

// A nested message, whose bytes go to `use`.
template <int Number, typename Use>
struct message_entry {
  static constexpr bool matches(std::uint32_t tag) { return tag == length_tag<Number>; }
  void read(wire_reader& in) {
    require(!std::exchange(is_seen, true) || repeats, "event: a message twice");
    use(in.bytes());
  }
  void finish() const { require(is_seen || if_missing == nullptr, if_missing); }

  Use use;
  bool repeats = false;
  char const* if_missing = nullptr;  // the error, if the field is required
  bool is_seen = false;
};

// The last entry of a message that is a choice between kinds of event.
struct other_kinds {
  static constexpr auto kError = "event: a kind that this release does not know";
  static constexpr bool matches(std::uint32_t /*tag*/) { return true; }
  [[noreturn]] static void read(wire_reader& /*in*/) { throw corrupt_bytes{kError}; }
  static void finish() {}
};

// Inlined, so that the entries become plain local variables.
template <typename... Entries>
[[gnu::always_inline]] inline void read_message(std::string_view bytes, Entries&&... entries) {
  for (auto in = wire_reader{bytes}; in.more();) {
    auto const tag = in.tag();
    if (!((entries.matches(tag) && (entries.read(in), true)) || ...)) {
      wire_reader::refuse_field();
    }
  }
  (entries.finish(), ...);
}

template <int Number, typename Value>
auto varint(Value& out) {
  constexpr auto kTag = varint_tag<Number>;
  if constexpr (std::is_same_v<Value, service_day>) {
    return scalar<kTag, &wire_reader::sint32>([&out](auto days) { out = Value{days}; });
  } else if constexpr (std::is_same_v<Value, instant>) {
    return scalar<kTag, &wire_reader::int64>([&out](auto ms) { out = Value{milliseconds{ms}}; });
  } else if constexpr (sizeof(Value) == sizeof(std::int64_t)) {
    using raw = std::conditional_t<std::is_unsigned_v<Value>, std::uint64_t, std::int64_t>;
    return scalar<kTag, &wire_reader::uint64>(
        [&out](auto value) { out = Value{static_cast<raw>(value)}; });
  } else {  // a bool, a small unsigned integer, or an id made of one
    using raw = typename std::conditional_t<std::is_enum_v<Value>, std::underlying_type<Value>,
                                            std::type_identity<Value>>::type;
    return scalar<kTag, &wire_reader::uint32>([&out](std::uint64_t value) {
      require(value <= std::uint64_t{std::numeric_limits<raw>::max()},
              "event: a number out of range");
      out = static_cast<Value>(value);
    });
  }
}

template <int Number>
auto sint32(std::int32_t& out) {
  return scalar<varint_tag<Number>, &wire_reader::sint32>([&out](auto value) { out = value; });
}

template <int Number, typename Value>
auto fixed64(Value& out) {
  return scalar<fixed64_tag<Number>, &wire_reader::fixed64>([&out](auto v) { out = Value{v}; });
}

template <int Number, typename Enum>
auto required_enum(Enum& out, Enum last) {
  return scalar<varint_tag<Number>, &wire_reader::uint32>(
      [&out, last](auto value) { out = from_wire(value, last); });
}

template <int Number, typename Enum>
auto enum_or_first(Enum& out, Enum last) {
  return scalar<varint_tag<Number>, &wire_reader::uint32>(
      [&out, last](auto value) { out = from_wire_or_first(value, last); });
}

// Into a string, a vector of bytes or a currency.
template <int Number, typename Value>
auto text(Value& out) {
  return scalar<length_tag<Number>, &wire_reader::bytes>([&out](std::string_view bytes) {
    if constexpr (std::is_same_v<Value, currency>) {
      require(bytes.size() == out.code.size(), "event: a currency is three letters");
      std::ranges::copy(bytes, out.code.begin());
    } else {
      out.assign(bytes.begin(), bytes.end());
    }
  });
}

template <int Number, typename Use>
auto nested(Use use, bool repeats = false) {
  return message_entry<Number, Use>{.use = use, .repeats = repeats};
}

template <int Number, auto Decode, typename Value>
auto single(Value& out, char const* if_missing = nullptr) {
  auto const use = [&out](std::string_view bytes) { out = Decode(bytes); };
  return message_entry<Number, decltype(use)>{.use = use, .if_missing = if_missing};
}

template <int Number, auto Decode, typename List>
auto repeated(List& out) {
  auto const use = [&out](std::string_view bytes) { out.emplace_back(Decode(bytes)); };
  return message_entry<Number, decltype(use)>{.use = use, .repeats = true};
}

}  // namespace chepiao::field
