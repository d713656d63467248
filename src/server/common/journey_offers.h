#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "catalog/routing/planner.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/money.h"
#include "sales/availability/live_places.h"
#include "sales/inventory/availability.h"
#include "sales/offer/party.h"
#include "server/common/leg_text.h"
#include "server/common/outward_journey.h"

namespace chepiao::api {

struct leg_offer {
  service const* run = nullptr;
  formation const* coaches = nullptr;
  live_status status{};
  std::vector<class_offer> classes;        // as the formation has them
  std::optional<std::size_t> cheapest;     // of those with a fare and seats for the party
  product const* cheapest_fare = nullptr;  // in that class

  // Requires those two.
  fare_offer const& cheapest_offer() const {
    return *std::ranges::find(classes[cheapest.value()].fares, cheapest_fare, &fare_offer::fare);
  }
};

// A journey with what it costs now. Its own prices are after transfer fares, those of its legs
// before.
struct journey_offer {
  planned_journey way;
  std::vector<leg_offer> legs;
  // Of one adult who takes the cheapest class and fare of each leg; none when a leg has no class
  // left.
  std::optional<minor_units> price;
  std::optional<minor_units> child_price{};  // in the same classes; only on request
  std::optional<minor_units> total{};        // of a party, likewise
  // With several legs, what can be taken on all of them: the fewest seats, and the prices together.
  std::vector<class_offer> through_classes{};
};

std::vector<journey_offer> offers_of(live_places const&,
                                     fare_lister const&,
                                     availability const&,
                                     std::vector<planned_journey>,
                                     std::uint16_t passengers,
                                     bool with_child_prices = false,
                                     buying_party const* = nullptr,
                                     std::span<chosen_leg const> outward = {});

}  // namespace chepiao::api
