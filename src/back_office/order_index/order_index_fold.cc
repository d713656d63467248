#include "back_office/order_index/order_index_fold.h"

#include <map>
#include <memory>
#include <utility>
#include <variant>

#include "back_office/order_index/order_index_schema.h"
#include "back_office/order_index/order_index_writer.h"
#include "back_office/reporting/payment_table.h"

namespace chepiao {
namespace {

timeline_kind timeline_kind_of(order_change change) {
  switch (change) {
    case order_change::schedule_changed:
      return timeline_kind::schedule_changed;
    case order_change::delayed:
      return timeline_kind::delayed;
    case order_change::platform_changed:
      return timeline_kind::platform_changed;
    case order_change::connection_missed:
      return timeline_kind::connection_missed;
    case order_change::not_running:
      return timeline_kind::not_running;
    case order_change::running_again:
      return timeline_kind::running_again;
  }
  std::unreachable();
}

timeline_kind timeline_kind_of(reversal const& what) {
  if (what.kind == reversal_kind::failed_refund) {
    return timeline_kind::payout_failed;
  }
  if (what.state == reversal_state::cancelled) {
    return timeline_kind::reversal_cancelled;
  }
  if (what.kind == reversal_kind::external_refund) {
    return timeline_kind::external_refund;
  }
  return what.state == reversal_state::completed ? timeline_kind::dispute_lost
                                                 : timeline_kind::dispute_opened;
}

// `e` is a tickets_refunded or a card_refunded.
timeline_entry refund_entry(timeline_kind kind, auto const& e) {
  auto const is_credit = e.voucher != voucher_id{};
  return {.kind = kind,
          .amount = e.amount,
          .fee = e.fee,
          .method = is_credit ? std::optional{payment_method::voucher} : std::nullopt,
          .staff = e.staff,
          .cause = e.cause,
          .reason = e.reason};
}

// The fare of an agency task comes from its user's prepaid funds. The journal has it as cash that
// this user took, under a payment id that begins with their account.
bool is_task_fare(payment_id payment, account_id staff) {
  return payment.high == std::to_underlying(staff);
}

// Turns events into changes of the order index. An event about an unknown order is skipped: a fold
// that throws would stop every report.
class order_indexer final : public reporting_fold {
 public:
  explicit order_indexer(sql::connection& db) : rows_{db}, payments_{db} {}

  void apply(std::uint64_t seq, record const& r) override {
    now_ = r.at;
    seq_ = seq;
    cashier_ = {};
    is_prepaid_ = false;
    is_void_ = false;
    for (auto const& each : r.events) {
      std::visit([this](auto const& e) { on(e); }, each);
    }
  }

  void flush() override {
    rows_.flush();
    payments_.flush();
  }

 private:
  void on(auto const& /*not about an order*/) {}

  void on(order_reserved const& e) {
    auto& row = rows_.add({.id = e.order,
                           .created_at = now_,
                           .account = e.account,
                           .channel = e.channel,
                           .status = order_status::reserved});
    if (e.replaces) {
      // The event of a change names no channel.
      if (auto const* const old = rows_.find(e.replaces->order)) {
        row.channel = old->channel;
      }
      row.replaces = e.replaces->order;
      row.replaced_tickets = ticket_mask(e.replaces->tickets);
      row.change_fee = e.replaces->fee + e.replaces->difference_fee;
      row.extras_only = e.replaces->keeps_places;
    }
    set_tickets(row, e.tickets);
    auto const kind = !row.extras_only ? timeline_kind::held
                      : e.tickets.size() > row.replaced_tickets.count()
                          ? timeline_kind::infant_added
                          : timeline_kind::extras_requested;
    log(row, {.kind = kind,
              .amount = kind == timeline_kind::infant_added ? minor_units{} : row.total,
              .other = row.replaces,
              .accepted_terms = e.accepted_terms});
  }

  void on(card_ordered const& e) {
    auto& row = rows_.add({.id = e.order,
                           .created_at = now_,
                           .account = e.account,
                           .channel = e.channel,
                           .status = order_status::reserved,
                           .total = e.card.price});
    if (e.card.kind == product_kind::pass) {
      rows_.link(row, e.card.holder);
    }
    log(row, {.kind = timeline_kind::card_ordered,
              .amount = row.total,
              .accepted_terms = e.accepted_terms});
  }

  void on(card_issued const& e) { on(order_ticketed{e.order}); }

  void on(card_refunded const& e) {
    if (auto* const row = log(e.order, refund_entry(timeline_kind::card_refunded, e))) {
      row->status = order_status::refunded;
    }
  }

  void on(discount_returned const& e) {
    log(e.order, {.kind = timeline_kind::discount_returned, .amount = e.amount});
  }

  void on(sale_voided const&) { is_void_ = true; }

