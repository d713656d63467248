#include "back_office/departure_board/departure_fold.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>

#include "back_office/departure_board/board_orders.h"
#include "back_office/departure_board/departure_rows.h"
#include "back_office/departure_board/former_ids.h"
#include "back_office/departure_board/unopened_departures.h"
#include "back_office/reporting/test_orders.h"
#include "catalog/timetable/position.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

// Every change of an order takes it out of the counts, changes it and counts it again, so the
// counts are always the sum over the orders.
class departure_fold final : public reporting_fold {
 public:
  departure_fold(sql::connection& db, bool counts_test_orders)
      : db_{db},
        counts_test_orders_{counts_test_orders},
        add_service_{
            db.prepare("INSERT OR IGNORE INTO service_starts"
                       " VALUES (?, (SELECT since FROM service_starts WHERE service = -1))")},
        rows_{db},
        orders_{db} {}

  void apply(std::uint64_t, record const& happened) override {
    if (now_ == instant{}) {  // the first catalog may have no event
      run_once(db_, "INSERT OR IGNORE INTO service_starts VALUES (-1, ?)", happened.at);
    }
    now_ = happened.at;
    for (auto const& each : happened.events) {
      std::visit([this](auto const& e) { on(e); }, each);
    }
  }

  void flush() override {
    orders_.flush();
    rows_.flush();
  }

 private:
  template <typename Other>
  void on(Other const&) {}

  void on(catalog_activated const&) {
    run_once(db_, "UPDATE service_starts SET since = ? WHERE service = -1", now_);
  }

  void on(departure_opened const& e) {
    fill(add_service_, e.departure.service).run();
    auto& row = rows_.change(e.departure);
    if (!row) {
      row = departure_row_data{.record = {.id = e.departure}};
    }
    auto& d = row->record;
    if (d.stops != e.stops || d.is_closed) {  // otherwise it keeps its part and its status
      d.stops = e.stops;
      d.runs_from = {};
      d.runs_to = stop_index{static_cast<std::uint16_t>(e.stops - 1)};
      d.status = {};
    }
    d.layout = e.layout;
    d.formation.clear();
    d.blocks.clear();
    d.is_closed = false;
    d.classes.clear();
    set_seats(d, e.classes);
    row->itinerary_no.reset();
    if (e.route) {
      set_route(*row, *e.route);
    }
  }

  void on(departure_described const& e) {
    auto& row = rows_.change(e.departure);
    if (row && !row->itinerary_no && row->record.stops == e.route.run.stops.size()) {
      set_route(*row, e.route);
    }
  }

  void on(departure_closed const& e) {
    change(e.departure, [](departure_record& d) { d.is_closed = true; });
  }

  void on(departure_cancelled const& e) {
    change(e.departure, [](departure_record& d) { d.runs_to = d.runs_from; });
  }

  void on(departure_shortened const& e) {
    change(e.departure, [&](departure_record& d) {
      d.runs_from = e.from;
      d.runs_to = e.to;
    });
  }

  void on(departure_status_set const& e) {
    change(e.departure, [&](departure_record& d) { d.status = e.status; });
  }

  void on(seats_blocked const& e) {
    change(e.departure, [&](departure_record& d) { d.blocks = e.blocks; });
  }

  void on(departure_restocked const& e) {
    for (auto const& each : e.places) {
      change(each.order, [&](board_order& o) { o.tickets.at(each.ticket).place = each.place; });
    }
    change(e.departure, [&](departure_record& d) {
      d.layout = e.layout;
      d.formation = e.formation;
      d.blocks = e.blocks;
      set_seats(d, e.classes);
    });
  }

