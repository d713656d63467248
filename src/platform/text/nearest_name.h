#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

// Suggestions for misspelt names.

namespace chepiao {

// The number of code points to insert, delete, replace or swap with a neighbour to turn one text
// into the other. Returns `limit + 1` when it is more than `limit`.
std::size_t edit_distance(std::string_view a, std::string_view b, std::size_t limit);

// The distance between a name and a known one, ignoring case, accents and width. Nothing when they
// are too far apart for a suggestion to help.
std::optional<std::size_t> name_distance(std::string_view name, std::string_view known);

// The known name that is nearest to `name`, the first of equals; nothing when none is near.
template <typename Names>
std::optional<std::string> nearest_name(std::string_view name, Names const& known_names) {
  auto nearest = std::optional<std::string>{};
  auto least = std::size_t{0};
  for (auto const& known : known_names) {
    auto const distance = name_distance(name, known);
    if (distance && (!nearest || *distance < least)) {
      nearest = std::string{known};
      least = *distance;
    }
  }
  return nearest;
}

// The end of a message about an unknown name: `; did you mean "stop_name"?`, or empty.
template <typename Names>
std::string did_you_mean(std::string_view name, Names const& known_names) {
  auto const nearest = nearest_name(name, known_names);
  return nearest ? "; did you mean \"" + *nearest + "\"?" : std::string{};
}

}  // namespace chepiao
