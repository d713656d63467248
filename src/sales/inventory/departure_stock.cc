#include "sales/inventory/departure_stock.h"

#include <algorithm>
#include <array>
#include <bit>
#include <tuple>
#include <utility>

#include "platform/base/check.h"
#include "sales/inventory/best_fit.h"
#include "sales/inventory/refusals.h"
#include "sales/inventory/seating_score.h"

namespace chepiao {
namespace {

chosen_seats just(seat_index seat) {
  auto seats = chosen_seats{};
  seats.push_back(seat);
  return seats;
}

std::optional<chosen_seats> group(seat_bits const& bits,
                                  stretch s,
                                  party const& people,
                                  std::span<seat_place const> places) {
  auto const wanted = people.size;
  std::array<std::uint64_t, seat_bits::kWordsMax> free;  // on the stack: 8 KB
  auto count = std::size_t{0};
  bits.visit_free(s, [&](std::size_t word, std::uint64_t seats) {
    free[word] = seats;
    count += static_cast<std::size_t>(std::popcount(seats));
    return true;
  });
  if (count < wanted) {
    return std::nullopt;
  }
  return choose_together(std::span{free}.first(bits.words()), people, places);
}

std::size_t length(stretch s) {
  return static_cast<std::size_t>(std::to_underlying(s.to) - std::to_underlying(s.from));
}

// For one person: as the policy chooses among the seats that serve the wish best.
std::optional<chosen_seats> wished_seat(seat_bits const& bits,
                                        stretch s,
                                        party const& person,
                                        std::span<seat_place const> places,
                                        seat_policy policy) {
  auto best = std::optional<seat_index>{};
  auto best_cost = std::tuple{0, 0, std::size_t{0}};
  bits.visit_free(s, [&](std::size_t word, std::uint64_t free) {
    for (; free != 0; free &= free - 1) {
      auto const seat = seat_index{static_cast<std::uint16_t>(
          word * seat_bits::kWordBits + static_cast<std::size_t>(std::countr_zero(free)))};
      auto const score = score_of(std::span{&seat, 1}, person, places);
      auto const gap = policy == seat_policy::best_fit ? length(bits.gap_around(seat, s)) : 0;
      auto const cost = std::tuple{int{score.unmet}, int{score.astray}, gap};
      if (!best || cost < best_cost) {
        best = seat;
        best_cost = cost;
      }
    }
    return true;
  });
  return best ? std::optional{just(*best)} : std::nullopt;
}

bool is_met(party const& people, chosen_seats seats, std::span<seat_place const> places) {
  if (people.wish.is_empty() || places.empty()) {
    return people.wish.is_empty();
  }
  std::ranges::sort(seats);
  return score_of(seats, people, places).is_wish_met();
}

// The free seats that lie closest together in the class's order.
std::optional<chosen_seats> closest_run(seat_bits const& bits, stretch s, std::size_t wanted) {
  auto free = std::vector<std::uint16_t>{};
  for (auto seat = std::uint16_t{0}; seat < bits.seats(); ++seat) {
    if (bits.is_free(seat_index{seat}, s)) {
      free.push_back(seat);
    }
  }
  if (free.size() < wanted) {
    return std::nullopt;
  }
  auto const span_from = [&](std::size_t first) { return free[first + wanted - 1] - free[first]; };
  auto best = std::size_t{0};
  for (auto first = std::size_t{1}; first + wanted <= free.size(); ++first) {
    best = span_from(first) < span_from(best) ? first : best;
  }
  auto out = chosen_seats{};
  for (auto const seat : std::span{free}.subspan(best, wanted)) {
    out.push_back(seat_index{seat});
  }
  return out;
}

}  // namespace

departure_stock::departure_stock(service_day day,
                                 std::uint16_t segments,
                                 std::span<class_shape const> classes,
                                 std::string formation)
    : segments_{segments},
      counts_{
          std::make_shared<free_counts>(day,
                                        segments,
                                        std::vector<class_shape>{classes.begin(), classes.end()},
                                        std::move(formation))} {
  classes_.reserve(classes.size());
  for (auto const& shape : classes) {
    classes_.push_back({.place_class = shape.place_class,
                        .bits = {segments, shape.seats},
                        .standing = shape.standing > 0
                                        ? std::make_unique<standing_room>(segments, shape.standing)
                                        : nullptr});
  }
}

seat_bits const& departure_stock::bits_of(std::size_t class_position) const {
  CHECK(class_position < classes_.size());
  return classes_[class_position].bits;
}

std::optional<std::size_t> departure_stock::class_position(place_class_id id) const {
  auto const found = std::ranges::find(classes_, id, &class_stock::place_class);
  if (found == classes_.end()) {
    return std::nullopt;
  }
  return static_cast<std::size_t>(found - classes_.begin());
}

std::uint16_t departure_stock::seats_in(std::size_t class_position) const {
  return bits_of(class_position).seats();
}

bool departure_stock::is_free(std::size_t class_position, seat_index seat, stretch s) const {
  return bits_of(class_position).is_free(seat, s);
}

std::uint16_t departure_stock::count_free(std::size_t class_position, stretch s) const {
  CHECK(s.from < s.to && std::to_underlying(s.to) <= segments_);
  auto count = std::size_t{0};
  bits_of(class_position).visit_free(s, [&](std::size_t, std::uint64_t free) {
    count += static_cast<std::size_t>(std::popcount(free));
    return true;
  });
  return static_cast<std::uint16_t>(count);
}

std::vector<std::uint64_t> departure_stock::taken_mask(std::size_t class_position,
                                                       stretch s) const {
  CHECK(s.from < s.to && std::to_underlying(s.to) <= segments_);
  auto const& bits = bits_of(class_position);
  auto mask = std::vector<std::uint64_t>(bits.words());
  for (auto segment = std::size_t{std::to_underlying(s.from)}; segment < std::to_underlying(s.to);
       ++segment) {
    for (auto w = std::size_t{0}; w < mask.size(); ++w) {
      mask[w] |= bits.taken(segment, w);
    }
  }
  return mask;
}

std::optional<chosen_seats> departure_stock::choose(std::size_t class_position,
                                                    stretch s,
                                                    std::size_t wanted,
                                                    std::span<seat_place const> places,
                                                    seat_policy policy) const {
  return choose_any(bits_of(class_position), s, {.size = wanted}, places, policy);
}

std::optional<chosen_seats> departure_stock::choose_any(seat_bits const& bits,
                                                        stretch s,
                                                        party const& people,
                                                        std::span<seat_place const> places,
                                                        seat_policy policy) const {
  CHECK(people.size > 0 && people.size <= kPartyMax);
  CHECK(s.from < s.to && std::to_underlying(s.to) <= segments_);
  CHECK(places.empty() || places.size() == bits.seats());
  if (people.size > kTogetherMax) {
    return closest_run(bits, s, people.size);
  }
  if (people.size > 1) {
    return group(bits, s, people, places);
  }
  auto const one = policy == seat_policy::best_fit ? best_fit(bits, s) : first_fit(bits, s);
  return one ? std::optional{just(*one)} : std::nullopt;
}

result<chosen_seats> departure_stock::choose(std::size_t class_position,
                                             stretch s,
                                             party const& people,
                                             std::span<seat_place const> places,
                                             seat_policy policy,
                                             std::span<seat_index const> except) const {
  auto reduced = std::optional<seat_bits>{};
  for (auto const seat : except) {
    if (!reduced) reduced = bits_of(class_position);
    if (reduced->is_free(seat, s)) reduced->take(seat, s);
  }
  auto const& bits = reduced ? *reduced : bits_of(class_position);
  auto const chosen = people.size == 1 && !people.wish.is_empty() && !places.empty()
                          ? wished_seat(bits, s, people, places, policy)
                          : choose_any(bits, s, people, places, policy);
  if (!chosen) return refuse(refusal_code::sold_out);
  if (people.wish.how == seat_wish::force::strictly &&
      (people.size > kTogetherMax || !is_met(people, *chosen, places))) {
    return refuse(refusal_code::wish_not_met);
  }
  return *chosen;
}

void departure_stock::take(std::size_t class_position, seat_index seat, stretch s) {
  CHECK(class_position < classes_.size());
  auto& bits = classes_[class_position].bits;
  bits.take(seat, s);
  counts_->take(class_position, bits.gap_around(seat, s), s);
}

void departure_stock::take_uncounted(std::size_t class_position, seat_index seat, stretch s) {
  CHECK(class_position < classes_.size());
  classes_[class_position].bits.take(seat, s);
}

void departure_stock::recount() {
  for (auto position = std::size_t{0}; position < classes_.size(); ++position) {
    counts_->recount(position, classes_[position].bits);
  }
}

void departure_stock::give(std::size_t class_position, seat_index seat, stretch s) {
  CHECK(class_position < classes_.size());
  auto& bits = classes_[class_position].bits;
  bits.give(seat, s);
  counts_->give(class_position, bits.gap_around(seat, s), s);
}

std::uint16_t departure_stock::standing_cap(std::size_t class_position) const {
  CHECK(class_position < classes_.size());
  auto const& room = classes_[class_position].standing;
  return room != nullptr ? room->cap() : 0;
}

std::uint16_t departure_stock::stand_free(std::size_t class_position, stretch s) const {
  CHECK(class_position < classes_.size());
  CHECK(s.from < s.to && std::to_underlying(s.to) <= segments_);
  auto const& room = classes_[class_position].standing;
  return room != nullptr ? room->free(s) : 0;
}

standing_room& departure_stock::standing_in(std::size_t class_position) {
  CHECK(class_position < classes_.size() && classes_[class_position].standing != nullptr);
  return *classes_[class_position].standing;
}

void departure_stock::take_standing(std::size_t class_position, stretch s, std::uint16_t people) {
  auto& room = standing_in(class_position);
  room.take(s, people);
  counts_->stand(class_position, s, room.free_by_segment());
}

void departure_stock::give_standing(std::size_t class_position, stretch s, std::uint16_t people) {
  auto& room = standing_in(class_position);
  room.give(s, people);
  counts_->stand(class_position, s, room.free_by_segment());
}

std::size_t departure_stock::memory_bytes() const {
  auto bytes = sizeof *this + counts_->memory_bytes();
  for (auto const& c : classes_) {
    bytes += sizeof c + c.bits.memory_bytes();
    bytes += c.standing != nullptr ? c.standing->memory_bytes() : 0;
  }
  return bytes;
}

}  // namespace chepiao
