#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "catalog/fare/products.h"
#include "catalog/fare/tariff.h"
#include "retail/watch/watch_job.h"
#include "retail/watch/watch_options.h"
#include "sales/availability/live_places.h"
#include "sales/inventory/availability.h"

namespace chepiao {

// What could be bought at this moment.
struct watch_chance {
  std::size_t option = 0;                   // of those that were looked at
  std::size_t people = 0;                   // so many of the passengers, from the first on
  std::uint64_t version = 0;                // of the departures' counts
  std::array<bool, kWatchLegsMax> relay{};  // by leg: seats are changed on the way
};

// Looks at the live counts as a search does; for any thread, and one moment.
struct seat_finder {
  live_places places;
  availability const& seats;

  // The best liked option with room, at no more than the wish's price, that is on sale and was not
  // refused since its departures changed. Its expected times are within the wish's limits. With
  // `only`, it begins on that departure.
  std::optional<watch_chance> operator()(watch_wish const&,
                                         std::span<watch_option const>,
                                         std::optional<departure_id> only = {}) const;

  // What may be waited for instead, best liked first: trains that go just as wished and are on
  // sale, at no more than the wish's price, full; as many as one request may name.
  std::vector<wish_request> to_wait_for(watch_wish const&, std::span<watch_option const>) const;
};
inline constexpr auto kWatchRelayParts = std::uint8_t{2};

}  // namespace chepiao
