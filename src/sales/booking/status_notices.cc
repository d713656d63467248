#include "sales/booking/status_notices.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "catalog/timetable/transfer_table.h"
#include "sales/booking/next_train.h"

namespace chepiao {
namespace {

// A delay is notified again when it has moved by this much, and by a quarter.
constexpr auto kRenotifyStep = seconds{15 * 60};

// The live tickets of an order for one train, with the delays that will be in force.
struct booked_leg {
  departure_row const* row = nullptr;
  stop_index from{};
  stop_index to{};
  std::vector<std::uint8_t> tickets{};
  seconds departure_delay{};
  seconds arrival_delay{};
  bool is_skipped = false;

  itinerary_stop const& stop(stop_index at) const {
    return row->route.run->stops.at(std::to_underlying(at));
  }
  instant departs() const { return row->route.day_start + seconds{stop(from).departs_s}; }
  instant arrives() const { return row->route.day_start + seconds{stop(to).arrives_s}; }
  instant expected_departure() const { return departs() + departure_delay; }
  instant expected_arrival() const {
    return std::max(arrives() + arrival_delay, expected_departure());
  }
};

class status_change {
 public:
  status_change(book const& b,
                sale const& s,
                departure_row const& row,
                departure_status const& next,
                instant now)
      : book_{b},
        sale_{s},
        row_{row},
        before_{row.status ? *row.status : departure_status{}},
        next_{next},
        now_{now},
        has_new_delays_{before_.delays_s != next.delays_s ||
                        before_.arrival_delays_s != next.arrival_delays_s ||
                        before_.skipped != next.skipped} {}

  bool concerns_passengers() const {
    return has_new_delays_ || before_.platforms != next_.platforms;
  }

  // The most important first.
  std::vector<order_affected> effects_on(std::uint32_t slot) const {
    auto const& order = book_.order(slot);
    auto const legs = legs_of(slot);
    auto out = std::vector<order_affected>{};
    auto const add = [&](std::optional<order_affected> effect) {
      if (effect) {
        effect->order = order.id;
        effect->notifies = out.empty();
        out.push_back(*std::move(effect));
      }
    };
    for (auto const& leg : legs) {
      if (leg.row == &row_) {
        add(skipping(order, leg));
      }
    }
    for (auto i = std::size_t{1}; has_new_delays_ && i < legs.size(); ++i) {
      if (legs[i - 1].row == &row_ || legs[i].row == &row_) {
        add(missed_connection(order, legs[i - 1], legs[i]));
      }
    }
    for (auto const& leg : legs) {
      if (leg.row == &row_ && !leg.is_skipped && now_ < leg.expected_arrival()) {
        add(has_new_delays_ ? delay(order, leg) : std::nullopt);
        add(platform_change(leg));
      }
    }
    return out;
  }

 private:
  // In order of travel. The parts of a leg on which passengers change seats count as one.
  std::vector<booked_leg> legs_of(std::uint32_t slot) const {
    auto const& order = book_.order(slot);
    auto const gone = book_.refunded(slot);
    auto by_number = std::map<std::uint8_t, booked_leg>{};
    for (auto i = std::uint8_t{0}; i < order.tickets; ++i) {
      auto const& t = book_.ticket(order, i);
      auto const& row = book_.departure(t);
      if ((gone >> i & 1U) != 0 || t.place == ticket_place::none || !row.stock || !row.route.run ||
          row.route.run->stops.size() != row.stops || !row.carries(t.from, t.to)) {
        continue;
      }
      auto& leg = by_number.try_emplace(t.leg, booked_leg{&row, t.from, t.to}).first->second;
      leg.from = std::min(leg.from, t.from);
      leg.to = std::max(leg.to, t.to);
      leg.tickets.push_back(i);
    }
    auto out = std::vector<booked_leg>{};
    out.reserve(by_number.size());
    for (auto& [number, leg] : by_number) {
      if (auto const* const status = leg.row == &row_ ? &next_ : leg.row->status.get()) {
        leg.departure_delay = status->delay_at(leg.from);
        leg.arrival_delay = status->arrival_delay_at(leg.to);
        leg.is_skipped = status->skips_either(leg.from, leg.to);
      }
      out.push_back(std::move(leg));
    }
    std::ranges::stable_sort(out, {}, &booked_leg::departs);
    return out;
  }

  std::vector<std::uint8_t> not_yet_fee_free(order_row const& order, booked_leg const& leg) const {
    auto out = leg.tickets;
    std::erase_if(out, [&](std::uint8_t i) { return book_.is_fee_free(order, i); });
    return out;
  }

