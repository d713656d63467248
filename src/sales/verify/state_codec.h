#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#include <boost/pfr/core.hpp>

#include "platform/base/bytes.h"
#include "platform/base/deferred_bytes.h"
#include "platform/base/instant.h"
#include "sales/event/ticket_offer.h"

// Serialization of the audit's state, derived from its types so that no member can be left out.
// Boost.PFR finds the members of an aggregate. A class returns them from a static `members(self)`,
// through a structured binding, which stops compiling when the class gains a member.

namespace chepiao::state_codec {

template <typename T>
concept scalar = std::is_integral_v<T> || std::is_enum_v<T>;
template <typename T>
concept optional = std::is_same_v<T, std::optional<typename T::value_type>>;
template <typename T>
concept container = requires(T value) { value.clear(); };
template <typename T>
concept map = requires { typename T::mapped_type; };

template <container T>
auto new_element() {
  if constexpr (map<T>) {
    return std::pair<typename T::key_type, typename T::mapped_type>{};
  } else {
    return typename T::value_type{};
  }
}

template <typename T, typename Visit>
void for_each_member(T& value, Visit const& visit) {
  auto const visit_all = [&](auto&... members) { (visit(members), ...); };
  if constexpr (requires { T::members(value); }) {
    std::apply(visit_all, T::members(value));
  } else if constexpr (requires { std::tuple_size<std::remove_const_t<T>>::value; }) {
    std::apply(visit_all, value);
  } else {
    boost::pfr::for_each_field(value, [&](auto& member) { visit(member); });
  }
}

inline constexpr auto kPieceBytes = std::size_t{64} << 10U;

// Equal values give equal bytes. Full pieces go to the sink, and the rest stays in `out`.
template <typename T>
void write(byte_writer& out, byte_sink const& sink, T const& value) {
  if (out.bytes().size() >= kPieceBytes) {
    sink(std::exchange(out, {}).bytes());
  }
  if constexpr (scalar<T>) {
    out.put(value);
  } else if constexpr (std::is_same_v<T, instant>) {
    out.put(value.time_since_epoch().count());
  } else if constexpr (std::is_same_v<T, seconds>) {
    out.put(value.count());
  } else if constexpr (std::is_same_v<T, shared_offer>) {
    out.put_blob(encode_offer(value));
  } else if constexpr (optional<T>) {
    out.put(value.has_value());
    if (value) {
      write(out, sink, *value);
    }
  } else if constexpr (requires { typename T::hasher; }) {
    auto sorted = std::vector<typename T::value_type const*>{};
    for (auto const& entry : value) {
      sorted.push_back(&entry);
    }
    std::ranges::sort(sorted, {}, [](auto const* entry) { return entry->first; });
    out.put(std::uint64_t{value.size()});
    for (auto const* const entry : sorted) {
      write(out, sink, *entry);
    }
  } else if constexpr (container<T>) {
    out.put(std::uint64_t{value.size()});
    for (auto const& element : value) {
      write(out, sink, element);
    }
  } else {
    for_each_member(value, [&](auto const& member) { write(out, sink, member); });
  }
}

// Throws corrupt_bytes if the bytes end too early. It does not validate values: the caller must
// have checked the bytes against a checksum.
template <typename T>
void read(byte_reader& in, T& value) {
  if constexpr (scalar<T>) {
    value = in.get<T>();
  } else if constexpr (std::is_same_v<T, instant>) {
    value = instant{milliseconds{in.get<milliseconds::rep>()}};
  } else if constexpr (std::is_same_v<T, seconds>) {
    value = seconds{in.get<seconds::rep>()};
  } else if constexpr (std::is_same_v<T, shared_offer>) {
    value = decode_offer(in.get_blob());
  } else if constexpr (optional<T>) {
    value.reset();
    if (in.get<bool>()) {
      value = typename T::value_type{};
      read(in, *value);
    }
  } else if constexpr (container<T>) {
    value.clear();
    auto const size = in.get<std::uint64_t>();
    if (size > in.left()) {
      throw corrupt_bytes{"a list is longer than the bytes that hold it"};
    }
    if constexpr (requires { value.reserve(size); }) {
      value.reserve(size);
    }
    for (auto i = std::uint64_t{0}; i < size; ++i) {
      auto element = new_element<T>();
      read(in, element);
      value.insert(value.end(), std::move(element));
    }
  } else {
    for_each_member(value, [&](auto& member) { read(in, member); });
  }
}

// Writes the shape of a type: its nesting, and the size of each scalar. Only the value's type
// counts.
template <typename T>
void write_layout(byte_writer& out, T const& value) {
  if constexpr (scalar<T> || std::is_same_v<T, instant> || std::is_same_v<T, seconds>) {
    out.put(std::uint8_t{sizeof value});
  } else if constexpr (std::is_same_v<T, shared_offer>) {
    out.put('o');
  } else if constexpr (optional<T>) {
    out.put('?');
    write_layout(out, typename T::value_type{});
  } else if constexpr (container<T>) {
    out.put('*');
    write_layout(out, new_element<T>());
  } else {
    out.put('(');
    for_each_member(value, [&](auto const& member) { write_layout(out, member); });
    out.put(')');
  }
}

}  // namespace chepiao::state_codec
