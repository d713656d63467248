#include <algorithm>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "catalog/fare/seat_names.h"
#include "sales/booking/decide.h"
#include "sales/booking/departures/blocked_seats.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/state/announcement.h"

namespace chepiao {
namespace {

using class_seat = std::pair<place_class_id, seat_index>;

stop_index stop_number(std::size_t n) {
  return stop_index{static_cast<std::uint16_t>(n)};
}

std::vector<class_seat> seats_called(formation const& coaches, named_seat const& name) {
  auto out = std::vector<class_seat>{};
  for (auto const& of : coaches.classes) {
    for (auto i = std::size_t{0}; i < of.seats.size(); ++i) {
      auto const& each = of.seats[i];
      if ((name.label.empty() || each.label == name.label) &&
          coaches.coaches[each.coach].number == name.coach) {
        out.emplace_back(of.place_class, seat_index{static_cast<std::uint16_t>(i)});
      }
    }
  }
  return out;
}

// The blocked segments of each seat, while a command changes them.
class block_map {
 public:
  block_map(departure_row const* row, std::size_t segments) : row_{row}, segments_{segments} {
    for (auto i = std::size_t{0}; row != nullptr && i < row->blocks.size(); ++i) {
      auto const& each = row->blocks[i];
      auto& flags = flags_of({each.place_class, each.seat});
      std::fill(flags.begin() + std::to_underlying(each.from),
                flags.begin() + std::to_underlying(each.to), true);
    }
  }

  // Leaves out the segments on which the seat is held or sold; false if there are any.
  bool set(class_seat which, std::size_t from, std::size_t to, bool blocked) {
    auto& flags = flags_of(which);
    auto is_complete = true;
    for (auto i = from; i < to; ++i) {
      if (flags[i] == blocked) {
        continue;
      }
      if (blocked && is_taken(which, i)) {
        is_complete = false;
      } else {
        flags[i] = blocked;
        is_changed_ = true;
      }
    }
    return is_complete;
  }

  bool is_changed() const { return is_changed_; }

  std::vector<seat_block> blocks(formation const& coaches) const {
    auto out = std::vector<seat_block>{};
    for (auto const& [which, flags] : by_seat_) {
      auto const& printed = coaches.find(which.first)->seats[std::to_underlying(which.second)];
      for (auto i = std::size_t{0}; i < segments_; ++i) {
        if (flags[i] && (i == 0 || !flags[i - 1])) {
          out.push_back({.place_class = which.first,
                         .seat = which.second,
                         .from = stop_number(i),
                         .to = {},
                         .coach = coaches.coaches[printed.coach].number,
                         .label = printed.label});
        }
        if (flags[i]) {
          out.back().to = stop_number(i + 1);
        }
      }
    }
    return out;
  }

 private:
  std::vector<bool>& flags_of(class_seat which) {
    return by_seat_.try_emplace(which, segments_, false).first->second;
  }

  bool is_taken(class_seat which, std::size_t segment) const {
    return row_ != nullptr &&
           !row_->stock->is_free(row_->stock->class_position(which.first).value(), which.second,
                                 {stop_number(segment), stop_number(segment + 1)});
  }

  departure_row const* row_;
  std::size_t segments_;
  std::map<class_seat, std::vector<bool>> by_seat_;
  bool is_changed_ = false;
};

// `leaving` are the stations at which the command's segments begin.
void note_coach(std::vector<blocked_coach>& all,
                named_seat const& name,
                std::span<station_id const> leaving,
                bool blocked) {
  auto own = std::ranges::find_if(
      all, [&](blocked_coach const& each) { return is_same_number(each.coach, name.coach); });
  if (!name.label.empty()) {
    if (own == all.end()) return;
    std::erase(own->released, name.label);
    if (!blocked)
      own->released.insert(std::ranges::lower_bound(own->released, name.label), name.label);
    return;
  }
  if (own == all.end()) own = all.insert(own, {.coach = name.coach, .leaving = {}});
  std::erase_if(own->leaving, [&](station_id at) { return std::ranges::count(leaving, at) > 0; });
  if (blocked) {
    own->leaving.insert(own->leaving.end(), leaving.begin(), leaving.end());
    std::ranges::sort(own->leaving);
    own->released.clear();
  }
  if (own->leaving.empty()) all.erase(own);
}

}  // namespace

seats_blocked block_free_seats(sale const& s, departure_row const& row) {
  auto out = seats_blocked{row.id, row.blocks, row.blocked_coaches};
  auto const& schedule = s.rules.schedule;
  auto const* const train = schedule.find(row.id.service);
  if (train == nullptr || !is_as_opened(schedule, *train, row)) return out;  // it is not sold
  auto const& coaches = schedule.formations[formation_run(schedule, *train, &row).value()];
  auto map = block_map{&row, train->segments()};
  for (auto const& blocked : row.blocked_coaches) {
    for (auto const& of : coaches.classes) {
      for (auto seat = std::size_t{0}; seat < of.seats.size(); ++seat) {
        if (!is_same_number(coaches.coaches[of.seats[seat].coach].number, blocked.coach) ||
            std::ranges::binary_search(blocked.released, of.seats[seat].label)) {
          continue;
        }
        for (auto i = std::size_t{0}; i < train->segments(); ++i) {
          if (std::ranges::binary_search(blocked.leaving, train->calls[i].at)) {
            map.set({of.place_class, static_cast<seat_index>(seat)}, i, i + 1, true);
          }
        }
      }
    }
  }
  out.blocks = map.blocks(coaches);
  return out;
}

result<outcome> decide(book const& b, sale const& s, block_seats const& asked, instant now) {
  auto there = TRY(check_announcement(b, s, asked.departure, now));
  auto const& schedule = s.rules.schedule;
  auto const* const train = schedule.find(asked.departure.service);
  if (train == nullptr || (there.row != nullptr && !is_as_opened(schedule, *train, *there.row))) {
    return refuse(refusal_code::not_on_sale, "departure_id");
  }
  auto const segments = there.stations.size() - 1;
  auto from = std::size_t{0};
  auto to = segments;
  if (asked.from) {
    from = TRY(there.find(*asked.from, 0, "from"));
  }
  if (asked.to) {
    to = TRY(there.find(*asked.to, from + 1, "to"));
  }
  if (from == to) return refuse(refusal_code::not_served, "from");

  auto const& coaches = schedule.formations[formation_run(schedule, *train, there.row).value()];
  auto map = block_map{there.row, segments};
  auto const before =
      there.row != nullptr ? there.row->blocked_coaches : std::vector<blocked_coach>{};
  auto whole_coaches = before;
  for (auto i = std::size_t{0}; i < asked.seats.size(); ++i) {
    auto const field = "seats[" + std::to_string(i) + "]";
    auto const seats = seats_called(coaches, asked.seats[i]);
    if (seats.empty()) return refuse(refusal_code::unknown_seat, field);
    auto const is_whole_coach = asked.seats[i].label.empty();
    for (auto const& each : seats) {
      if (!map.set(each, from, to, asked.blocked) && !is_whole_coach) {
        return refuse(refusal_code::seat_taken, field);
      }
    }
    note_coach(whole_coaches, asked.seats[i], std::span{there.stations}.subspan(from, to - from),
               asked.blocked);
  }
  if (!map.is_changed() && whole_coaches == before) {
    return outcome{};
  }
  there.opening.emplace_back(
      seats_blocked{asked.departure, map.blocks(coaches), std::move(whole_coaches)});
  return outcome{.events = std::move(there.opening), .answer = {}};
}

}  // namespace chepiao
