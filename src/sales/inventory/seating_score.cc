#include "sales/inventory/seating_score.h"

#include <algorithm>
#include <utility>

namespace chepiao {
namespace {

constexpr auto kPeopleInRow = 4;

struct row_of_seats {
  std::size_t first = 0;  // position among the seats
  std::size_t size = 0;
};
using rows_of_seats = boost::container::static_vector<row_of_seats, kTogetherMax>;

class scored {
 public:
  scored(std::span<seat_index const> seats, party const& p, std::span<seat_place const> places)
      : seats_{seats}, party_{p}, places_{places} {}

  seating_score score() const {
    auto const& first = at(0);
    auto const& last = at(seats_.size() - 1);
    auto out = seating_score{
        .lonely = lonely(), .unmet = unmet(), .astray = astray(), .together = together()};
    out.coaches = static_cast<std::uint16_t>(last.coach - first.coach);
    out.rows = static_cast<std::uint16_t>(out.coaches > 0 ? 0 : last.row - first.row);
    out.spread = static_cast<std::uint16_t>(std::to_underlying(seats_.back()) -
                                            std::to_underlying(seats_.front()));
    return out;
  }

  // Largest first.
  rows_of_seats rows() const {
    auto out = rows_of_seats{};
    for (auto i = std::size_t{0}; i < seats_.size(); ++i) {
      auto const same = i > 0 && at(i).coach == at(i - 1).coach && at(i).row == at(i - 1).row;
      if (!same) {
        out.push_back({.first = i, .size = 0});
      }
      ++out.back().size;
    }
    std::ranges::stable_sort(out, std::greater{}, &row_of_seats::size);
    return out;
  }

  struct lettered_seats {
    std::size_t met = 0;
    std::size_t base = 0;  // position of a seat whose row counts as row 1, or next_row
    bool base_is_second = false;
  };
  // The row that meets most letters when it counts as the first; a wish for the second row alone
  // is met by the row after one without seats as well.
  lettered_seats best_letters() const {
    auto best = lettered_seats{};
    for (auto base = std::size_t{0}; base < seats_.size(); ++base) {
      for (auto const second : {false, true}) {
        auto const met = static_cast<std::size_t>(std::ranges::count_if(
            party_.wish.letters,
            [&](auto const& wished) { return find_letter(wished, base, second) < seats_.size(); }));
        if (met > best.met) {
          best = {met, base, second};
        }
      }
    }
    return best;
  }
  // Position of the seat with that letter; how many there are when there is none.
  std::size_t find_letter(seat_wish::lettered wished, std::size_t base, bool base_is_second) const {
    auto const row = at(base).row + wished.row - (base_is_second ? 2 : 1);
    auto i = std::size_t{0};
    while (i < seats_.size() &&
           !(at(i).coach == at(base).coach && at(i).row == row && at(i).letter == wished.letter)) {
      ++i;
    }
    return i;
  }

 private:
  seat_place const& at(std::size_t i) const { return places_[std::to_underlying(seats_[i])]; }

  std::uint8_t lonely() const {
    if (!party_.is_family()) {
      return 0;
    }
    auto alone = std::size_t{0};
    auto const sizes = rows();
    for (auto i = party_.adults(); i < sizes.size(); ++i) {
      alone += sizes[i].size;
    }
    return static_cast<std::uint8_t>(alone);
  }

  std::uint8_t unmet() const {
    auto const& wish = party_.wish;
    auto out = wish.letters.empty() ? std::size_t{0} : wish.letters.size() - best_letters().met;
    for (auto k = std::size_t{0}; k < wish.kinds.size(); ++k) {
      auto const wished = std::size_t{wish.kinds[k]};
      if (wished == 0) {
        continue;
      }
      auto const got = static_cast<std::size_t>(std::ranges::count_if(seats_, [&](seat_index seat) {
        return is_kind(places_[std::to_underlying(seat)], place_kind{static_cast<std::uint8_t>(k)});
      }));
      out += wished - std::min(wished, got);
    }
    out += wish.same_coach > 0 && at(0).coach != at(seats_.size() - 1).coach ? 1 : 0;
    return static_cast<std::uint8_t>(out);
  }

