#include "agency/service/disruption.h"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

#include <fmt/format.h>

#include "platform/base/enum_table.h"
#include "sales/read_model/funding.h"

namespace chepiao::agency {
namespace {

static_assert(kEnumCount<notice_kind> == std::to_underlying(disruption_kind::compensation_due));

struct kind_of_step {
  step_kind step;
  disruption_kind kind;
};

constexpr auto kKindsOfSteps = std::to_array<kind_of_step>({
    {step_kind::refunded_by_staff, disruption_kind::refunded_by_staff},
    {step_kind::refunded_by_passenger, disruption_kind::refunded_by_passenger},
    {step_kind::changed_by_staff, disruption_kind::changed_by_staff},
    {step_kind::changed_by_passenger, disruption_kind::changed_by_passenger},
    {step_kind::cancelled, disruption_kind::cancelled},
    {step_kind::paid_at_counter, disruption_kind::paid_at_counter},
    {step_kind::fee_returned, disruption_kind::fee_returned},
    {step_kind::compensated, disruption_kind::compensation_paid},
});
static_assert(covers_enum(kKindsOfSteps, &kind_of_step::step));

struct party_ticket {
  held_ticket const* held = nullptr;
  ticket_route const* route = nullptr;
  bool is_gone = false;
  bool is_changed = false;
  bool is_compensated = false;
  order_id order{};
  std::size_t index = 0;

