// The import of bookings and passes. Each step is durable before the next begins:
//
// 1. The holds of an interrupted import that no longer fit their rows are released.
// 2. Each old reference is stored with its new order's id, so that a repeat finds its holds.
// 3. All orders are held. If one cannot be, the others are released.
// 4. Their buyers and passengers are stored, and their departures are checked again.
// 5. All are confirmed. That cannot be undone, so one that fails now is left out and reported.

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

#include "back_office/data_import/batches.h"
#include "back_office/data_import/importers.h"
#include "catalog/fare/fare_names.h"
#include "platform/base/await_result.h"
#include "platform/base/failure.h"
#include "sales/command/refusals.h"
#include "sales/inventory/refusals.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "sales/offer/fares.h"
#include "sales/orders/stand_in_documents.h"
#include "sales/pipeline/pipeline.h"
#include "sales/read_model/order_store.h"

namespace chepiao::data_import {
namespace {

// More than any vehicle seats, and few enough for one read of the engine.
constexpr auto kTicketsPerDepartureMax = std::size_t{20'000};
// A hold with less time left might expire during the import, and is made anew.
constexpr auto kHoldTimeLeftMin = std::chrono::minutes{10};

std::optional<stored_order> order_of_reference(import_services const& with,
                                               import_kind kind,
                                               std::string_view reference) {
  return with.accounts.imports().find_order(kind, reference).and_then([&](order_id id) {
    return with.orders.find(id);
  });
}

// Whether the server is at fault, and not the row.
bool is_server_refusal(refusal const& why) {
  return row_of(why.code).http_status >= 500;
}

minor_units value_of(planned_order const& plan) {
  auto sum = plan.pass ? plan.pass->value : minor_units{};
  for (auto const& ticket : plan.tickets) sum += ticket.price;
  return sum;
}

bool is_same_type(passenger_type type, coded_name const& category, passenger_ref const& who) {
  auto const is_built_in = category.code.empty() || passenger_by_name(category.code).has_value();
  return is_built_in ? who.category.empty() && who.type == type : who.category == category.code;
}

bool is_hold_of(stored_order const& held, planned_order const& plan, product_book const& products) {
  if (auto const& pass = plan.pass) {
    if (!held.card) return false;
    auto const& terms = held.card->terms;
    return terms.name.code == pass->product && terms.holder == pass->holder.passenger &&
           is_same_type(terms.holder_type, terms.holder_category, pass->holder) &&
           terms.first_day == pass->first_day && terms.last_day == pass->last_day &&
           terms.rides == pass->rides && held.total == pass->value;
  }
  auto const is_same = [&](held_ticket const& a, opening_ticket const& b) {
    return a.passenger == b.passenger.passenger &&
           is_same_type(a.type, a.offer->passenger, b.passenger) && a.departure == b.departure &&
           a.from == b.from && a.to == b.to && a.place_class == b.place_class &&
           a.price == b.price &&
           find_fare(products, a.offer->product.code) == find_fare(products, b.product) &&
           (b.takes_any_seat || (a.coach == b.seat.coach && a.label == b.seat.label));
  };
  return std::ranges::equal(held.tickets, plan.tickets, is_same);
}

class order_import {
 public:
  order_import(import_services const& with, import_request const& request, import_result& out)
      : with_{with}, request_{request}, out_{out} {}

  result<void> add(planned_order plan) {
    auto& order = orders_.emplace_back(pending_order{std::move(plan)});
    if (!TRY(resume_hold(order))) {
      order.id = with_.random.next_order_id(with_.now);
      order.account = buyer_of(order);
      TRY(set_passengers(order));
    }
    ++out_.added;
    out_.value += value_of(order.plan);
    return {};
  }

  // Gives each ticket that has no seat a free one, and reports those that get none. Of tickets
  // that are held, it reports those whose departure can no longer be booked.
  result<void> plan_seats() {
    auto by_departure = std::map<departure_id, std::vector<ticket_row>>{};
    for (auto& order : orders_) {
      for (auto i = std::size_t{0}; i < order.plan.tickets.size(); ++i) {
        auto& ticket = order.plan.tickets[i];
        by_departure[ticket.departure].push_back({&ticket, order.plan.lines[i], order.is_held});
      }
    }
    for (auto& [departure, rows] : by_departure) {
      std::ranges::sort(rows, {}, &ticket_row::line);
      TRY(plan_seats(rows));
    }
    return {};
  }

  result<void> run() {
    if (!stale_orders_.empty()) {
      TRY(release(stale_orders_));
      stale_tickets_.clear();
      TRY(plan_seats());
      if (out_.problem_count > 0) return {};
    }
    TRY(first_refusal(for_new_orders([&](pending_order const& order, on_call_done done) {
      with_.accounts.imports().store_order(request_.kind, order.plan.reference, order.id,
                                           std::move(done));
    })));
    auto const held = for_new_orders([&](pending_order const& order, on_call_done done) {
      with_.sales.submit_operation(hold_of(order), std::move(done));
    });
    auto made = std::vector<order_id>{};
    for (auto i = std::size_t{0}; i < orders_.size(); ++i) {
      if (held[i] && !std::exchange(orders_[i].is_held, true)) made.push_back(orders_[i].id);
    }
    if (!first_refusal(held)) {
      give_up(made);
      return report(held);
    }
    TRY(store_people());
    TRY(plan_seats());
    if (out_.problem_count == 0) return confirm();
    give_up(made);
    return {};
  }

 private:
  struct pending_order {
    planned_order plan;
    order_id id{};
    account_id account{};
    bool is_held = false;  // by this import, or by one that was interrupted
  };
  struct ticket_row {
    opening_ticket* ticket = nullptr;
    std::uint64_t line = 0;
    bool is_held = false;
  };
  using order_call = std::function<void(pending_order const&, on_call_done)>;

  account_id guest_of(order_id id) const { return with_.accounts.guests().id_for({}, to_text(id)); }

  account_id buyer_of(pending_order const& order) const {
    auto const& email = order.plan.contact.email;
    auto const customers =
        email.empty() ? std::vector<account_id>{} : with_.accounts.imports().customers_with(email);
    return customers.size() == 1 ? customers.front() : guest_of(order.id);
  }

  result<void> set_passengers(pending_order& order) const {
    auto& plan = order.plan;
    auto const known = TRY(with_.accounts.ids_of(order.account, plan.party));
    auto party = std::vector<passenger_ref>{};
    for (auto i = std::size_t{0}; i < known.size(); ++i) {
      party.push_back({.passenger = known[i].passenger,
                       .document = known[i].document_key,
                       .type = plan.party[i].type,
                       .category = plan.party[i].category});
    }
    if (plan.pass) plan.pass->holder = party.front();
    sales::add_stand_in_documents(order.id, party);
    for (auto i = std::size_t{0}; i < plan.tickets.size(); ++i) {
      plan.tickets[i].passenger = party[i % party.size()];
    }
    return {};
  }

  // Takes over the hold of an interrupted import, unless the rows have been edited since.
  result<bool> resume_hold(pending_order& order) {
    auto const held = order_of_reference(with_, request_.kind, order.plan.reference);
    if (!held || held->status != order_status::reserved) return false;
    order.id = held->order;
    order.account = buyer_of(order);
    TRY(set_passengers(order));
    order.is_held = held->expires_at > with_.now + kHoldTimeLeftMin &&
                    held->account == order.account &&
                    is_hold_of(*held, order.plan, with_.catalog.products);
    if (!order.is_held) {
      stale_orders_.push_back(held->order);
      for (auto const& ticket : held->tickets) stale_tickets_[ticket.departure].push_back(ticket);
    }
    return order.is_held;
  }

  // Whether a stale hold has the seat that the ticket lacks. Each stands in for one ticket that
  // takes any seat. run() plans again once they are released.
  bool gets_stale_seat(opening_ticket const& ticket, refusal_id lack) {
    if (lack != refusal_code::seat_taken && lack != refusal_code::sold_out) return false;
    auto& stale = stale_tickets_[ticket.departure];
    auto const found = std::ranges::find_if(stale, [&](held_ticket const& each) {
      return each.place_class == ticket.place_class && each.from < ticket.to &&
             ticket.from < each.to &&
             (ticket.takes_any_seat ||
              (each.coach == ticket.seat.coach && each.label == ticket.seat.label));
    });
    if (found == stale.end()) return false;
    if (ticket.takes_any_seat) stale.erase(found);
    return true;
  }

  result<void> plan_seats(std::span<ticket_row const> rows) {
    auto tickets = std::vector<opening_ticket>{};
    for (auto const& row : rows.first(std::min(rows.size(), kTicketsPerDepartureMax))) {
      auto& asked = tickets.emplace_back(*row.ticket);
      // One that is held asks for no seat, so that only its departure is checked.
      if (row.is_held || asked.takes_any_seat) asked.seat = {};
      if (row.is_held) asked.takes_any_seat = false;
    }
    auto seats = TRY(await_result<std::vector<result<named_seat>>>(
        [&](auto done) { with_.sales.seat_openings(std::move(tickets), std::move(done)); }));
    seats.resize(rows.size(), refuse(refusal_code::sold_out, "seat"));
    for (auto i = std::size_t{0}; i < rows.size(); ++i) {
      auto& ticket = *rows[i].ticket;
      if (seats[i]) {
        ticket.seat = *std::move(seats[i]);
      } else if (auto const& why = seats[i].error(); why.field != "seat") {
        out_.report({rows[i].line, why.code, "date", to_text(ticket.departure.day)});
      } else if (!rows[i].is_held && !gets_stale_seat(ticket, why.code)) {
        out_.report(
            {rows[i].line, why.code, "seat", ticket.takes_any_seat ? "" : ticket.seat.label});
      }
    }
    return {};
  }

  static command_body hold_of(pending_order const& order) {
    if (auto pass = order.plan.pass) {
      pass->order = order.id;
      pass->account = order.account;
      return *std::move(pass);
    }
    return hold_opening_booking{order.id, order.account, order.plan.tickets};
  }

  result<void> release(std::span<order_id const> holds) const {
    return first_refusal(call_in_batches(holds.size(), [&](std::size_t i, on_call_done done) {
      with_.sales.submit_operation(finish_opening{.order = holds[i]}, std::move(done));
    }));
  }

  void give_up(std::span<order_id const> holds) const {
    if (!release(holds)) {
      log_repeating_error("an import could not release its holds; they will expire");
    }
  }

  result<void> confirm() {
    auto const results = for_orders([&](pending_order const& order, on_call_done done) {
      with_.sales.submit_operation(finish_opening{.order = order.id,
                                                  .confirms = true,
                                                  .staff = request_.staff,
                                                  .notifies = request_.notifies},
                                   std::move(done));
    });
    out_.is_imported =
        std::ranges::any_of(results, [](auto const& each) { return each.has_value(); });
    if (!out_.is_imported) return report(results);
    auto refused = std::vector<order_id>{};
    for (auto i = std::size_t{0}; i < results.size(); ++i) {
      if (results[i]) continue;
      --out_.added;
      out_.value = out_.value - value_of(orders_[i].plan);
      report(orders_[i].plan, results[i].error());
      if (!is_server_refusal(results[i].error())) refused.push_back(orders_[i].id);
    }
    give_up(refused);
    return {};
  }

  result<void> store_people() {
    TRY(first_refusal(for_orders([&](pending_order const& order, on_call_done done) {
      if (order.account != guest_of(order.id)) return done({});
      // An interrupted import may have stored the guest with other contact details, which stay.
      auto stored = [done = std::move(done)](result<account_id> const& id) mutable {
        auto const is_there = id || id.error().code == refusal_code::idempotency_key_reused;
        done(is_there ? result<void>{} : std::unexpected{id.error()});
      };
      with_.accounts.guests().create({}, to_text(order.id), order.plan.contact, std::move(stored));
    })));
    return first_refusal(for_orders([&](pending_order const& order, on_call_done done) {
      with_.accounts.remember(order.account, order.plan.party, without_value(std::move(done)));
    }));
  }

  // One result for each order.
  std::vector<result<void>> for_orders(order_call const& call) const {
    return call_in_batches(orders_.size(), [&](std::size_t i, on_call_done done) {
      call(orders_[i], std::move(done));
    });
  }
  std::vector<result<void>> for_new_orders(order_call const& call) const {
    return for_orders([&](pending_order const& order, on_call_done done) {
      order.is_held ? done({}) : call(order, std::move(done));
    });
  }

  result<void> report(std::span<result<void> const> results) {
    for (auto i = std::size_t{0}; i < results.size(); ++i) {
      if (results[i]) continue;
      if (is_server_refusal(results[i].error())) return results[i];
      report(orders_[i].plan, results[i].error());
    }
    return {};
  }
  void report(planned_order const& plan, refusal const& why) {
    out_.report({plan.lines.front(), why.code, "reference", plan.reference});
  }

  import_services const& with_;
  import_request const& request_;
  import_result& out_;
  std::vector<pending_order> orders_;
  // The holds of an interrupted import that are not taken over.
  std::vector<order_id> stale_orders_;
  std::map<departure_id, std::vector<held_ticket>> stale_tickets_;
};

}  // namespace

bool is_order_imported(import_services const& with, import_kind kind, std::string_view reference) {
  auto const order = order_of_reference(with, kind, reference);
  return order && order->is_opening;
}

result<void> import_orders(import_services const& with,
                           import_request const& request,
                           std::vector<planned_order> plans,
                           import_result& out) {
  auto orders = order_import{with, request, out};
  for (auto& plan : plans) TRY(orders.add(std::move(plan)));
  TRY(orders.plan_seats());
  return request.is_preview || out.problem_count > 0 ? result<void>{} : orders.run();
}

}  // namespace chepiao::data_import
