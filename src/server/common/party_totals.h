#pragma once

#include <optional>
#include <span>
#include <utility>
#include <vector>

#include <boost/container/small_vector.hpp>

#include "sales/offer/live_leg.h"
#include "sales/offer/party.h"
#include "server/common/journey_offers.h"

namespace chepiao::api {

// What one party would pay for the journeys of a search. For one thread; its arguments outlive it.
class party_totals {
 public:
  party_totals(point_of_sale const&,
               availability const&,
               buying_party const&,
               std::span<chosen_leg const> outward);

  // Adds the totals of a journey's classes and fares, and makes its cheapest choice the party's.
  // They include the outward journey. The legs of a journey with changes are each priced as if
  // bought alone, without the promo code, and with the passes that are valid there.
  void add_to(journey_offer&);

 private:
  // Most trains of a search cost the same. Without extras and passes, a total depends on the train
  // only through these.
  struct ride_fares {
    product const* fare = nullptr;
    bool has_promo = false;
    service_day day{};
    std::pair<station_id, station_id> stations{};
    place_class_id place_class{};
    minor_units adult_price{};
    boost::container::small_vector<minor_units, 4> other_types{};  // their standard fares

    friend bool operator==(ride_fares const&, ride_fares const&) = default;
  };

  void add_to_class(buying_party const&, std::span<offered_leg const>, class_offer&);
  std::optional<minor_units> total_of(buying_party const&,
                                      std::span<offered_leg const>,
                                      std::span<product const* const> fares) const;
  std::optional<ride_fares> fares_on(buying_party const&, std::span<offered_leg const>) const;

  point_of_sale const& at_;
  availability const& seats_;
  buying_party const& people_;
  result<priced_route> outward_;
  bool is_plain_;  // no outward journey, and nobody has an extra or a pass
  std::vector<passenger_ref const*> other_types_;  // one of each type but adults
  std::vector<std::pair<ride_fares, std::optional<minor_units>>> known_;
};

}  // namespace chepiao::api
