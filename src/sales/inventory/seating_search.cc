#include "sales/inventory/seating_search.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "platform/base/check.h"

namespace chepiao {
namespace {

constexpr auto kRowsNear = 3;  // the most that people who are near each other sit apart

}  // namespace

seating_search::seating_search(std::span<seat_index const> free,
                               party const& p,
                               std::span<seat_place const> places)
    : free_{free}, party_{p}, places_{places} {
  for (auto i = std::size_t{0}; i < free.size(); ++i) {
    auto const& here = place(free[i]);
    if (rows_.empty() || rows_.back().place->coach != here.coach ||
        rows_.back().place->row != here.row) {
      rows_.push_back({.first = i, .last = i, .place = &here});
    }
    ++rows_.back().last;
  }
}

std::span<seating_search::row const> seating_search::coach_from(std::size_t first_row) const {
  auto end = first_row;
  while (end < rows_.size() && rows_[end].place->coach == rows_[first_row].place->coach) {
    ++end;
  }
  return std::span{rows_}.subspan(first_row, end - first_row);
}

void seating_search::offer(chosen_seats const& rising) {
  auto const score = score_of(rising, party_, places_);
  if (best_.empty() || score < best_score_) {
    best_ = rising;
    best_score_ = score;
  }
}

chosen_seats seating_search::best() {
  offer_closest();
  auto const& wish = party_.wish;
  if (!wish.letters.empty()) {
    offer_letters();
  } else if (!wish.is_empty() && !is_done()) {
    offer_rows_for_kinds();
  }
  if (party_.is_family() && best_score_.lonely > 0) {
    for (auto first = std::size_t{0}; first < rows_.size();) {
      auto const coach = coach_from(first);
      offer_families(coach);
      first += coach.size();
    }
    offer_families(rows_);
  }
  CHECK(best_.size() == party_.size);
  return best_;
}

// Seats rise by coach, row and column: whichever seats are closest, none free lies between them.
void seating_search::offer_closest() {
  for (auto i = std::size_t{0}; i + party_.size <= free_.size() && !is_done(); ++i) {
    auto const part = free_.subspan(i, party_.size);
    offer({part.begin(), part.end()});
  }
}

// More rows than needed to hold the party may hold more of what it wishes.
void seating_search::offer_rows_for_kinds() {
  for (auto first = std::size_t{0}; first < rows_.size() && !is_done(); ++first) {
    auto const coach = coach_from(first);
    for (auto const& last : coach) {
      auto const pool = between(coach.front().first, last.last);
      if (pool.size() < party_.size) {
        continue;
      }
      auto const chosen = served(pool);
      offer(chosen);
      if (score_of(chosen, party_, places_).is_wish_met()) {
        break;
      }
    }
  }
  offer(served(free_));
}

bool seating_search::is_astray(seat_index seat) const {
  auto const wished = party_.wish.facing;
  auto const facing = place(seat).facing;
  return wished != place_facing::unknown && facing != place_facing::unknown && facing != wished;
}

chosen_seats seating_search::served(std::span<seat_index const> pool) const {
  auto out = chosen_seats{};
  auto const is_chosen = [&](seat_index seat) { return std::ranges::find(out, seat) != out.end(); };
  auto const add = [&](std::size_t most, auto const& fits) {
    for (auto const facing_away : {false, true}) {
      for (auto const seat : pool) {
        if (most == 0 || out.size() == party_.size) {
          return;
        }
        if (is_astray(seat) == facing_away && fits(place(seat)) && !is_chosen(seat)) {
          out.push_back(seat);
          --most;
        }
      }
    }
  };
  for (auto k = std::size_t{0}; k < party_.wish.kinds.size(); ++k) {
    auto const kind = place_kind{static_cast<std::uint8_t>(k)};
    add(party_.wish.of(kind), [&](auto const& p) { return is_kind(p, kind); });
  }
  add(party_.size, [](auto const&) { return true; });
  std::ranges::sort(out);
  return out;
}

void seating_search::offer_letters() {
  for (auto first = std::size_t{0}; first < rows_.size();) {
    auto const coach = coach_from(first);
    for (auto base = std::size_t{0}; base < coach.size(); ++base) {
      offer_letters(coach, base, coach[base].place->row);
      offer_letters(coach, base, coach[base].place->row - 1);
    }
    first += coach.size();
  }
}

// What the letters name when the row of that number counts as the first, and others close to it.
void seating_search::offer_letters(std::span<row const> coach, std::size_t base, int base_number) {
  auto const named = named_seats(coach.subspan(base), base_number);
  auto const unmet = party_.wish.letters.size() - named.size();
  if (named.empty() || unmet > best_score_.unmet + std::size_t{best_score_.lonely}) {
    return;
  }
  if (named.size() == party_.size) {
    offer(named);
    return;
  }
  auto const farthest = coach[base].place->row - kRowsNear;
  for (auto first = std::size_t{0}; first <= base; ++first) {
    if (first > 0 && coach[first].place->row < farthest) {
      continue;
    }
    for (auto last = base; last < coach.size(); ++last) {
      auto const pool = between(coach[first].first, coach[last].last);
      if (pool.size() >= party_.size && std::ranges::includes(pool, named)) {
        offer(with_others(named, pool));
        break;
      }
    }
  }
  offer(with_others(named, closest_to(named.front())));
}

// In the first two rows, of which the first has that number or is the one after it.
chosen_seats seating_search::named_seats(std::span<row const> rows, int base_number) const {
  auto out = chosen_seats{};
  for (auto const& r : rows.first(std::min<std::size_t>(rows.size(), 2))) {
    for (auto const seat : between(r.first, r.last)) {
      auto const& here = place(seat);
      auto const is_named = std::ranges::any_of(party_.wish.letters, [&](auto const& wished) {
        return here.row == base_number + wished.row - 1 && here.letter == wished.letter;
      });
      if (is_named && out.size() < party_.size) {
        out.push_back(seat);
      }
    }
  }
  return out;
}

// As many free seats around this one as certainly are enough.
std::span<seat_index const> seating_search::closest_to(seat_index seat) const {
  auto const at = static_cast<std::size_t>(std::ranges::lower_bound(free_, seat) - free_.begin());
  auto const first = at + party_.size > free_.size() ? free_.size() - party_.size : at;
  return free_.subspan(first, party_.size);
}

chosen_seats seating_search::with_others(chosen_seats out, std::span<seat_index const> pool) const {
  auto const named = out.size();
  for (auto i = std::size_t{0}; i < pool.size() && out.size() < party_.size; ++i) {
    if (std::ranges::find(out.begin(), out.begin() + static_cast<std::ptrdiff_t>(named), pool[i]) ==
        out.begin() + static_cast<std::ptrdiff_t>(named)) {
      out.push_back(pool[i]);
    }
  }
  std::ranges::sort(out);
  return out;
}

// An adult in each of the rows with most room, children around them: no other way leaves fewer
// children alone.
void seating_search::offer_families(std::span<row const> among) {
  auto seats = std::size_t{0};
  for (auto const& r : among) {
    seats += r.size();
  }
  if (seats < party_.size) {
    return;
  }
  auto sorted = std::vector<row>{among.begin(), among.end()};
  std::ranges::stable_sort(sorted, std::greater{}, &row::size);
  auto out = chosen_seats{};
  for (auto const& r : sorted) {
    auto const n = std::min(r.size(), party_.size - out.size());
    auto const part = between(r.first, r.first + n);
    out.insert(out.end(), part.begin(), part.end());
  }
  std::ranges::sort(out);
  offer(out);
}

}  // namespace chepiao