  void on(fee_returned const& e) {
    log(e.order, {.kind = timeline_kind::fee_returned,
                  .amount = e.amount,
                  .staff = e.staff,
                  .reason = e.reason});
  }

  void on(tickets_compensated const& e) {
    log(e.order, {.kind = timeline_kind::compensated,
                  .amount = e.amount(),
                  .staff = e.staff,
                  .tickets = listed_tickets(e.tickets),
                  .delay = e.delay});
  }

  void on(voucher_redeemed const& e) {
    if (auto* const row =
            log(e.order, {.kind = timeline_kind::voucher_redeemed, .amount = e.amount})) {
      row->redeemed += e.amount;
    }
  }

  void on(order_waitlisted const& e) {
    auto& row = rows_.add({.id = e.order,
                           .created_at = now_,
                           .account = e.account,
                           .status = order_status::init,
                           .total = e.deposit});
    for (auto const& each : e.passengers) {
      rows_.link(row, each.passenger);
    }
    link_wishes(row, e.wishes);
    log(row, {.kind = timeline_kind::waitlisted,
              .amount = e.deposit,
              .accepted_terms = e.accepted_terms});
  }

  void on(order_widened const& e) {
    if (auto const* const row = rows_.find(e.order)) {
      link_wishes(*row, e.wishes);
    }
  }

  void on(order_granted const& e) {
    if (auto* const row = log(e.order, {.kind = timeline_kind::granted, .amount = e.returned})) {
      row->status = order_status::ticketed;
      set_tickets(*row, e.tickets);
    }
  }

  void on(order_cancelled const& e) {
    end_order(e.order, order_status::cancelled,
              {.kind = timeline_kind::cancelled, .cause = e.cause});
  }

  void on(order_expired const& e) {
    end_order(e.order, order_status::expired, {.kind = timeline_kind::expired});
  }

  void on(payment_captured const& e) {
    auto* const row =
        log(e.order, {.kind = timeline_kind::paid,
                      .amount = e.amount,
                      .method = is_prepaid_ ? payment_method::balance : e.shown_method(),
                      .staff = cashier_});
    if (row != nullptr) {
      row->status = order_status::paid;
    }
  }

  void on(order_ticketed const& e) {
    if (auto* const row = rows_.find(e.order)) {
      row->status = order_status::ticketed;
    }
  }

  void on(tickets_refunded const& e) {
    auto entry = refund_entry(timeline_kind::refunded, e);
    entry.tickets = ticket_mask(e.tickets);
    remove_tickets(e.order, entry);
  }

  void on(tickets_changed const& e) {
    auto* const row = rows_.find(e.order);
    if (row == nullptr || !row->replaces) {
      return;
    }
    auto const adds_infant =
        row->extras_only && row->live_tickets.count() > row->replaced_tickets.count();
    auto const kind = adds_infant        ? timeline_kind::infant_added
                      : row->extras_only ? timeline_kind::extras_changed
                                         : timeline_kind::changed;
    for (auto const& part : ticket_set_of({*row->replaces, row->replaced_tickets}, e.others)) {
      remove_tickets(part.order, {.kind = kind,
                                  .staff = cashier_,
                                  .other = e.order,
                                  .tickets = part.tickets,
                                  .cause = e.cause});
    }
    log(*row, {.kind = kind == timeline_kind::extras_changed ? timeline_kind::extras_completed
                                                             : timeline_kind::change_completed,
               .amount = e.returned,
               .fee = row->change_fee,
               .staff = cashier_,
               .other = row->replaces,
               .cause = e.cause});
  }

  void on(ticket_checked_in const& e) {
    if (auto* const row = rows_.find(e.order)) {
      row->checked_in.add(e.ticket);
      row->timeline.push_back({.at = e.seen_at,
                               .kind = timeline_kind::checked_in,
                               .staff = e.staff,
                               .tickets = ticket_bit(e.ticket),
                               .seq = seq_});
    }
  }

  void on(check_in_undone const& e) {
    if (auto* const row = rows_.find(e.order)) {
      row->checked_in &= ~ticket_bit(e.ticket);
      log(*row, {.kind = timeline_kind::check_in_undone,
                 .staff = e.staff,
                 .tickets = ticket_bit(e.ticket)});
    }
  }

  void on(order_affected const& e) {
    // It only frees tickets, such as the rest of a journey, or shortens a hold. The cause has its
    // own entry.
    if ((e.change == order_change::connection_missed || e.is_lasting || e.pay_by != instant{}) &&
        e.tickets.empty()) {
      return;
    }
    // A change of extras only passes a right on to its new tickets.
    if (auto const* const row = rows_.find(e.order);
        row != nullptr && row->extras_only && row->created_at == now_ && !e.notifies) {
      return;
    }
    log(e.order,
        {.kind = timeline_kind_of(e.change), .tickets = ticket_mask(e.tickets), .delay = e.delay});
  }