  std::uint8_t astray() const {
    auto const wished = party_.wish.facing;
    if (wished == place_facing::unknown) {
      return 0;
    }
    return static_cast<std::uint8_t>(std::ranges::count_if(seats_, [&](seat_index seat) {
      auto const facing = places_[std::to_underlying(seat)].facing;
      return facing != place_facing::unknown && facing != wished;
    }));
  }

  closeness together() const {
    auto const& first = at(0);
    auto const& last = at(seats_.size() - 1);
    if (first.coach != last.coach) {
      return closeness::scattered;
    }
    if (first.row == last.row) {
      if (seats_.size() == 1 || is_berth(first.kind)) {
        return closeness::side_by_side;
      }
      // Seats rise, so neither columns nor sections come twice out of order.
      if (last.column - first.column + std::size_t{1} == seats_.size()) {
        return first.section == last.section ? closeness::side_by_side : closeness::across_aisle;
      }
    }
    return near_enough(last.row - first.row) ? closeness::near : closeness::same_coach;
  }

  bool near_enough(int rows_apart) const {
    if (rows_apart <= 1) {
      return true;
    }
    return rows_apart <= (static_cast<int>(seats_.size()) - 1) / kPeopleInRow;
  }

  std::span<seat_index const> seats_;
  party const& party_;
  std::span<seat_place const> places_;
};

chosen_seats family_seats(std::span<seat_index const> seats, party const& p, scored const& s) {
  auto for_adults = chosen_seats{};
  auto others = chosen_seats{};
  for (auto const& row : s.rows()) {
    for (auto i = row.first; i < row.first + row.size; ++i) {
      auto const keeps_company = i == row.first && for_adults.size() < p.adults();
      (keeps_company ? for_adults : others).push_back(seats[i]);
    }
  }
  // Children take the first of the others: those in rows with an adult.
  for_adults.insert(for_adults.end(), others.begin() + static_cast<std::ptrdiff_t>(p.children()),
                    others.end());
  auto out = chosen_seats{};
  auto adult = for_adults.begin();
  auto child = others.begin();
  for (auto i = std::size_t{0}; i < p.size; ++i) {
    out.push_back(p.needs_company[i] ? *child++ : *adult++);
  }
  return out;
}

chosen_seats lettered_seats(std::span<seat_index const> seats, party const& p, scored const& s) {
  auto const best = s.best_letters();
  auto out = chosen_seats(p.size, seats.front());
  auto seated = std::bitset<kTogetherMax>{};
  auto used = std::bitset<kTogetherMax>{};
  for (auto i = std::size_t{0}; i < std::min(p.size, p.wish.letters.size()); ++i) {
    auto const at = s.find_letter(p.wish.letters[i], best.base, best.base_is_second);
    if (at < seats.size()) {
      out[i] = seats[at];
      seated.set(i);
      used.set(at);
    }
  }
  auto next = std::size_t{0};
  for (auto i = std::size_t{0}; i < p.size; ++i) {
    if (!seated[i]) {
      while (used[next]) ++next;
      out[i] = seats[next++];
    }
  }
  return out;
}

}  // namespace

bool is_kind(seat_place const& place, place_kind wished) {
  return place.kind == wished ||
         (wished == place_kind::middle && place.kind == place_kind::middle_berth);
}

seating_score score_of(std::span<seat_index const> seats,
                       party const& p,
                       std::span<seat_place const> places) {
  return scored{seats, p, places}.score();
}

chosen_seats seated(std::span<seat_index const> seats,
                    party const& p,
                    std::span<seat_place const> places) {
  auto const s = scored{seats, p, places};
  if (p.is_family()) {
    return family_seats(seats, p, s);
  }
  if (!p.wish.letters.empty()) {
    return lettered_seats(seats, p, s);
  }
  return {seats.begin(), seats.end()};
}

}  // namespace chepiao
