#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <type_traits>
#include <utility>

#include "sales/event/scalar_formats.h"

// Table-driven encoding and decoding of protobuf messages. Each message has an overload of
// list_fields(codec, value), which calls the codec with one entry for each field. The encoder
// writes the bytes that protobuf would. The decoder accepts exactly what protobuf's own parser
// does, less unknown fields and repeats of a single message, and throws corrupt_bytes.

namespace chepiao::field {

// The value is const for the encoder, and not for the decoder.
template <typename Value, typename Type>
concept is = std::is_same_v<Value const, Type const>;

// Both codecs are inlined, so that the entries become plain local variables.
struct encoder {
  template <typename... Entries>
  [[gnu::always_inline]] void operator()(Entries const&... entries) const {
    static_assert(std::ranges::is_sorted(std::array{0U, Entries::kTag...}),
                  "list the fields in the order of their numbers");
    (entries.write(out), ...);
  }

  wire_writer& out;
};

struct decoder {
  template <typename... Entries>
  [[gnu::always_inline]] void operator()(Entries&&... entries) const {
    for (auto in = wire_reader{bytes}; in.more();) {
      [[maybe_unused]] auto const tag = in.tag();
      if (!((tag == entries.kTag && (entries.read(in), true)) || ...)) {
        throw_corrupt(if_unknown);
      }
    }
    (entries.finish(), ...);
  }

  std::string_view bytes;
  char const* if_unknown = wire_reader::kUnknownField;
};

// A number or a string. The last occurrence counts, so it is converted at the end of the message;
// an absent one is zero.
template <int Number, typename Format, typename Value>
struct scalar_entry {
  static constexpr auto kTag = short_tag<Number, Format::kType>();
  void write(wire_writer& out) const { Format::write(out, Number, Format::encode(value)); }
  [[gnu::always_inline]] void read(wire_reader& in) { last = Format::read(in); }
  void finish() const { Format::decode(last, value); }

  Value& value;
  typename Format::raw last{};
};

template <int Number, typename Value>
scalar_entry<Number, as_varint, Value> varint(Value& value) {
  return {value};
}
template <int Number, typename Value>
scalar_entry<Number, as_negation, Value> negated(Value& value) {
  return {value};
}
template <int Number, auto Last, typename Value>
scalar_entry<Number, as_required_enum<Last>, Value> required_enum(Value& value) {
  return {value};
}
template <int Number, auto Last, typename Value>
scalar_entry<Number, as_enum_or_first<Last>, Value> enum_or_first(Value& value) {
  return {value};
}
template <int Number, typename Value>
scalar_entry<Number, as_fixed64, Value> fixed64(Value& value) {
  return {value};
}
template <int Number, std::size_t Half, typename Value>
scalar_entry<Number, as_half<Half>, Value> half(Value& value) {
  return {value};
}
template <int Number, typename Value>
scalar_entry<Number, as_text, Value> text(Value& value) {
  return {value};
}
template <int Number, typename Value>
scalar_entry<Number, as_more_tickets, Value> more_tickets(Value& value) {
  return {value};
}

// A nested message that occurs at most once. `list` calls a codec with its fields.
template <int Number, typename List>
struct message_entry {
  static constexpr auto kTag = short_tag<Number, wire_format::WIRETYPE_LENGTH_DELIMITED>();
  void write(wire_writer& out) const {
    if (is_written) {
      out.message(Number, [&] { list(encoder{out}); });
    }
  }
  [[gnu::always_inline]] void read(wire_reader& in) {
    require(!std::exchange(is_seen, true), "event: a message twice");
    list(decoder{in.bytes()});
  }
  void finish() const { require(is_seen || if_missing == nullptr, if_missing); }

  List list;
  bool is_written = true;
  char const* if_missing = nullptr;  // the error, if the field is required
  bool is_seen = false;
};

template <int Number, typename List>
message_entry<Number, List> nested(List list,
                                   bool is_written = true,
                                   char const* if_missing = nullptr) {
  return {list, is_written, if_missing};
}

template <int Number>
auto required(auto& value, char const* if_missing) {
  return nested<Number>([&value](auto const& codec) { list_fields(codec, value); }, true,
                        if_missing);
}

template <int Number, typename Optional>
auto if_present(Optional& value) {
  auto const list = [&value](auto const& codec) {
    if constexpr (!std::is_const_v<Optional>) {
      value.emplace();
    }
    list_fields(codec, *value);
  };
  return nested<Number>(list, value.has_value());
}

template <int Number, typename List>
struct repeated_entry {
  static constexpr auto kTag = short_tag<Number, wire_format::WIRETYPE_LENGTH_DELIMITED>();
  void write(wire_writer& out) const {
    for (auto const& item : items) {
      out.message(Number, [&] { list_fields(encoder{out}, item); });
    }
  }
  [[gnu::always_inline]] void read(wire_reader& in) const {
    list_fields(decoder{in.bytes()}, items.emplace_back());
  }
  static void finish() {}

  List& items;
};

template <int Number, typename List>
repeated_entry<Number, List> repeated(List& items) {
  return {items};
}

}  // namespace chepiao::field
