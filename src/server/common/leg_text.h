#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/fare/tariff.h"
#include "catalog/timetable/local_offsets.h"
#include "catalog/timetable/search.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "sales/availability/live_status.h"
#include "sales/availability/place_counts.h"
#include "sales/offer/sale_start.h"
#include "server/common/fare_offers.h"
#include "server/common/wire_names.h"

// What answers to searches say about one leg.

namespace chepiao::api {

// What a class costs an adult on a stretch, and how many seats it has left there.
struct class_offer {
  place_class_id place_class{};
  std::uint16_t available = 0;
  std::optional<minor_units> price;  // none: no fare, so that it cannot be bought
  std::optional<std::uint16_t> standing = std::nullopt;  // none: the class lets nobody stand
  std::optional<minor_units> child_price = std::nullopt;  // only on request
  std::vector<fare_offer> fares = {};
  std::optional<minor_units> total = std::nullopt;  // of a party, at the default fare

  // The cheapest fare that is left for so many adults; null if there is none.
  fare_offer const* cheapest_fare(int adults) const;
};

inline std::int64_t minutes_between(instant from, instant to) {
  return std::chrono::duration_cast<std::chrono::minutes>(to - from).count();
}

// At the standard fare, and without `fares`.
class_offer offer_of(point_of_sale const&, offered_leg const&, place_counts const&);

// {"class":"second",...,"available":4,"price":{...}}
void append_offer(std::string&, wire_names const&, currency const&, class_offer const&);

// ,"child_price":{...} if there is one.
void append_child_price(std::string&, std::optional<minor_units>, currency const&);

// The fields of append_leg_status, and "sales_closed".
void append_live_status(std::string&,
                        live_status const&,
                        direct_journey const&,
                        seconds departs_offset,
                        seconds arrives_offset);

// {"departure_id":...,"distance_km":12 without the closing brace. `day` is the departure's, as
// to_compact_text says it.
void append_leg_open(std::string&,
                     wire_names const&,
                     service const&,
                     direct_journey const&,
                     live_status const&,
                     std::string_view day,
                     sale_start const&,
                     local_offsets&);

}  // namespace chepiao::api
