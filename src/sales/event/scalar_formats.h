#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <limits>
#include <string_view>
#include <type_traits>
#include <utility>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"
#include "sales/event/ticket_mask.h"
#include "sales/event/wire.h"
#include "sales/event/wire_read.h"
#include "sales/event/wire_write.h"

// Formats of scalar fields. Each has a wire type, and converts a value to the raw form of that type
// and back. decode() throws corrupt_bytes.

namespace chepiao::field {

using wire_format = google::protobuf::internal::WireFormatLite;

struct varint_wire {
  using raw = std::uint64_t;
  static constexpr auto kType = wire_format::WIRETYPE_VARINT;
  [[gnu::always_inline]] static raw read(wire_reader& in) { return in.uint64(); }
  static void write(wire_writer& out, int number, raw value) { out.uint64(number, value); }
  // As in protobuf, a 32-bit field drops the bits that do not fit.
  static std::uint32_t low_bits(raw value) { return static_cast<std::uint32_t>(value); }
};

// The type of the value decides between protobuf's sint32, int64, uint64 and uint32.
struct as_varint : varint_wire {
  static raw encode(std::int32_t in) { return wire_format::ZigZagEncode32(in); }
  static void decode(raw in, std::int32_t& out) { out = wire_format::ZigZagDecode32(low_bits(in)); }

  static raw encode(service_day in) { return encode(in.days); }
  static void decode(raw in, service_day& out) { decode(in, out.days); }

  static raw encode(minor_units in) { return static_cast<raw>(count(in)); }
  static void decode(raw in, minor_units& out) { out = minor_units{static_cast<std::int64_t>(in)}; }

  static raw encode(seconds in) { return static_cast<raw>(in.count()); }
  static void decode(raw in, seconds& out) { out = seconds{static_cast<std::int64_t>(in)}; }

  static raw encode(instant in) { return static_cast<raw>(in.time_since_epoch().count()); }
  static void decode(raw in, instant& out) {
    out = instant{milliseconds{static_cast<std::int64_t>(in)}};
  }

  // A bool, an unsigned integer, or an id made of one.
  static raw encode(auto in) { return static_cast<raw>(in); }
  template <typename Value>
  static void decode(raw in, Value& out) {
    using integer = typename std::conditional_t<std::is_enum_v<Value>, std::underlying_type<Value>,
                                                std::type_identity<Value>>::type;
    static_assert(std::is_unsigned_v<integer>);
    if constexpr (sizeof(Value) < sizeof(raw)) {
      in = low_bits(in);
      require(in <= raw{std::numeric_limits<integer>::max()}, "event: a number out of range");
    }
    out = static_cast<Value>(in);
  }
};

// A bool that is true when absent.
struct as_negation : varint_wire {
  static raw encode(bool in) { return in ? 0 : 1; }
  static void decode(raw in, bool& out) {
    as_varint::decode(in, out);
    out = !out;
  }
};

template <auto Last>
struct as_required_enum : varint_wire {
  static raw encode(decltype(Last) in) { return to_wire(in); }
  static void decode(raw in, decltype(Last)& out) { out = from_wire(low_bits(in), Last); }
};

template <auto Last>
struct as_enum_or_first : varint_wire {
  static raw encode(decltype(Last) in) { return std::to_underlying(in); }
  static void decode(raw in, decltype(Last)& out) { out = from_wire_or_first(low_bits(in), Last); }
};

struct as_fixed64 {
  using raw = std::uint64_t;
  static constexpr auto kType = wire_format::WIRETYPE_FIXED64;
  [[gnu::always_inline]] static raw read(wire_reader& in) { return in.fixed64(); }
  static void write(wire_writer& out, int number, raw value) { out.fixed64(number, value); }

  static raw encode(auto in) { return static_cast<raw>(in); }
  template <typename Value>
  static void decode(raw in, Value& out) {
    out = Value{in};
  }
};

// The first (0) or last (1) half of a 128-bit hash.
template <std::size_t Half>
struct as_half : as_fixed64 {
  static raw encode(digest128 const& in) {
    auto out = raw{};
    std::memcpy(&out, &in[Half * sizeof out], sizeof out);
    return out;
  }
  static void decode(raw in, digest128& out) {
    std::memcpy(&out[Half * sizeof in], &in, sizeof in);
  }
};

// A string, a vector of bytes, a currency or a digest.
struct as_text {
  using raw = std::string_view;
  static constexpr auto kType = wire_format::WIRETYPE_LENGTH_DELIMITED;
  [[gnu::always_inline]] static raw read(wire_reader& in) { return in.bytes(); }
  static void write(wire_writer& out, int number, raw value) { out.bytes(number, value); }

  static raw encode(auto const& in) {
    return {reinterpret_cast<char const*>(in.data()), in.size()};
  }
  static raw encode(currency const& in) { return encode(in.code); }
  static void decode(raw in, auto& out) { out.assign(in.begin(), in.end()); }
  static void decode(raw in, currency& out) {
    require(in.size() == out.code.size(), "event: a currency is three letters");
    std::memcpy(out.code.data(), in.data(), out.code.size());
  }
  static void decode(raw in, digest256& out) {
    require(in.size() == out.size(), "event: a digest is 32 bytes");
    std::memcpy(out.data(), in.data(), out.size());
  }
};

// The words of a ticket mask after the first, without trailing zero bytes.
struct as_more_tickets : as_text {
  static constexpr auto kBytesMax = (ticket_mask::kWords - 1) * sizeof(std::uint64_t);

  static raw encode(ticket_mask const& in) {
    if (!in.is_wide()) return {};
    auto const all = raw{reinterpret_cast<char const*>(&in.words[1]), kBytesMax};
    return all.substr(0, all.find_last_not_of('\0') + 1);
  }
  static void decode(raw in, ticket_mask& out) {
    if (in.empty()) return;
    require(in.size() <= kBytesMax && in.back() != '\0', "event: a malformed set of tickets");
    std::memcpy(&out.words[1], in.data(), in.size());
  }
};

}  // namespace chepiao::field
