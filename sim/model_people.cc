#include <algorithm>
#include <chrono>
#include <set>

#include "sim/model.h"

// Who may travel, as the model sees it.

namespace chepiao::sim {
namespace {

bool is_there(order_view const& o, std::size_t i) {
  auto const alive = o.status == order_status::reserved || o.status == order_status::ticketed;
  return alive && !o.refunded.has(i);
}

bool is_adult(passenger_type type) {
  return type != passenger_type::child;
}

// In the years that begin with October, counted.
int year_of(std::int32_t day) {
  auto const date = std::chrono::year_month_day{std::chrono::sys_days{std::chrono::days{day}}};
  return int{date.year()} - (unsigned{date.month()} < 10 ? 1 : 0);
}

}  // namespace

std::size_t people_with_places(hold_seats const& asked) {
  auto laps = std::ptrdiff_t{0};
  auto adults = std::ptrdiff_t{0};
  for (auto const& one : asked.passengers) {
    laps += one.on_lap ? 1 : 0;
    adults += is_adult(one.type) ? 1 : 0;
  }
  return asked.passengers.size() - static_cast<std::size_t>(std::min(laps, adults));
}

std::int32_t model::boarding_day(departure_id id, stop_index from) const {
  return day_of(railway_->departs(id, std::to_underlying(from))).days;
}

std::optional<refusal_id> model::people_refusal(hold_seats const& asked) const {
  if (auto const refused = company_refusal(asked)) {
    return refused;
  }
  for (auto const& one : asked.passengers) {
    if (auto const refused = journeys_refusal(one, asked.legs, {})) {
      return refused;
    }
    if (one.type == passenger_type::student && trips_used_up(one.document, asked.legs, {})) {
      return refusal_code::student_trips_used_up;
    }
  }
  return {};
}

std::optional<refusal_id> model::company_refusal(hold_seats const& asked) const {
  auto const adults =
      std::ranges::any_of(asked.passengers, [](auto const& one) { return is_adult(one.type); });
  if (adults || limits_.children == sale_limits::child_rule::alone) {
    return {};
  }
  if (!asked.accompanies) {
    return refusal_code::child_alone;
  }
  auto const* const o = own(*asked.accompanies, asked.account);
  if (o == nullptr) {
    return refusal_code::unknown_order;
  }
  // On every segment some adult of the order is there.
  for (auto const& leg : asked.legs) {
    for (auto at = std::to_underlying(leg.from); at < std::to_underlying(leg.to); ++at) {
      auto there = false;
      for (auto i = std::size_t{0}; i < o->tickets.size(); ++i) {
        auto const& t = o->tickets[i];
        there = there || (is_there(*o, i) && is_adult(t.type) && t.departure == leg.departure &&
                          t.place_class == leg.place_class && std::to_underlying(t.from) <= at &&
                          at < std::to_underlying(t.to));
      }
      if (!there) {
        return refusal_code::child_alone;
      }
    }
  }
  return {};
}

// The same document on the same departure, else on another at that time; the engine names what it
// finds first.
std::optional<refusal_id> model::journeys_refusal(passenger_ref const& who,
                                                  std::vector<leg_request> const& legs,
                                                  overlooked replaced) const {
  auto found = std::optional<refusal_id>{};
  for (auto const& [id, o] : orders_) {
    for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {
      auto const& t = o.tickets[i];
      if (t.document != who.document || !is_there(o, i) || replaced.has(id, i)) {
        continue;
      }
      for (auto const& leg : legs) {
        if (t.departure == leg.departure) {
          return refusal_code::ticket_exists;
        }
        auto const mine =
            leg_request{.departure = t.departure, .from = t.from, .to = t.to, .seats = {}};
        if (overlap(mine, leg)) {
          found = refusal_code::journey_conflict;
        }
      }
    }
  }
  return found;
}

bool model::trips_used_up(document_hash who,
                          std::vector<leg_request> const& legs,
                          overlooked replaced) const {
  auto days = std::multiset<std::int32_t>{};
  if (auto const known = student_days_.find(who); known != student_days_.end()) {
    days = known->second;
  }
  if (auto const found = orders_.find(replaced.order); found != orders_.end()) {
    for (auto i = std::size_t{0}; i < found->second.tickets.size(); ++i) {
      auto const& t = found->second.tickets[i];
      if (replaced.has(found->first, i) && t.document == who && t.type == passenger_type::student) {
        days.erase(days.find(boarding_day(t.departure, t.from)));
      }
    }
  }
  for (auto const& leg : legs) {
    days.insert(boarding_day(leg.departure, leg.from));
  }
  for (auto const& leg : legs) {
    auto const year = year_of(boarding_day(leg.departure, leg.from));
    auto trips = 0;
    auto belongs_until = std::numeric_limits<std::int32_t>::min();
    for (auto const day : days) {
      if (year_of(day) == year && day > belongs_until) {
        ++trips;
        belongs_until = day + limits_.student_trip_days;
      }
    }
    if (trips > limits_.student_trips_per_year) {
      return true;
    }
  }
  return false;
}

void model::count_students(held_ticket const& t, int tickets) {
  if (t.type != passenger_type::student) {
    return;
  }
  auto& days = student_days_[t.document];
  auto const day = boarding_day(t.departure, t.from);
  if (tickets > 0) {
    days.insert(day);
  } else {
    days.erase(days.find(day));
  }
}

int model::cancelled_fifths(account_id who, instant now) const {
  auto const found = cancelled_.find(who);
  return found == cancelled_.end() || found->second.first != day_of(now).days
             ? 0
             : found->second.second;
}

}  // namespace chepiao::sim
