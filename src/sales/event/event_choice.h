#pragma once

#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "sales/event/event.h"
#include "sales/event/message_fields.h"

// Building blocks of the table that says which field of `Event` holds which kind of event.

namespace chepiao::field {

constexpr auto kUnknownEventKind = "event: a kind that this release does not know";

// The entry for decoding one alternative of a choice.
template <typename Alternative>
struct choice_entry {
  static constexpr auto kTag =
      short_tag<Alternative::kNumber, wire_format::WIRETYPE_LENGTH_DELIMITED>();
  [[gnu::always_inline]] void read(wire_reader& in) const {
    Alternative::read(decoder{in.bytes()}, out);
  }
  static void finish() {}

  std::vector<event>& out;
};

// A message that has exactly one of these kinds or groups.
template <typename... Alternatives>
struct choice {
  template <typename Event>
  static constexpr bool kHolds = (Alternatives::template kHolds<Event> || ...);

  template <typename Event>
  static void write(encoder const& codec, Event const& value) {
    static_assert(kHolds<Event>, "add the event to event_kinds");
    (write_if_held<Alternatives>(codec, value), ...);
  }

  static void read(decoder const& codec, std::vector<event>& out, auto... other_entries) {
    auto const before = out.size();
    codec(other_entries..., choice_entry<Alternatives>{out}...);
    require(out.size() > before, kUnknownEventKind);
    require(out.size() == before + 1, "event: of two kinds");
  }

 private:
  template <typename Alternative, typename Event>
  static void write_if_held(encoder const& codec, Event const& value) {
    if constexpr (Alternative::template kHolds<Event>) {
      codec.out.message(Alternative::kNumber, [&] { Alternative::write(codec, value); });
    }
  }
};

template <int Number, typename Type>
struct kind {
  static constexpr auto kNumber = Number;
  template <typename Event>
  static constexpr bool kHolds = std::is_same_v<Event, Type>;

  static void write(encoder const& codec, Type const& value) { list_fields(codec, value); }
  static void read(decoder const& codec, std::vector<event>& out) {
    list_fields(codec, std::get<Type>(out.emplace_back(std::in_place_type<Type>)));
  }
  template <typename Key>
  static void set_key(event& value, typename Key::type const& key) {
    if (auto* const held = std::get_if<Type>(&value)) {
      Key::member(*held) = key;
    }
  }
};

template <int Number, typename... Kinds>
struct group : choice<Kinds...> {
  static constexpr auto kNumber = Number;
};

// A group whose message also holds a member that all its events have.
template <int Number, typename Key, typename... Kinds>
struct keyed_group : group<Number, Kinds...> {
  static void write(encoder const& codec, auto const& value) {
    codec(Key::entry(Key::member(value)));
    choice<Kinds...>::write(codec, value);
  }
  static void read(decoder const& codec, std::vector<event>& out) {
    auto key = typename Key::type{};
    choice<Kinds...>::read(codec, out, Key::entry(key));
    (Kinds::template set_key<Key>(out.back(), key), ...);
  }
};

}  // namespace chepiao::field
