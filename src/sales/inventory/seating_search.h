#pragma once

#include <span>
#include <vector>

#include "sales/inventory/party.h"
#include "sales/inventory/seat_place.h"
#include "sales/inventory/seating_score.h"

namespace chepiao {

// The free seats with the best score for a party. Looks at the sets that can be the best of their
// kind only: neighbours in a row, the closest ones, what serves the wish within some rows, families
// by rows. Private to this room.
class seating_search {
 public:
  // Requires rising free seats, at least as many as the party has people; all outlive this.
  seating_search(std::span<seat_index const> free,
                 party const&,
                 std::span<seat_place const> places);

  chosen_seats best();

 private:
  // Free seats of one row: positions in free_.
  struct row {
    std::size_t first = 0;
    std::size_t last = 0;  // not in it
    seat_place const* place = nullptr;
    std::size_t size() const { return last - first; }
  };

  seat_place const& place(seat_index seat) const { return places_[std::to_underlying(seat)]; }
  std::span<seat_index const> between(std::size_t first, std::size_t last) const {
    return free_.subspan(first, last - first);
  }
  std::span<row const> coach_from(std::size_t first_row) const;

  bool is_done() const { return !best_.empty() && best_score_.is_perfect(); }
  void offer(chosen_seats const& rising);

  void offer_closest();
  void offer_rows_for_kinds();
  void offer_letters();
  void offer_letters(std::span<row const> coach, std::size_t base, int base_number);
  chosen_seats named_seats(std::span<row const>, int base_number) const;
  std::span<seat_index const> closest_to(seat_index) const;
  chosen_seats with_others(chosen_seats named, std::span<seat_index const> pool) const;
  void offer_families(std::span<row const>);

  // Out of the pool, which has enough: what the wish counts, then any.
  chosen_seats served(std::span<seat_index const> pool) const;
  bool is_astray(seat_index) const;

  std::span<seat_index const> free_;
  party const& party_;
  std::span<seat_place const> places_;
  std::vector<row> rows_;
  chosen_seats best_;
  seating_score best_score_;
};

}  // namespace chepiao