  ticket_id id() const { return {order, static_cast<std::uint8_t>(index)}; }
};

std::vector<party_ticket> party_tickets(stored_order const& order,
                                        std::span<passenger_id const> only) {
  auto out = std::vector<party_ticket>{};
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    if (!only.empty() && std::ranges::count(only, order.tickets[i].passenger) == 0) continue;
    out.push_back({.held = &order.tickets[i],
                   .route = &order.routes.at(i),
                   .is_gone = order.refunded.has(i),
                   .is_changed = order.changed.has(i),
                   .is_compensated = listed_tickets(order.compensated).has(i),
                   .order = order.order,
                   .index = i});
  }
  return out;
}

// Whether the event can have been about this ticket at all.
bool may_concern(disruption_kind kind, party_ticket const& ticket) {
  switch (kind) {
    case disruption_kind::moved:
    case disruption_kind::changed_by_staff:
    case disruption_kind::changed_by_passenger:
      return ticket.is_changed;
    case disruption_kind::refunded:
    case disruption_kind::refunded_by_staff:
      return ticket.is_gone && !ticket.is_changed;
    default:
      return !ticket.is_gone;
  }
}

// A notice names no ticket, but the tickets that it was about usually show it.
bool shows_sign_of(disruption_kind kind, party_ticket const& ticket) {
  auto const& status = ticket.route->status;
  switch (kind) {
    case disruption_kind::moved:
    case disruption_kind::refunded:
    case disruption_kind::hold_ended:
    case disruption_kind::not_running:
      return status.cancelled || ticket.held->place == ticket_place::none;
    case disruption_kind::schedule_changed:
      return ticket.route->changed.has_value();
    case disruption_kind::delayed:
    case disruption_kind::compensation_due:
    case disruption_kind::compensation_paid:
      return status.departure_shift() != seconds{0} || status.arrival_delay != seconds{0};
    case disruption_kind::platform_changed:
      return !status.departure_platform.empty() || !status.arrival_platform.empty();
    default:
      return false;
  }
}

void add_party_leg(std::vector<party_leg>& legs, party_ticket const& ticket) {
  auto const& runs = ticket.route->current();
  auto leg = std::ranges::find_if(
      legs, [&](party_leg const& each) { return each.route.current() == runs; });
  if (leg == legs.end()) {
    auto const later = std::ranges::find_if(
        legs, [&](party_leg const& each) { return each.route.current().from.at > runs.from.at; });
    leg = legs.insert(later, party_leg{*ticket.route, {}});
    leg->route.fee_free = false;
  }
  // A compensated ticket can be neither refunded nor changed.
  if (ticket.route->fee_free && !ticket.is_compensated) leg->route.fee_free = true;
  if (ticket.held->place == ticket_place::seat && !ticket.held->label.empty()) {
    leg->seats.push_back(fmt::format("{}/{}", ticket.held->coach, ticket.held->label));
  }
}

std::vector<party_leg> waited_for_legs(stored_order const& order) {
  auto out = std::vector<party_leg>{};
  for (auto const& wish : order.waits_for ? order.waits_for->wishes : std::vector<waiting_wish>{}) {
    auto const is_same = [&](party_leg const& each) { return each.route.sold == wish.leg; };
    if (wish.leg && std::ranges::none_of(out, is_same)) out.push_back({{.sold = *wish.leg}, {}});
  }
  return out;
}

// The journal does not say whose fee was returned. A fee is kept of a refund or of the change that
// made the order, so it is clear if all of them are one passenger's, or if there is only the
// change.
ticket_mask tickets_with_fee(stored_order const& order) {
  auto const refunded = order.refunded & ~order.changed;
  auto const charged = order.replaces ? ticket_mask::all() : refunded;
  return refunded.empty() || passengers_of(order, charged).size() == 1 ? charged : ticket_mask{};
}

// Nothing if the event did not concern these passengers.
std::optional<std::vector<party_ticket>> affected_tickets(disruption const& what,
                                                          stored_order const& order,
                                                          std::span<passenger_id const> only) {
  if (order.tickets.empty() ||
      (what.kind == disruption_kind::fee_returned && what.tickets.empty())) {
    return std::vector<party_ticket>{};
  }
  auto tickets = party_tickets(order, only);
  auto const narrow = [&](auto const& test) {
    auto const fits = std::bind_front(test, what.kind);
    if (std::ranges::none_of(tickets, fits)) return false;
    std::erase_if(tickets, std::not_fn(fits));
    return true;
  };
  if (what.tickets.any()) {
    std::erase_if(tickets, [&](party_ticket const& each) { return !what.tickets.has(each.index); });
    if (tickets.empty()) return std::nullopt;
  } else {
    if (!narrow(&may_concern) && !only.empty()) return std::nullopt;
    narrow(&shows_sign_of);
  }
  return tickets;
}

// The event of an exchange names only the tickets of its first order.
std::vector<party_ticket> exchanged_in_other_orders(disruption const& what,
                                                    stored_booking const& booking,
                                                    std::span<passenger_id const> only) {
  auto out = std::vector<party_ticket>{};
  auto const made = std::ranges::find(booking.orders, what.other, &stored_order::order);
  if (made == booking.orders.end() || !made->replaces) return out;
  for (auto const& order : booking.orders) {
    for (auto const& each : party_tickets(order, only)) {
      if (has_ticket(made->replaces->others, each.id())) out.push_back(each);
    }
  }
  return out;
}

// A change that is not paid for yet has replaced nothing.
party_status status_in_booking(stored_order const& order) {
  switch (order.status) {
    case order_status::ticketed:
      return party_status::ticketed;
    case order_status::reserved:
      return order.replaces ? party_status::ended : party_status::held;
    case order_status::paid:
      return party_status::waitlisted;
    default:
      return party_status::ended;
  }
}

void add_current_state(disruption_report& report,
                       stored_order const& order,
                       std::span<passenger_id const> only) {
  auto const status = status_in_booking(order);
  if (status == party_status::ended) return;
  if (status == party_status::waitlisted) report.status = status;
  for (auto const& ticket : party_tickets(order, only)) {
    if (ticket.is_gone) continue;
    report.status = status;
    add_party_leg(report.legs, ticket);
  }
}

bool is_about_running(disruption_kind kind) {
  return kind >= disruption_kind::schedule_changed && kind <= disruption_kind::compensation_due;
}

void add_concerned(disruption_report& report, party_ticket const& ticket) {
  report.tickets.push_back(ticket.id());
  if (std::ranges::count(report.passengers, ticket.held->passenger) == 0) {
    report.passengers.push_back(ticket.held->passenger);
  }
}

// An event of a train names no tickets, so it is about the holders of the affected ones.
// Compensation is announced for a whole booking, and is also due for other orders that are as late.
void add_riders(disruption_report& report,
                stored_booking const& booking,
                std::span<party_ticket const> affected,
                std::span<passenger_id const> only) {
  auto delay = seconds{0};
  for (auto const& each : affected) {
    add_concerned(report, each);
    delay = std::max(delay, each.route->status.arrival_delay);
  }
  auto const is_due = report.event.kind == disruption_kind::compensation_due && delay > seconds{0};
  auto travelling = std::vector<passenger_id>{};
  for (auto const& order : booking.orders) {
    if (status_in_booking(order) == party_status::ended) continue;
    for (auto const& each : party_tickets(order, only)) {
      if (each.is_gone) continue;
      travelling.push_back(each.held->passenger);
      if (is_due && order.order != report.event.order &&
          each.route->status.arrival_delay >= delay) {
        add_concerned(report, each);
      }
    }
  }
  auto const is_named = [&](passenger_id who) {
    return std::ranges::count(report.passengers, who) > 0;
  };
  if (std::ranges::all_of(travelling, is_named)) {
    report.passengers.clear();
    report.tickets.clear();
  }
}

// Money that is paid back gives no right, so only the tickets that it is for count.
std::vector<party_leg> fee_free_legs(disruption_report const& report,
                                     stored_booking const& booking,
                                     std::span<passenger_id const> only) {
  auto out = report.affected;
  if (report.event.kind != disruption_kind::compensation_paid &&
      report.event.kind != disruption_kind::fee_returned) {
    auto concerned = disruption_report{};
    for (auto const& each : booking.orders) {
      add_current_state(concerned, each,
                        report.passengers.empty() ? only : std::span{report.passengers});
    }
    out = std::move(concerned.legs);
  }
  std::erase_if(out, [](party_leg const& leg) { return !leg.route.fee_free; });
  return out;
}

// Other orders of the booking may have been refunded at the same moment.
std::vector<funding_share> refund_destinations(disruption const& what,
                                               stored_booking const& booking) {
  auto const order =
      std::ranges::find(booking.orders, what.other.value_or(what.order), &stored_order::order);
  if (order == booking.orders.end() || what.amount == minor_units{} ||
      what.kind == disruption_kind::compensation_due) {
    return {};
  }
  auto own = refund_split({.orders = {*order}, .money = {}}, what.at, what.amount);
  return own.empty() ? refund_split(booking, what.at, what.amount) : own;
}

// An exchange may take tickets of several orders, and its new order has all their passengers.
std::vector<passenger_id> named_passengers(disruption const& what, stored_booking const& booking) {
  auto const order =
      std::ranges::find(booking.orders, what.other.value_or(what.order), &stored_order::order);
  if (order == booking.orders.end()) return {};
  return what.other ? passengers_of(*order) : passengers_of(*order, what.tickets);
}

minor_units paid_for_change(disruption const& what, stored_booking const& booking) {
  auto sum = minor_units{};
  for (auto const& each : booking.money) {
    if (each.order == what.other && each.what == money_move::paid) sum += each.amount;
  }
  return sum;
}

// A change is news once it is complete, and not when it is paid for or given up.
bool is_part_of_change(disruption_kind kind, stored_order const& order) {
  return order.replaces &&
         (kind == disruption_kind::cancelled || kind == disruption_kind::paid_at_counter);
}

}  // namespace

