#pragma once

#include <cstdint>

#include "retail/order_notices/guest_link.h"
#include "sales/event/event.h"
#include "sales/live_catalog/itinerary_of.h"
#include "test/support/small_world.h"

namespace chepiao::test {

// G1 from Aton to Bton, G2 from there to Cton.
inline small_world two_trains() {
  auto world = small_world{};
  world.add({.number = "G1",
             .stops = {"Aton", "Bton"},
             .classes = {{.code = "second", .seats = 4}},
             .departs_s = 8 * 3600});
  world.add({.number = "G2",
             .stops = {"Bton", "Cton"},
             .classes = {{.code = "second", .seats = 4}},
             .departs_s = 10 * 3600});
  world.finish();
  return world;
}

inline departure_opened opening_today(small_world const& world, std::uint32_t service) {
  return {.departure = {.service = service_id{service}, .day = kToday},
          .stops = 2,
          .classes = {},
          .route = itinerary_of(world.schedule, world.schedule.services.at(service), kToday)};
}

inline held_ticket ticket_from_to(std::uint32_t service, std::uint16_t from, std::uint16_t to) {
  return {.passenger = passenger_id{7},
          .document = document_hash{8},
          .departure = {.service = service_id{service}, .day = kToday},
          .from = stop_index{from},
          .to = stop_index{to},
          .price = minor_units{1'000},
          .coach = "01",
          .label = "01A"};
}

// Everybody is a guest called Ines.
inline buyer_lookup guest_buyers() {
  return {.name = [](passenger_id, order_id) { return "Ines"; },
          .link = [](auto const&...) { return booking_link{"https://rail.example/#token", true}; }};
}

}  // namespace chepiao::test
