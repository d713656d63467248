#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "sales/event/event.h"
#include "sim/railway.h"

namespace chepiao::sim {

// Seats by segments, each taken or not: what a child could check.
class seat_grid {
 public:
  explicit seat_grid(railway const& r) : railway_{&r} {}

  // 0: no such class on it.
  std::uint16_t seats(departure_id, place_class_id) const;
  // It is run with the coaches of another line, empty; whoever travels is to be taken again.
  void restock(departure_id, std::uint32_t line);
  // The line whose coaches it has.
  std::uint32_t coaches(departure_id) const;
  bool is_restocked(departure_id id) const { return coaches_.contains(id); }

  bool is_free(
      departure_id, place_class_id, std::uint16_t seat, std::uint16_t from, std::uint16_t to) const;
  std::uint16_t free(departure_id, place_class_id, std::uint16_t from, std::uint16_t to) const;

  // How many segments around the stretch the seat is free as well, without a break.
  std::uint16_t slack(
      departure_id, place_class_id, std::uint16_t seat, std::uint16_t from, std::uint16_t to) const;

  // How many more may stand on all of the stretch, of so many at once.
  std::uint16_t standing(
      departure_id, place_class_id, std::uint16_t from, std::uint16_t to, std::uint16_t cap) const;

  // Throw wrong when the seat does not exist, or is not free (taken) on all of the stretch. Who
  // stands is counted, who sits on a lap takes nothing.
  void take(held_ticket const&);
  void give(held_ticket const&);

 private:
  void turn(held_ticket const&, std::uint8_t before, std::uint8_t after);
  void stand(held_ticket const&, int people);

  railway const* railway_;
  std::map<std::pair<departure_id, place_class_id>, std::vector<std::vector<std::uint8_t>>> rows_;
  std::map<std::pair<departure_id, place_class_id>, std::vector<int>> standing_;
  std::map<departure_id, std::uint32_t> coaches_;  // where they are others than the line's own
};

}  // namespace chepiao::sim