std::vector<passenger_id> passengers_of(stored_order const& order, ticket_mask tickets) {
  auto out = std::vector<passenger_id>{};
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    auto const who = order.tickets[i].passenger;
    if (tickets.has(i) && std::ranges::count(out, who) == 0) out.push_back(who);
  }
  return out;
}

disruption disruption_of(notice const& what) {
  return {.source = fmt::format("notice {}", what.number),
          .kind = static_cast<disruption_kind>(what.kind),
          .at = what.at,
          .order = what.order,
          .amount = what.amount,
          .delay = what.delay,
          .tickets = what.tickets,
          .other = what.other};
}

disruption disruption_of(outside_step const& what) {
  return {.source = fmt::format("step {}", what.number),
          .kind = enum_entry(kKindsOfSteps, what.kind).kind,
          .at = what.at,
          .order = what.order,
          .amount = what.amount,
          .staff = what.staff,
          .tickets = what.tickets,
          .other = what.other};
}

std::optional<disruption_report> report_disruption(disruption const& what,
                                                   stored_booking const& booking,
                                                   std::span<passenger_id const> only) {
  auto const order = std::ranges::find(booking.orders, what.order, &stored_order::order);
  if (order == booking.orders.end() || is_part_of_change(what.kind, *order)) return std::nullopt;
  auto out = disruption_report{.event = what,
                               .money = order->money,
                               .affected = {},
                               .status = party_status::ended,
                               .legs = {},
                               .paid = paid_for_change(what, booking)};
  if (what.kind == disruption_kind::fee_returned) out.event.tickets = tickets_with_fee(*order);
  auto const own = affected_tickets(out.event, *order, only);
  auto affected = exchanged_in_other_orders(what, booking, only);
  if (!own && affected.empty()) return std::nullopt;
  if (own) affected.insert(affected.begin(), own->begin(), own->end());
  if (order->tickets.empty()) out.affected = waited_for_legs(*order);
  out.passengers = named_passengers(out.event, booking);
  auto const is_outside = [&](passenger_id who) { return std::ranges::count(only, who) == 0; };
  if (!only.empty() && (out.passengers.empty() || std::erase_if(out.passengers, is_outside) > 0)) {
    out.event.amount = out.paid = {};
  }
  for (auto const& each : affected) {
    add_party_leg(out.affected, each);
    if (out.event.tickets.any()) add_concerned(out, each);
  }
  if (is_about_running(what.kind)) add_riders(out, booking, affected, only);
  for (auto const& each : booking.orders) add_current_state(out, each, only);
  out.refunded_to = refund_destinations(out.event, booking);
  out.fee_free = fee_free_legs(out, booking, only);
  return out;
}

}  // namespace chepiao::agency
