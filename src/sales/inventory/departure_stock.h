#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "sales/inventory/availability.h"
#include "sales/inventory/party.h"
#include "sales/inventory/seat_bits.h"
#include "sales/inventory/seat_place.h"
#include "sales/inventory/standing_room.h"
#include "sales/inventory/stretch.h"
#include "sales/inventory/together.h"

namespace chepiao {

// How a single seat is chosen among those free on the stretch.
enum class seat_policy : std::uint8_t {
  first_fit,  // the lowest index
  best_fit,   // the one with the least free time around the stretch: keeps long gaps whole
};

// One departure's seats x segments. Per class and segment a bitset over seats: counting and finding
// work on whole words, and take no memory. Used by the single writer only; readers see free_counts.
class departure_stock {
 public:
  using class_shape = free_counts::class_shape;

  // `formation`: the name of the coaches, where they are others than the timetable's.
  departure_stock(service_day,
                  std::uint16_t segments,
                  std::span<class_shape const>,
                  std::string formation = {});

  std::uint16_t segments() const { return segments_; }
  std::optional<std::size_t> class_position(place_class_id) const;
  std::uint16_t seats_in(std::size_t class_position) const;
  std::size_t classes() const { return classes_.size(); }
  place_class_id class_at(std::size_t position) const { return classes_[position].place_class; }

  bool is_free(std::size_t class_position, seat_index, stretch) const;
  std::uint16_t count_free(std::size_t class_position, stretch) const;
  // Bit i: seat i is taken somewhere on the stretch.
  std::vector<std::uint64_t> taken_mask(std::size_t class_position, stretch) const;

  // `wanted` seats for people who travel together: neighbours in one row, else one coach, else any.
  // `places` describes the class's seats in order; it may be empty (then any seats are chosen).
  // Nothing when fewer than `wanted` are free. CHECKs 1 <= wanted <= kPartyMax.
  std::optional<chosen_seats> choose(std::size_t class_position,
                                     stretch,
                                     std::size_t wanted,
                                     std::span<seat_place const> places,
                                     seat_policy) const;

  // Seats for a party with its wish, the n-th for its n-th member; together as choose_together()
  // says, a single seat as the policy chooses among those that meet the wish. Refuses sold_out;
  // wish_not_met when the wish is strict and no seats meet all of it. Those in `except` count as
  // taken.
  result<chosen_seats> choose(std::size_t class_position,
                              stretch,
                              party const&,
                              std::span<seat_place const> places,
                              seat_policy,
                              std::span<seat_index const> except = {}) const;

  // CHECK that the seat is free (taken) on all of the stretch.
  void take(std::size_t class_position, seat_index, stretch);
  void give(std::size_t class_position, seat_index, stretch);
  // As take(), for loading many seats: the readers' counts are wrong until recount().
  void take_uncounted(std::size_t class_position, seat_index, stretch);
  void recount();

  // How many more may stand on all of the stretch: the class's cap, less the most who stand on any
  // of its segments.
  std::uint16_t stand_free(std::size_t class_position, stretch) const;
  std::uint16_t standing_cap(std::size_t class_position) const;
  // CHECK that there is room for so many (that so many stand) on every segment of the stretch.
  void take_standing(std::size_t class_position, stretch, std::uint16_t people);
  void give_standing(std::size_t class_position, stretch, std::uint16_t people);

  // Only this part of the run is sold from now on, nothing when it is empty: readers see no free
  // seat beyond it. What is taken stays taken.
  void run_only(stretch part) { counts_->run_only(part); }

  void set_status(std::shared_ptr<departure_status const> status) {
    counts_->set_status(std::move(status));
  }

  void count_use(std::string const& product, stretch s, int step) {
    counts_->count_use(product, s, step);
  }

  std::string const& formation() const { return counts_->formation(); }

  // What readers see; kept exact by all of these.
  std::shared_ptr<free_counts const> counts() const { return counts_; }

  std::size_t memory_bytes() const;

 private:
  struct class_stock {
    place_class_id place_class{};
    seat_bits bits;
    std::unique_ptr<standing_room> standing;  // null: nobody may stand
  };

  seat_bits const& bits_of(std::size_t class_position) const;

  std::optional<chosen_seats> choose_any(seat_bits const&,
                                         stretch,
                                         party const&,
                                         std::span<seat_place const> places,
                                         seat_policy) const;
  standing_room& standing_in(std::size_t class_position);

  std::uint16_t segments_;
  std::vector<class_stock> classes_;
  std::shared_ptr<free_counts> counts_;
};

}  // namespace chepiao
