// The fold of catalog versions and of operations on the day.

#include <algorithm>
#include <utility>

#include "platform/base/check.h"
#include "sales/booking/state/book.h"
#include "sales/booking/state/hashes.h"

namespace chepiao {
namespace {

std::shared_ptr<departure_status const> status_or_null(departure_status const& status,
                                                       std::size_t stops) {
  CHECK(status.delays_s.empty() || status.delays_s.size() == stops);
  CHECK(status.platforms.empty() || status.platforms.size() == stops);
  CHECK(status.arrival_delays_s.empty() || status.arrival_delays_s.size() == stops);
  return status == departure_status{} ? nullptr : std::make_shared<departure_status const>(status);
}

}  // namespace

departure_row& book::open_row(departure_id id) {
  auto const slot = slot_of(id);
  CHECK(slot != kNone && departures_[slot].stock.has_value());
  return departures_[slot];
}

void book::apply(catalog_activated const& e, instant) {
  CHECK(e.version > catalog_.version && !catalog_.is_following);
  catalog_ = {
      .version = e.version, .digest = e.digest, .on_conflict = e.on_conflict, .is_following = true};
}

void book::apply(catalog_followed const& e, instant) {
  CHECK(e.version == catalog_.version && catalog_.is_following);
  catalog_.is_following = false;
  catalog_.notified.clear();
}

void book::apply(departure_described const& e, instant) {
  waiting_.describe(e.departure, e.route);
  if (auto const slot = slot_of(e.departure); slot != kNone && !departures_[slot].route.run) {
    departures_[slot].route = itineraries_.intern(e.route);
  }
}

void book::rename_departure(std::uint32_t slot, departure_id to) {
  auto& row = departures_[slot];
  CHECK(slot_of(to) == kNone);
  for (auto const each : to.day != row.id.day ? live_tickets_on(row) : std::vector<ticket_ref>{}) {
    if (auto const t = ticket(orders_[each.order], each.index); counts_trips(t)) {
      conduct_.remove_student_day(t.document, row.id.day + t.boards_after);
      conduct_.add_student_day(t.document, to.day + t.boards_after);
    }
  }
  if (auto const pending = disruptions_.departures();
      std::ranges::find(pending, row.id) != pending.end()) {
    disruptions_.begin(to, disruptions_.terms_of(row.id));
    disruptions_.served(row.id);
  }
  departure_slots_.erase(slot, [this](std::uint32_t s) { return hash_of(departures_[s].id); });
  row.id = to;
  index_departure(slot);
}

void book::update_ticket(departure_revised::ticket_update const& to, std::uint32_t departure) {
  set_place({.order = to.order,
             .ticket = to.ticket,
             .place = to.place,
             .seat = to.seat,
             .coach = to.coach,
             .label = to.label},
            departure);
  if (to.place == ticket_place::none) {
    return;
  }
  auto const slot = orders_[existing(to.order)].first_ticket + to.ticket;
  auto const& row = departures_[departure];
  auto t = tickets_[slot];
  CHECK(to.from < to.to && std::to_underlying(to.to) < row.stops && to.boards_after < 128);
  if (counts_trips(t) && t.boards_after != to.boards_after) {
    conduct_.remove_student_day(t.document, row.id.day + t.boards_after);
    conduct_.add_student_day(t.document, row.id.day + to.boards_after);
  }
  t.from = to.from;
  t.to = to.to;
  t.boards_after = to.boards_after & 0x7FU;
  tickets_.set(slot, t);
  history_of(slot).latest = present_part(t);
}

void book::apply(departure_revised const& e, instant) {
  auto& row = open_row(e.departure);
  auto const slot = slot_of(e.departure);
  auto const stops = static_cast<std::uint16_t>(e.route.run.stops.size());
  CHECK(stops >= 2 && e.runs_from <= e.runs_to && std::to_underlying(e.runs_to) < stops);
  CHECK(e.tickets.size() == row.live_tickets);
  keep_history(slot);
  if (e.successor != e.departure) {
    rename_departure(slot, e.successor);
  }
  closings_.erase({row.closes_at, slot});
  if (e.closes_at != instant{}) {
    closings_.emplace(e.closes_at, slot);
  }
  row.stock =
      row_of({.departure = row.id, .stops = stops, .classes = e.classes}, e.formation).stock;
  row.layout = e.layout;
  row.closes_at = e.closes_at;
  row.stops = stops;
  row.runs_from = e.runs_from;
  row.runs_to = e.runs_to;
  row.withdrawn = row.withdrawn && row.is_cancelled();
  row.withdrawn_to =
      row.withdrawn ? stop_index{static_cast<std::uint16_t>(stops - 1)} : stop_index{};
  row.route = itineraries_.intern(e.route);
  row.status = status_or_null(e.status, stops);
  row.blocks = e.blocks;
  auto is_disrupted = false;
  for (auto const& each : e.tickets) {
    update_ticket(each, slot);
    is_disrupted =
        is_disrupted || each.place == ticket_place::none || !row.carries(each.from, each.to);
  }
  for (auto const& each : e.wishes) {
    waiting_.replace_wish(existing(each.order), each.wish, each.becomes);
  }
  restore_stock(slot);
  if (is_disrupted) {
    auto const keeps_tickets = std::ranges::binary_search(disruptions_.departures(), row.id) &&
                               disruptions_.terms_of(row.id).keeps_tickets;
    disruptions_.begin(row.id, {e.replacements, keeps_tickets});
  }
}

void book::apply(departure_status_set const& e, instant) {
  auto& row = open_row(e.departure);
  if (row.status && ((row.status->sales_closed && !e.status.sales_closed) ||
                     row.status->skipped != e.status.skipped)) {
    waiting_.seat_came_back(row.id);
  }
  row.status = status_or_null(e.status, row.stops);
  row.stock->set_status(row.status);
}

void book::apply(seats_blocked const& e, instant) {
  auto& row = open_row(e.departure);
  // Only the difference is applied: readers must never see a seat as free that stays blocked.
  for (auto const& each : row.blocks) {
    if (std::ranges::find(e.blocks, each) == e.blocks.end()) {
      row.stock->give(*row.stock->class_position(each.place_class), each.seat,
                      {each.from, each.to});
      waiting_.seat_came_back(row.id);
    }
  }
  auto const before = std::exchange(row.blocks, e.blocks);
  std::erase_if(row.blocks, [&](seat_block const& each) {
    return std::ranges::find(before, each) != before.end();
  });
  take_blocks(row);
  row.blocks = e.blocks;
  row.blocked_coaches = e.coaches;
  to_block_.erase(slot_of(e.departure));
}

void book::apply(order_affected const& e, instant) {
  auto const slot = existing(e.order);
  auto const& o = orders_[slot];
  if (e.notifies && catalog_.is_following) {
    catalog_.notified.insert(slot);
  }
  if (e.pay_by != instant{}) {
    CHECK(o.status == order_status::reserved && e.pay_by < o.expires_at());
    orders_[slot].set_times(o.created_at(), e.pay_by);
    unpaid_.add({e.pay_by, slot});
    unpaid_.settle([this](auto const& each) { return holds(each); });
  }
  auto const alternative =
      e.alternative ? std::make_shared<leg_facts const>(*e.alternative) : nullptr;
  for (auto const index : e.tickets) {
    CHECK(index < o.tickets);
    if (e.change == order_change::delayed) {
      history_of(o.first_ticket + index).notified_delay = e.delay;
    } else if (e.change == order_change::connection_missed) {
      history_of(o.first_ticket + index).notified_missed = true;
    }
    if (alternative != nullptr) {
      history_of(o.first_ticket + index).alternative = alternative;
    }
  }
  for (auto const index : e.fee_free) {
    CHECK(index < o.tickets);
    auto& history = history_of(o.first_ticket + index);
    history.fee_free = true;
    if (e.is_lasting) {
      history.rights.is_lasting = true;
      history.rights.may_alight = ticket(o, index).checked_in;
    }
    if (e.is_kept) {
      history.rights.is_kept = true;
      history.rights.may_be_moved = false;
    }
  }
}

}  // namespace chepiao
