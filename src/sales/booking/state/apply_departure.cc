#include <algorithm>
#include <utility>

#include "platform/base/check.h"
#include "sales/booking/state/book.h"
#include "sales/booking/state/hashes.h"

// What happens to departures.

namespace chepiao {

departure_row book::row_of(departure_opened const& e, std::string formation) {
  auto shapes = std::vector<departure_stock::class_shape>{};
  shapes.reserve(e.classes.size());
  for (auto const& c : e.classes) {
    shapes.push_back({.place_class = c.place_class, .seats = c.seats, .standing = c.standing});
  }
  return {.id = e.departure,
          .layout = e.layout,
          .closes_at = e.closes_at,
          .stops = e.stops,
          .runs_to = stop_index{static_cast<std::uint16_t>(e.stops - 1)},
          .stock = departure_stock{e.departure.day, static_cast<std::uint16_t>(e.stops - 1), shapes,
                                   std::move(formation)},
          .orders = {}};
}

void book::index_departure(std::uint32_t slot) {
  departure_slots_.insert(slot, [this](std::uint32_t s) { return hash_of(departures_[s].id); });
}

void book::apply(departure_opened const& e, instant) {
  CHECK(e.stops >= 2);
  auto slot = slot_of(e.departure);
  if (slot == kNone) {
    slot = departures_.add(row_of(e));
    index_departure(slot);
  } else {
    auto& there = departures_[slot];
    CHECK(there.stock && there.live_tickets == 0);
    closings_.erase({there.closes_at, slot});
    if (there.route.run || e.route) {
      keep_history(slot);
    }
    auto fresh = row_of(e);
    fresh.tickets = there.tickets;
    fresh.orders = std::move(there.orders);
    if (fresh.stops == there.stops) {  // a departure that was cut short stays so
      fresh.runs_from = there.runs_from;
      fresh.runs_to = there.runs_to;
      fresh.stock->run_only({there.runs_from, there.runs_to});
      fresh.withdrawn = there.withdrawn;
      fresh.withdrawn_to = there.withdrawn_to;
      fresh.status = there.status;
      fresh.stock->set_status(fresh.status);
    }
    there = std::move(fresh);
  }
  if (e.route) {
    CHECK(e.route->run.stops.size() == e.stops);
    departures_[slot].route = itineraries_.intern(*e.route);
  }
  if (e.closes_at != instant{}) {
    closings_.emplace(e.closes_at, slot);
  }
}

void book::apply(departure_closed const& e, instant at) {
  auto const slot = slot_of(e.departure);
  CHECK(slot != kNone);
  auto& there = departures_[slot];
  CHECK(there.stock.has_value());
  there.stock.reset();
  there.blocks.clear();
  there.blocked_coaches.clear();
  to_block_.erase(slot);
  closings_.erase({there.closes_at, slot});
  for (auto const order : std::exchange(there.orders, {})) {
    note_if_over(order, at);
  }
  if (there.tickets == 0) {
    remove_departure(slot);
  }
}

void book::run_only(departure_id id, stop_index from, stop_index to) {
  auto const slot = slot_of(id);
  CHECK(slot != kNone);
  auto& there = departures_[slot];
  CHECK(there.stock.has_value() && from <= to && there.carries(from, to));
  there.runs_from = from;
  there.runs_to = to;
  there.stock->run_only({from, to});
}

void book::apply(departure_cancelled const& e, instant) {
  auto const* const there = find(e.departure);
  CHECK(there != nullptr);
  auto& row = open_row(e.departure);
  row.withdrawn = e.withdrawn;
  row.withdrawn_to = e.withdrawn ? row.runs_to : stop_index{};
  run_only(e.departure, there->runs_from, there->runs_from);  // perhaps it was cut short before
  begin_disruption(e.departure, {e.replacements, e.keeps_tickets, {}, e.absent});
}

void book::apply(departure_shortened const& e, instant) {
  CHECK(e.from < e.to);
  run_only(e.departure, e.from, e.to);
  begin_disruption(e.departure, {e.replacements, e.keeps_tickets, {}, e.absent});
}

std::vector<book::ticket_ref> book::live_tickets_on(departure_row const& row) const {
  auto orders = row.orders;
  std::ranges::sort(orders);
  orders.erase(std::ranges::unique(orders).begin(), orders.end());
  auto out = std::vector<ticket_ref>{};
  for (auto const slot : orders) {
    auto const& o = orders_[slot];
    auto const live =
        o.used && (o.status == order_status::reserved || o.status == order_status::ticketed);
    auto const gone = live ? refunded(slot) : ticket_mask{};
    for (auto i = std::uint8_t{0}; live && i < o.tickets; ++i) {
      if (!gone.has(i) && &departure(ticket(o, i)) == &row) {
        out.push_back({.order = slot, .index = i});
      }
    }
  }
  return out;
}

void book::take_blocks(departure_row& row) {
  for (auto const& each : row.blocks) {
    auto const position = row.stock->class_position(each.place_class);
    CHECK(position.has_value());
    row.stock->take(*position, each.seat, {each.from, each.to});
  }
}

// Fills a new, empty stock with all that the row and its tickets say.
void book::restore_stock(std::uint32_t departure) {
  auto& row = departures_[departure];
  row.stock->run_only({row.runs_from, row.runs_to});
  row.stock->set_status(row.status);
  for (auto const each : live_tickets_on(row)) {
    occupy(ticket(orders_[each.order], each.index));
  }
  take_blocks(row);
  if (!row.blocked_coaches.empty()) {
    to_block_.insert(departure);
  }
  waiting_.seat_came_back(row.id);
}

void book::set_place(departure_restocked::new_place const& to, std::uint32_t departure) {
  auto const& o = orders_[existing(to.order)];
  CHECK(to.ticket < o.tickets);
  auto t = tickets_[o.first_ticket + to.ticket];
  CHECK(t.departure == departure && (to.place == t.place || to.place >= ticket_place::none));
  t.place = to.place;
  t.seat = to.seat;
  t.set(t.price(), printed_.number_of(to.coach, to.label));
  tickets_.set(o.first_ticket + to.ticket, t);
}

void book::apply(departure_restocked const& e, instant) {
  auto const slot = slot_of(e.departure);
  CHECK(slot != kNone);
  auto& there = departures_[slot];
  CHECK(there.stock.has_value());
  for (auto const& one : e.places) {
    set_place(one, slot);
  }
  auto const opened = departure_opened{.departure = e.departure,
                                       .stops = there.stops,
                                       .layout = e.layout,
                                       .classes = e.classes,
                                       .closes_at = there.closes_at};
  there.stock = row_of(opened, e.formation).stock;
  there.layout = e.layout;
  there.blocks = e.blocks;
  restore_stock(slot);
  begin_disruption(e.departure, {e.replacements, e.keeps_tickets, e.at, e.absent});
}

void book::apply(disruption_served const& e, instant) {
  disruptions_.served(e.departure);
}

void book::add_order_to(std::uint32_t departure, std::uint32_t order) {
  auto& d = departures_[departure];
  if (!d.orders.empty() && d.orders.back() == order) {
    return;
  }
  if (d.orders.size() > 64 + 2 * std::size_t{d.tickets}) {
    // Mostly orders that left: keep those that still have a ticket.
    std::erase_if(d.orders, [&](std::uint32_t slot) {
      auto const& o = orders_[slot];
      for (auto i = std::size_t{0}; i < o.tickets; ++i) {
        if (ticket(o, i).departure == departure) {
          return false;
        }
      }
      return true;
    });
    std::ranges::sort(d.orders);
    d.orders.erase(std::ranges::unique(d.orders).begin(), d.orders.end());
  }
  if (d.orders.size() == d.orders.capacity()) {
    d.orders.reserve(d.orders.size() + d.orders.size() / 8 + 8);  // doubling wastes a third
  }
  d.orders.push_back(order);
}

void book::remove_departure(std::uint32_t slot) {
  departure_slots_.erase(slot, [this](std::uint32_t s) { return hash_of(departures_[s].id); });
  departures_.remove(slot);
}

}  // namespace chepiao