  void on(departure_revised const& e) {
    auto affected = std::set<order_id>{};
    for (auto const& each : e.tickets) {
      affected.insert(each.order);
    }
    for (auto const& each : e.wishes) {
      affected.insert(each.order);
    }
    count(affected, -1);
    replace_departure(e);
    if (e.successor != e.departure) record_new_id(db_, e.departure, e.successor);
    for (auto const& each : e.tickets) {
      if (auto* const order = orders_.find(each.order)) {
        auto& ticket = order->tickets.at(each.ticket);
        ticket.departure = e.successor;
        ticket.place = each.place;
        ticket.from = each.from;
        ticket.to = each.to;
      }
    }
    for (auto const& each : e.wishes) {
      if (auto* const order = orders_.find(each.order)) {
        order->wishes.at(each.wish).departure = each.becomes.departure;
      }
    }
    count(affected, 1);
  }

  // The event lists every live ticket and wish, so the counts start from nothing.
  void replace_departure(departure_revised const& e) {
    // One that stays cancelled keeps the number and times that its passengers had booked.
    auto before = std::exchange(rows_.change(e.departure), std::nullopt);
    auto const stays = before && before->itinerary_no && before->record.is_cancelled() &&
                       e.runs_from == e.runs_to && e.tickets.empty() && e.wishes.empty();
    auto& row = rows_.change(e.successor).emplace();
    if (stays) {
      row = *std::move(before);
      row.record.id = e.successor;
      return;
    }
    row.record = {.id = e.successor,
                  .stops = static_cast<std::uint16_t>(e.route.run.stops.size()),
                  .runs_from = e.runs_from,
                  .runs_to = e.runs_to,
                  .layout = e.layout,
                  .formation = e.formation,
                  .status = e.status,
                  .blocks = e.blocks};
    set_seats(row.record, e.classes);
    set_route(row, e.route);
  }

  void on(order_reserved const& e) {
    auto const* const old = e.replaces ? orders_.find(e.replaces->order) : nullptr;
    auto const is_test = makes_test_order(e) || (old != nullptr && old->is_test);
    auto& order = orders_.add(e.order);
    order.is_test = is_test;
    add_tickets(order, e.tickets);
    if (e.replaces) {
      order.gives_back = e.replaces->tickets;
      order.borrows_places = e.replaces->keeps_places;
    }
    count(order, 1);
  }

  void on(order_waitlisted const& e) {
    auto& order = orders_.add(e.order);
    order.passengers = static_cast<std::uint8_t>(e.passengers.size());
    add_wishes(order, e.wishes);
  }

  void on(order_widened const& e) {
    change(e.order, [&](board_order& o) { add_wishes(o, e.wishes); });
  }

  void on(payment_captured const& e) {
    mark_paid(e.order);
    if (auto* const order = makes_test_order(e) ? orders_.find(e.order) : nullptr) {
      order->is_test = true;
    }
  }
  void on(order_ticketed const& e) { mark_paid(e.order); }  // a change may need no payment

  void on(order_granted const& e) {
    change(e.order, [&](board_order& o) {
      o.wishes.clear();
      add_tickets(o, e.tickets);
    });
  }

  void on(order_cancelled const& e) { end(e.order); }
  void on(order_expired const& e) { end(e.order); }
  void on(tickets_refunded const& e) { give_back(e.order, e.tickets); }

  void on(tickets_changed const& e) {
    if (auto* const order = orders_.find(e.order)) {
      give_back(e.old_order, std::exchange(order->gives_back, {}));
    }
    for (auto const& other : e.others) {
      give_back(other.order, ticket_indices(other.tickets));
    }
  }

  // Real tickets stay in the counts: they were travelled with.
  void on(orders_settled const& e) {
    for (auto const id : e.orders) {
      auto* const order = counts_test_orders_ ? nullptr : orders_.find(id);
      if (order != nullptr && order->is_test) count(*order, -1);
      orders_.erase(id);
    }
  }

  void mark_paid(order_id id) {
    if (auto const* const order = orders_.find(id); order != nullptr && !order->is_paid) {
      change(id, [this](board_order& o) {
        o.is_paid = true;
        o.paid_at = now_;
      });
    }
  }

  void give_back(order_id id, std::vector<std::uint8_t> const& tickets) {
    change(id, [&](board_order& o) {
      for (auto const index : tickets) {
        o.tickets.at(index).is_gone = true;
      }
    });
  }