  std::optional<order_affected> skipping(order_row const& order, booked_leg const& leg) const {
    // A train that is cancelled on its way has carried those who have arrived, whereas a skipped
    // stop may be reported after the train has passed it.
    auto const is_over =
        now_ >= leg.expected_arrival() && (!leg.is_skipped || next_.skips_all(row_.stops));
    if (is_over || leg.is_skipped == before_.skips_either(leg.from, leg.to)) {
      return std::nullopt;
    }
    return order_affected{
        .order = {},
        .change = leg.is_skipped ? order_change::not_running : order_change::running_again,
        .tickets = leg.tickets,
        .fee_free = not_yet_fee_free(order, leg)};
  }

  bool is_news(seconds late, seconds notified, booked_leg const& leg) const {
    if (notified == seconds{0}) {
      return late > seconds{0} && late >= sale_.rules.limits.delay_notice;
    }
    // Somebody who is on board cannot miss a train that makes up time.
    return std::chrono::abs(late - notified) >= std::max(kRenotifyStep, notified / 4) &&
           (late > notified || now_ < leg.expected_departure());
  }

  std::optional<order_affected> delay(order_row const& order, booked_leg const& leg) const {
    auto const late = std::max(leg.departure_delay, leg.arrival_delay);
    auto fee_free = late > seconds{0} && late >= sale_.rules.limits.fee_free_delay
                        ? not_yet_fee_free(order, leg)
                        : std::vector<std::uint8_t>{};
    if (fee_free.empty() && !is_news(late, book_.notified_delay(order, leg.tickets.front()), leg)) {
      return std::nullopt;
    }
    return order_affected{.order = {},
                          .change = order_change::delayed,
                          .tickets = leg.tickets,
                          .fee_free = std::move(fee_free),
                          .delay = late};
  }

  std::optional<order_affected> platform_change(booked_leg const& leg) const {
    auto const was = before_.platform_at(leg.from);
    auto const is = next_.platform_at(leg.from);
    if (was.empty() || is.empty() || was == is || now_ >= leg.expected_departure()) {
      return std::nullopt;
    }
    return order_affected{.order = {},
                          .change = order_change::platform_changed,
                          .tickets = leg.tickets,
                          .fee_free = {}};
  }

  bool is_missed(booked_leg const& feeder, booked_leg const& onward) const {
    // A connection that was sold with less than the usual time is kept with that much.
    auto const needed = std::min<milliseconds>(sale_.rules.limits.connection_min,
                                               onward.departs() - feeder.arrives());
    return feeder.row != onward.row &&
           onward.expected_departure() < feeder.expected_arrival() + needed &&
           !stays_on_board(sale_.rules.schedule, {feeder.row->id, feeder.to},
                           {onward.row->id, onward.from});
  }

  std::optional<order_affected> missed_connection(order_row const& order,
                                                  booked_leg const& feeder,
                                                  booked_leg const& onward) const {
    auto const is_over = now_ >= std::max(feeder.expected_arrival(), onward.expected_arrival());
    if (is_over || feeder.is_skipped || onward.is_skipped || !is_missed(feeder, onward) ||
        book_.notified_missed(order, onward.tickets.front())) {
      return std::nullopt;
    }
    auto const seats = std::ranges::count_if(onward.tickets, [&](std::uint8_t i) {
      auto const& t = book_.ticket(order, i);
      return t.from == onward.from && t.place != ticket_place::lap;
    });
    auto const trip = onward_trip{
        .from = onward.stop(onward.from).station.id,
        .to = onward.stop(onward.to).station.id,
        .not_before = std::max(now_, feeder.expected_arrival() + sale_.rules.limits.connection_min),
        .seats = static_cast<std::size_t>(seats)};
    return order_affected{.order = {},
                          .change = order_change::connection_missed,
                          .tickets = onward.tickets,
                          .fee_free = not_yet_fee_free(order, onward),
                          .delay = feeder.arrival_delay,
                          .alternative = next_train(book_, sale_, trip, now_)};
  }

  book const& book_;
  sale const& sale_;
  departure_row const& row_;
  departure_status before_;
  departure_status const& next_;
  instant now_;
  bool has_new_delays_;
};

}  // namespace

std::vector<order_affected> status_notices(book const& b,
                                           sale const& s,
                                           departure_row const& row,
                                           departure_status const& next,
                                           instant now) {
  auto const change = status_change{b, s, row, next, now};
  auto out = std::vector<order_affected>{};
  if (!change.concerns_passengers()) {
    return out;
  }
  auto slots = std::set<std::uint32_t>{};
  for (auto const ticket : b.live_tickets_on(row)) {
    slots.insert(ticket.order);
  }
  for (auto const slot : slots) {
    std::ranges::move(change.effects_on(slot), std::back_inserter(out));
  }
  return out;
}

}  // namespace chepiao
