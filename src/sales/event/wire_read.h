#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include "platform/base/bytes.h"

namespace chepiao {

// Out of line, so that require() is small enough to be inlined.
[[noreturn, gnu::noinline]] inline void throw_corrupt(char const* what) {
  throw corrupt_bytes{what};
}

inline void require(bool holds, char const* what) {
  if (!holds) [[unlikely]] {
    throw_corrupt(what);
  }
}

// What stands before a field of that number: tags of this schema are of one byte, those of the
// latest kinds of events of two.
template <int Field, google::protobuf::internal::WireFormatLite::WireType Type>
consteval std::uint32_t short_tag() {
  constexpr auto tag = google::protobuf::internal::WireFormatLite::MakeTag(Field, Type);
  static_assert(tag < 0x4000);
  return tag;
}

// Reads the fields of one message in the order in which they come. Everything throws corrupt_bytes
// for bytes that end too early and for tags and lengths that are not in their shortest form.
// Private to this room; borrows the bytes; one thread.
class wire_reader {
 public:
  static constexpr auto kUnknownField = "event: a field that this release does not know";

  explicit wire_reader(std::string_view in) : at_{in.data()}, end_{in.data() + in.size()} {}

  bool more() const { return at_ != end_; }

  // Requires more().
  [[gnu::always_inline]] std::uint32_t tag() {
    auto const first = next_byte();
    if (first < 0x80) [[likely]] {
      return first;
    }
    auto const second = more() ? next_byte() : 0;
    require(second != 0 && second < 0x80, kUnknownField);
    return (first & 0x7FU) | second << 7U;
  }

  // As in protobuf, a varint has at most ten bytes, and the bits that do not fit are dropped.
  [[gnu::always_inline]] std::uint64_t uint64() {
    auto out = std::uint64_t{0};
    for (auto shift = 0U;; shift += 7) {
      require(more() && shift < 64, kTooShort);
      auto const byte = next_byte();
      out |= std::uint64_t{byte & 0x7FU} << shift;
      if (byte < 0x80) {
        return out;
      }
    }
  }
  std::uint64_t fixed64() {
    auto out = std::uint64_t{};
    google::protobuf::io::CodedInputStream::ReadLittleEndian64FromArray(
        reinterpret_cast<std::uint8_t const*>(take(sizeof out).data()), &out);
    return out;
  }
  // Bytes, or the fields of a message.
  [[gnu::always_inline]] std::string_view bytes() {
    auto const* const start = at_;
    auto const length = uint64();
    require(at_ - start == 1 || (at_[-1] != 0 && at_ - start <= 5),
            "event: a length in a longer form than needed");
    return take(length);
  }

 private:
  static constexpr auto kTooShort = "event: damaged batch";

  std::uint32_t next_byte() { return static_cast<std::uint8_t>(*at_++); }
  [[gnu::always_inline]] std::string_view take(std::uint64_t size) {
    require(size <= static_cast<std::uint64_t>(end_ - at_), kTooShort);
    return {std::exchange(at_, at_ + size), size};
  }

  char const* at_;
  char const* end_;
};

}  // namespace chepiao