  void end(order_id id) {
    if (auto* const order = orders_.find(id)) {
      count(*order, -1);
      orders_.erase(id);
    }
  }

  static void add_tickets(board_order& order, std::vector<held_ticket> const& tickets) {
    order.tickets.reserve(tickets.size());
    for (auto const& t : tickets) {
      order.tickets.push_back({t.departure, t.place_class, t.place, t.from, t.to});
    }
  }

  static void add_wishes(board_order& order, std::vector<waiting_wish> const& wishes) {
    for (auto const& each : wishes) {
      order.wishes.push_back({.departure = each.departure});
    }
  }

  // Classes that stay keep their counts.
  static void set_seats(departure_record& d,
                        std::vector<departure_opened::class_stock> const& stock) {
    auto const before = std::exchange(d.classes, {});
    for (auto const& each : stock) {
      auto const old = std::ranges::find(before, each.place_class, &class_occupancy::place_class);
      d.classes.push_back(
          {each.place_class, each.seats,
           old != before.end() ? old->sold : std::vector<std::int32_t>(d.stops - 1U)});
    }
  }

  void set_route(departure_row_data& row, dated_itinerary const& route) {
    row.record.route.day_start = route.day_start;
    row.itinerary_no = rows_.itinerary_number(route.run);
  }

  void count(std::set<order_id> const& ids, std::int32_t sign) {
    for (auto const id : ids) {
      if (auto* const order = orders_.find(id)) {
        count(*order, sign);
      }
    }
  }

  void count(board_order& order, std::int32_t sign) {
    for (auto const& ticket : order.tickets) {
      auto* const d = ticket.is_gone ? nullptr : rows_.change_counts(ticket.departure);
      if (d == nullptr) {
        continue;
      }
      if (order.is_paid) {
        d->sold += sign;
        count_segments(*d, ticket, sign);
      } else if (!order.borrows_places) {
        d->held += sign;
      }
    }
    if (order.is_paid) {
      count_wishes(order, sign);
    }
  }

  // An order counts once on a departure, however many wishes it has for it.
  void count_wishes(board_order& order, std::int32_t sign) {
    auto seen = std::set<departure_id>{};
    for (auto& wish : order.wishes) {
      if (sign > 0 ? seen.insert(wish.departure).second : wish.is_counted) {
        change(wish.departure, [&](departure_record& d) {
          d.waiting_orders += sign;
          d.waiting_passengers += sign * order.passengers;
          wish.is_counted = sign > 0;
        });
      }
    }
  }

  static void count_segments(departure_record& d, board_order::ticket const& t, std::int32_t sign) {
    auto const in = std::ranges::find(d.classes, t.place_class, &class_occupancy::place_class);
    auto const takes_room = t.place != ticket_place::lap && t.place != ticket_place::none;
    if (takes_room && in != d.classes.end()) {
      for (auto i = position(t.from); i < std::min(position(t.to), in->sold.size()); ++i) {
        in->sold[i] += sign;
      }
    }
  }

  template <typename Change>
  void change(order_id id, Change const& how) {
    if (auto* const order = orders_.find(id)) {
      count(*order, -1);
      how(*order);
      count(*order, 1);
    }
  }

  template <typename Change>
  void change(departure_id id, Change const& how) {
    if (auto& row = rows_.change(id)) {
      how(row->record);
    }
  }

  sql::connection& db_;
  bool const counts_test_orders_;
  sql::statement add_service_;
  departure_rows rows_;
  board_orders orders_;
  instant now_{};
};

}  // namespace

fold_definition departure_fold_definition(bool counts_test_orders) {
  auto const inputs = std::string{counts_test_orders ? "-- With" : "-- Without"} + " test orders\n";
  return {.schema = inputs + std::string{departure_tables()} + board_orders::schema() +
                    kServiceStartsTable + std::string{former_ids_table()},
          .make = [counts_test_orders](sql::connection& db) {
            return std::make_unique<departure_fold>(db, counts_test_orders);
          }};
}

}  // namespace chepiao
