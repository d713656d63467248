#include "sales/booking/disruptions/status_notices.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "sales/booking/disruptions/lasting_rights.h"
#include "sales/booking/disruptions/protect_journeys.h"
#include "sales/booking/orders/booking_orders.h"

namespace chepiao {
namespace {

// A delay is notified again when it has moved by this much and, if it grows, by a quarter.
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

  // `slots` are the orders of one booking that have tickets on the departure. The most important
  // effect comes first.
  std::vector<order_affected> effects_on(std::vector<std::uint32_t> const& slots) const {
    auto out = std::vector<order_affected>{};
    auto lesser = std::vector<order_affected>{};
    for (auto const slot : slots) {
      auto const& order = book_.order(slot);
      auto const add = [&](std::vector<order_affected>& to, std::optional<order_affected> effect) {
        if (effect) to.emplace_back(*std::move(effect)).order = order.id;
      };
      for (auto const& leg : legs_of(slot)) {
        add(out, skipping(order, leg));
        if (!leg.is_skipped && now_ < leg.expected_arrival()) {
          add(lesser, has_new_delays_ ? delay(order, leg) : std::nullopt);
          add(lesser, platform_change(leg));
        }
      }
    }
    if (has_new_delays_ && (slots.size() > 1 || may_have_connections(book_, slots.front()))) {
      std::ranges::move(protect_journeys(book_, sale_, booking_after(slots.front(), out), now_),
                        std::back_inserter(out));
    }
    std::ranges::move(lesser, std::back_inserter(out));
    auto notified = std::set<order_id>{};
    for (auto& each : out) {
      each.notifies = each.notifies && notified.insert(each.order).second;
    }
    return out;
  }

 private:
  // The booking's orders under the new status, with the rights that `granted` gives.
  std::vector<order_view> booking_after(std::uint32_t slot,
                                        std::vector<order_affected> const& granted) const {
    auto freed = ticket_set{};
    for (auto const& each : granted) {
      add_to(freed, order_tickets{each.order, ticket_mask(each.fee_free)});
    }
    auto orders = booking_orders(book_, slot);
    for (auto& order : orders) {
      for (auto const& leg : legs_of(book_.slot_of(order.order))) {
        for (auto const i : leg.tickets) {
          auto const& t = order.tickets[i];
          auto& route = order.routes[i];
          route.status.set_times(next_, t.from, t.to);
          route.status.cancelled = next_.skips_either(t.from, t.to);
          route.fee_free = route.fee_free || has_ticket(freed, {order.order, i});
        }
      }
    }
    return orders;
  }

  // Those on this departure. The parts of a leg on which passengers change seats count as one.
  std::vector<booked_leg> legs_of(std::uint32_t slot) const {
    auto const& order = book_.order(slot);
    auto const gone = book_.refunded(slot);
    auto by_number = std::map<std::uint8_t, booked_leg>{};
    for (auto i = std::uint8_t{0}; i < order.tickets; ++i) {
      auto const& t = book_.ticket(order, i);
      auto const& row = book_.departure(t);
      if (&row != &row_ || gone.has(i) || t.place == ticket_place::none || !row.stock ||
          !row.route.run || row.route.run->stops.size() != row.stops ||
          !row.carries(t.from, t.to)) {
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
      leg.departure_delay = next_.delay_at(leg.from);
      leg.arrival_delay = next_.arrival_delay_at(leg.to);
      leg.is_skipped = next_.skips_either(leg.from, leg.to);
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

  bool is_notable(seconds late) const {
    return late > seconds{0} && late >= sale_.rules.limits.delay_notice;
  }

  // Until the scheduled time, for which its passengers would come.
  bool leaves_early(booked_leg const& leg) const {
    return is_notable(-leg.departure_delay) && now_ < leg.departs();
  }

  bool is_news(seconds late, seconds notified, booked_leg const& leg) const {
    if (late < seconds{0}) return notified >= seconds{0} || is_notable(notified - late);
    if (notified < seconds{0}) {
      return is_notable(late) || (leg.departure_delay >= seconds{0} && now_ < leg.departs());
    }
    if (notified == seconds{0}) {
      // Somebody who bought while it was late or early knows that time from the confirmation.
      auto const was = before_.delay_at(leg.from);
      return is_notable(late) ||
             (is_notable(std::chrono::abs(was)) && now_ < leg.expected_departure());
    }
    // Somebody who is on board cannot miss a train that makes up time.
    if (late < notified) return notified - late >= kRenotifyStep && now_ < leg.expected_departure();
    return late - notified >= std::max(kRenotifyStep, notified / 4);
  }

  std::optional<order_affected> delay(order_row const& order, booked_leg const& leg) const {
    auto const late = leaves_early(leg)
                          ? leg.departure_delay
                          : std::max({leg.departure_delay, leg.arrival_delay, seconds{0}});
    auto fee_free =
        leaves_early(leg) || (late > seconds{0} && late >= sale_.rules.limits.fee_free_delay)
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
    if (was.empty() || was == is || now_ >= leg.expected_departure()) {
      return std::nullopt;
    }
    return order_affected{.order = {},
                          .change = order_change::platform_changed,
                          .tickets = leg.tickets,
                          .fee_free = {}};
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
  auto bookings = std::vector<std::vector<std::uint32_t>>{};
  auto positions = std::map<order_id, std::size_t>{};
  for (auto const ticket : b.live_tickets_on(row)) {
    auto const [at, is_new] = positions.try_emplace(booking_id(b, ticket.order), bookings.size());
    auto& slots = is_new ? bookings.emplace_back() : bookings[at->second];
    if (slots.empty() || slots.back() != ticket.order) slots.push_back(ticket.order);
  }
  for (auto const& slots : bookings) {
    std::ranges::move(change.effects_on(slots), std::back_inserter(out));
  }
  std::ranges::move(lasting_rights(b, s, row, next, now), std::back_inserter(out));
  return out;
}

}  // namespace chepiao
