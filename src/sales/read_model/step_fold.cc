#include "sales/read_model/step_fold.h"

#include <algorithm>
#include <optional>
#include <variant>

#include "platform/db/values.h"
#include "sales/event/agency_payment.h"
#include "sales/event/command_channel.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {
namespace {

// Nobody if the record has no payment that a clerk took.
account_id cashier_of(record const& decided, order_id order) {
  for (auto const& each : decided.events) {
    auto const* const begun = std::get_if<payment_begun>(&each);
    if (begun != nullptr && begun->order == order &&
        !is_agency_payment(begun->method, begun->payment)) {
      return begun->staff;
    }
  }
  return {};
}

bool redeems_voucher_at_counter(record const& decided) {
  return command_channel(decided) == sales_channel::counter &&
         std::ranges::any_of(decided.events, [](event const& each) {
           return std::holds_alternative<voucher_redeemed>(each);
         });
}

}  // namespace

step_fold::step_fold(sql::connection& db)
    : insert_step_{db.prepare("INSERT INTO steps (number, at, kind, order_id, tickets, amount,"
                              " staff) VALUES (?, ?, ?, ?, ?, ?, ?)")},
      open_change_{db.prepare("INSERT OR REPLACE INTO open_changes VALUES (?, ?, ?, ?)")},
      complete_change_{db.prepare(
          "INSERT INTO steps (number, at, amount, kind, order_id, other, tickets, staff)"
          " SELECT ?, ?, ?, kind, old_order, id, tickets, 0 FROM open_changes WHERE id = ?")},
      close_change_{db.prepare("DELETE FROM open_changes WHERE id = ?")} {}

void step_fold::fold(std::uint64_t seq, std::span<record const> row) {
  next_number_ = first_step_of_row(seq);
  for (auto const& decided : row) {
    later_events_ = decided.events;
    for (auto const& each : decided.events) {
      later_events_ = later_events_.subspan(1);
      std::visit([&](auto const& e) { on(decided, e); }, each);
    }
  }
}

// A change belongs to whoever asked for it, not to whoever completes it by paying.
void step_fold::on(record const& decided, order_reserved const& e) {
  if (!e.replaces) return;
  auto const channel = command_channel(decided);
  if (channel == sales_channel::agency) return;
  auto const kind = channel == sales_channel::counter ? step_kind::changed_by_staff
                                                      : step_kind::changed_by_passenger;
  fill(open_change_, key_of(e.order), kind, key_of(e.replaces->order),
       ticket_mask(e.replaces->tickets))
      .run();
}

// The number is used up either way, because a migrated store lacks the changes that were open.
void step_fold::on(record const& decided, tickets_changed const& e) {
  if (e.cause != refund_cause::disruption) {
    fill(complete_change_, next_number_++, decided.at, e.returned, key_of(e.order)).run();
  }
  fill(close_change_, key_of(e.order)).run();
}

void step_fold::on(record const& decided, order_cancelled const& e) {
  fill(close_change_, key_of(e.order)).run();
  if (e.cause == refund_cause::disruption || command_channel(decided) == sales_channel::agency) {
    return;
  }
  auto step = outside_step{.kind = step_kind::cancelled, .order = e.order};
  for (auto const& part : e.refunded_to) step.amount += part.amount;
  add(decided, step);
}

void step_fold::on(record const&, order_expired const& e) {
  fill(close_change_, key_of(e.order)).run();
}

void step_fold::on(record const& decided, order_ticketed const& e) {
  auto const staff = cashier_of(decided, e.order);
  if (staff != account_id{} || redeems_voucher_at_counter(decided)) {
    add(decided, {.kind = step_kind::paid_at_counter, .order = e.order, .staff = staff});
  }
}

void step_fold::on(record const& decided, tickets_refunded const& e) {
  add_refund(decided, e.cause,
             {.order = e.order,
              .tickets = ticket_mask(e.tickets),
              .amount = e.amount + discounts_returned_next(later_events_)});
}

void step_fold::on(record const& decided, card_refunded const& e) {
  add_refund(decided, e.cause, {.order = e.order, .amount = e.amount});
}

void step_fold::on(record const& decided, fee_returned const& e) {
  add(decided,
      {.kind = step_kind::fee_returned, .order = e.order, .amount = e.amount, .staff = e.staff});
}

void step_fold::on(record const& decided, tickets_compensated const& e) {
  add(decided, {.kind = step_kind::compensated,
                .order = e.order,
                .tickets = listed_tickets(e.tickets),
                .amount = e.amount()});
}

// A refund of any other cause gives the buyer a notice.
void step_fold::add_refund(record const& decided, refund_cause cause, outside_step step) {
  auto const channel = command_channel(decided);
  if (cause != refund_cause::asked || channel == sales_channel::agency) return;
  step.kind = channel == sales_channel::counter ? step_kind::refunded_by_staff
                                                : step_kind::refunded_by_passenger;
  add(decided, step);
}

void step_fold::add(record const& decided, outside_step step) {
  fill(insert_step_, next_number_++, decided.at, step.kind, key_of(step.order), step.tickets,
       step.amount, step.staff)
      .run();
}

minor_units discounts_returned_next(std::span<event const> events) {
  auto sum = minor_units{};
  for (auto const& each : events) {
    auto const* const returned = std::get_if<discount_returned>(&each);
    if (returned == nullptr) break;
    sum += returned->amount;
  }
  return sum;
}

}  // namespace chepiao