  void on(departure_restocked const& e) {
    auto moved = std::map<order_id, ticket_mask>{};
    for (auto const& each : e.places) {
      if (each.is_reseated()) {
        moved[each.order].add(each.ticket);
      }
    }
    for (auto const& [order, tickets] : moved) {
      log(order, {.kind = timeline_kind::reseated, .tickets = tickets});
    }
  }

  void on(departure_revised const& e) {
    if (e.successor != e.departure) {
      rows_.copy_links(e.departure, e.successor);
    }
  }

  void on(payment_begun const& e) {
    is_prepaid_ = e.method == payment_method::counter && is_task_fare(e.payment, e.staff);
    cashier_ = is_prepaid_ ? account_id{} : e.staff;
    auto const method = is_prepaid_ ? payment_method::balance : e.method;
    payments_.put({e.payment, e.order, method, e.money, e.amount});
    // Cash and balances are received in the same record.
    if (method != payment_method::counter && method != payment_method::balance) {
      log(e.order, {.kind = timeline_kind::payment_started, .amount = e.amount, .method = method});
    }
  }

  void on(order_recalled const& e) {
    for (auto const& each : e.stand_ins) {
      payments_.put({each.payment, e.order, each.method, e.money, each.amount});
      payments_.release(each.payment);
    }
  }

  void on(payment_received const& e) {
    payments_.release(e.payment);
    auto payment = payments_.find(e.payment);
    if (!payment || e.pays_for == payment->order) {
      return;
    }
    log(payment->order, {.kind = timeline_kind::late_payment,
                         .amount = payment->amount,
                         .method = payment->method,
                         .other = e.pays_for});
    if (e.pays_for) {
      payment->order = *e.pays_for;
      payments_.put(*payment);
    }
  }

  void on(payment_ended const& e) {
    payments_.release(e.payment);
    log(e.payment, {.kind = timeline_kind::payment_abandoned});
  }

  void on(payout_settled const& e) {
    log(e.payment, {.kind = timeline_kind::payout,
                    .amount = e.amount - e.covered,
                    .staff = is_task_fare(e.payment, e.staff) ? account_id{} : e.staff});
  }

  void on(reversal_recorded const& e) {
    if (e.what.reason == kPaidByHand) return;  // the timeline has its payout
    log(e.payment, {.kind = timeline_kind_of(e.what), .amount = e.what.amount});
  }

  void log(order_index_row& row, timeline_entry entry) {
    if (is_void_ && entry.cause == refund_cause::waived) {
      entry = {.kind = timeline_kind::voided, .amount = entry.amount, .staff = entry.staff};
    }
    entry.at = now_;
    entry.seq = seq_;
    row.timeline.push_back(std::move(entry));
  }

  order_index_row* log(order_id order, timeline_entry const& entry) {
    auto* const row = rows_.find(order);
    if (row != nullptr) {
      log(*row, entry);
    }
    return row;
  }

  void log(payment_id id, timeline_entry entry) {
    if (auto const payment = payments_.find(id)) {
      entry.method = payment->method;
      log(payment->order, entry);
    }
  }

  void set_tickets(order_index_row& row, std::vector<held_ticket> const& tickets) {
    row.total = {};
    for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
      row.total += tickets[i].price;
      row.live_tickets.add(i);
      rows_.link(row, tickets[i].departure);
      rows_.link(row, tickets[i].passenger);
    }
  }

  void link_wishes(order_index_row const& row, std::vector<waiting_wish> const& wishes) {
    for (auto const& each : wishes) {
      rows_.link(row, each.departure);
    }
  }

  void remove_tickets(order_id order, timeline_entry const& entry) {
    if (auto* const row = log(order, entry)) {
      row->live_tickets &= ~entry.tickets;
      row->was_changed = row->was_changed || entry.kind != timeline_kind::refunded;
      if (row->live_tickets.empty()) {
        row->status = row->was_changed ? order_status::changed : order_status::refunded;
      }
    }
  }

  // Only an order on the waitlist is PAID between records, and it gets its deposit back.
  void end_order(order_id order, order_status status, timeline_entry entry) {
    if (auto* const row = rows_.find(order)) {
      entry.amount = row->status == order_status::paid ? row->total : row->redeemed;
      row->status = status;
      log(*row, entry);
    }
  }

  order_index_writer rows_;
  payment_table payments_;
  // Of the record being applied.
  instant now_{};
  std::uint64_t seq_ = 0;
  account_id cashier_{};
  bool is_prepaid_ = false;
  bool is_void_ = false;
};

}  // namespace

fold_definition order_index_fold() {
  return {.schema = kOrderIndexSchema + payment_table::schema() + kKeyIndexSchema,
          .make = [](sql::connection& db) { return std::make_unique<order_indexer>(db); }};
}

}  // namespace chepiao
