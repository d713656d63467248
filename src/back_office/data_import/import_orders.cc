// The import of bookings and passes. Each step is durable before the next begins:
//
// 1. Each old reference is stored with its new order's id, so that a repeat finds its holds.
// 2. All orders are held. If one cannot be, the others are released.
// 3. Their buyers and passengers are stored.
// 4. All are confirmed.

#include <algorithm>
#include <map>
#include <utility>

#include "back_office/data_import/batches.h"
#include "back_office/data_import/importers.h"
#include "platform/base/await_result.h"
#include "platform/base/failure.h"
#include "sales/command/refusals.h"
#include "sales/inventory/refusals.h"
#include "sales/orders/stand_in_documents.h"
#include "sales/pipeline/pipeline.h"
#include "sales/read_model/order_store.h"

namespace chepiao::data_import {
namespace {

// More than any vehicle seats, and few enough for one read of the engine.
constexpr auto kTicketsPerDepartureMax = std::size_t{20'000};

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

class order_import {
 public:
  order_import(import_services const& with, import_request const& request, import_result& out)
      : with_{with}, request_{request}, out_{out} {}

  result<void> add(planned_order plan) {
    auto& order = orders_.emplace_back(pending_order{std::move(plan)});
    if (!TRY(resume_hold(order))) {
      order.id = with_.random.next_order_id(with_.now);
      auto const& email = order.plan.contact.email;
      auto const customers = email.empty() ? std::vector<account_id>{}
                                           : with_.accounts.imports().customers_with(email);
      order.account = customers.size() == 1 ? customers.front() : guest_of(order.id);
      TRY(set_passengers(order));
    }
    ++out_.added;
    out_.value += order.plan.pass ? order.plan.pass->value : minor_units{};
    for (auto const& ticket : order.plan.tickets) out_.value += ticket.price;
    return {};
  }

  // Gives each ticket that has no seat a free one, and reports those that get none.
  result<void> plan_seats() {
    auto by_departure = std::map<departure_id, std::vector<ticket_row>>{};
    for (auto& order : orders_) {
      for (auto i = std::size_t{0}; !order.is_held && i < order.plan.tickets.size(); ++i) {
        auto& ticket = order.plan.tickets[i];
        by_departure[ticket.departure].push_back({&ticket, order.plan.lines[i]});
      }
    }
    for (auto& [departure, rows] : by_departure) {
      std::ranges::sort(rows, {}, &ticket_row::line);
      TRY(plan_seats(rows));
    }
    return {};
  }

  result<void> run() {
    TRY(first_refusal(for_new_orders([&](pending_order const& order, on_call_done done) {
      with_.accounts.imports().store_order(request_.kind, order.plan.reference, order.id,
                                           std::move(done));
    })));
    auto const held = for_new_orders([&](pending_order const& order, on_call_done done) {
      with_.sales.submit_operation(hold_of(order), std::move(done));
    });
    if (!first_refusal(held)) {
      release(held);
      return report(held);
    }
    TRY(store_people());
    return report(for_orders([&](pending_order const& order, on_call_done done) {
      with_.sales.submit_operation(finish_opening{.order = order.id,
                                                  .confirms = true,
                                                  .staff = request_.staff,
                                                  .notifies = request_.notifies},
                                   std::move(done));
    }));
  }

 private:
  struct pending_order {
    planned_order plan;
    order_id id{};
    account_id account{};
    bool is_held = false;  // by an import that was interrupted
  };
  struct ticket_row {
    opening_ticket* ticket = nullptr;
    std::uint64_t line = 0;
  };
  using order_call = std::function<void(pending_order const&, on_call_done)>;

  account_id guest_of(order_id id) const { return with_.accounts.guests().id_for({}, to_text(id)); }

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
  result<bool> resume_hold(pending_order& order) const {
    auto const held = order_of_reference(with_, request_.kind, order.plan.reference);
    if (!held || held->status != order_status::reserved || held->expires_at <= with_.now) {
      return false;
    }
    order.id = held->order;
    order.account = held->account;
    TRY(set_passengers(order));
    auto const is_same = [](held_ticket const& a, opening_ticket const& b) {
      return a.passenger == b.passenger.passenger && a.departure == b.departure &&
             a.from == b.from && a.to == b.to && a.price == b.price &&
             (b.takes_any_seat || (a.coach == b.seat.coach && a.label == b.seat.label));
    };
    auto const& pass = order.plan.pass;
    order.is_held = pass ? held->card && held->card->terms.holder == pass->holder.passenger &&
                               held->card->terms.rides == pass->rides && held->total == pass->value
                         : std::ranges::equal(held->tickets, order.plan.tickets, is_same);
    return order.is_held;
  }

  result<void> plan_seats(std::span<ticket_row const> rows) {
    auto tickets = std::vector<opening_ticket>{};
    for (auto const& row : rows.first(std::min(rows.size(), kTicketsPerDepartureMax))) {
      tickets.push_back(*row.ticket);
    }
    auto seats = TRY(await_result<std::vector<result<named_seat>>>(
        [&](auto done) { with_.sales.seat_openings(std::move(tickets), std::move(done)); }));
    seats.resize(rows.size(), refuse(refusal_code::sold_out, "seat"));
    for (auto i = std::size_t{0}; i < rows.size(); ++i) {
      auto& seat = rows[i].ticket->seat;
      if (seats[i]) {
        seat = *std::move(seats[i]);
      } else if (auto const& why = seats[i].error(); why.field == "seat") {
        out_.report({rows[i].line, why.code, "seat", seat.label});
      } else {
        out_.report({rows[i].line, why.code, "date", to_text(rows[i].ticket->departure.day)});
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

  void release(std::span<result<void> const> held) {
    auto const released = call_in_batches(orders_.size(), [&](std::size_t i, on_call_done done) {
      if (orders_[i].is_held || !held[i]) return done({});
      with_.sales.submit_operation(finish_opening{.order = orders_[i].id}, std::move(done));
    });
    if (!first_refusal(released)) {
      log_repeating_error("an import could not release its holds; they will expire");
    }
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
      auto const& plan = orders_[i].plan;
      out_.report({plan.lines.front(), results[i].error().code, "reference", plan.reference});
    }
    return {};
  }

  import_services const& with_;
  import_request const& request_;
  import_result& out_;
  std::vector<pending_order> orders_;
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
