#pragma once

#include <cstdint>
#include <vector>

#include "sim/history.h"

// The simulator's scenarios in which random catalog versions are activated during sales.

namespace chepiao::sim::catalog {

// What most steps are about: versions, bookings with several legs and their disruptions, or
// products (sim/products).
enum class theme : std::uint8_t { catalog, journeys, products };

// Each step draws from a generator of its own, so any steps can be left out of a story.
struct story {
  theme about{};
  std::uint64_t seed = 0;
  std::vector<std::uint64_t> steps;  // their numbers
};

story whole_story(theme, std::uint64_t seed, std::uint64_t steps);

// Throws `wrong`, and whatever the product throws. With `prints`, each step goes to standard output
// before it is played.
history play(story const&, bool prints = false);

// Drops steps for as long as the story fails in the same way. Requires a story that fails.
story shrink(story);

}  // namespace chepiao::sim::catalog
