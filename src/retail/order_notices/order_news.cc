#include "retail/order_notices/order_news.h"

#include <algorithm>
#include <map>
#include <utility>
#include <variant>

#include "retail/watch/watch_order.h"

namespace chepiao {
namespace {

using outbound::letter_kind;

letter_kind letter_of(order_change change) {
  switch (change) {
    case order_change::schedule_changed:
      return letter_kind::schedule_changed;
    case order_change::delayed:
      return letter_kind::train_delayed;
    case order_change::platform_changed:
      return letter_kind::platform_changed;
    case order_change::connection_missed:
      return letter_kind::connection_missed;
    case order_change::not_running:
      return letter_kind::not_running;
    case order_change::running_again:
      return letter_kind::running_again;
  }
  std::unreachable();
}

class reader_of_news {
 public:
  std::vector<order_news> take() { return std::move(news_); }

  // Who orders sees until when to pay; who has a job that orders is told.
  void operator()(order_reserved const& e) {
    if (e.replaces && e.replaces->is_split) {
      auto const before = std::ranges::count(e.tickets, 0, &held_ticket::leg);
      moved_ = ~ticket_mask::first(static_cast<std::size_t>(before));
    }
    if (auto const job = job_of_order(e.order)) {
      news_.push_back({.kind = letter_kind::seats_held, .order = e.order, .job = job});
    }
  }
  void operator()(order_waitlisted const& e) {
    if (auto const job = job_of_waiting_order(e.order)) {
      news_.push_back({.kind = letter_kind::waitlist_joined, .order = e.order, .job = job});
    }
  }
  void operator()(payment_captured const& e) { is_silent_ = e.is_opening && !e.announces_opening; }
  void operator()(order_ticketed const& e) {
    if (is_silent_) return;
    // The tickets_changed of a change or move comes before it, in the same record.
    auto const says_so = [&](order_news const& n) { return n.is_sale() && n.order == e.order; };
    if (std::ranges::none_of(news_, says_so)) {
      news_.push_back({.kind = letter_kind::order_ticketed, .order = e.order});
    }
  }
  void operator()(tickets_changed const& e) {
    news_.push_back({.kind = e.cause == refund_cause::disruption ? letter_kind::order_moved
                                                                 : letter_kind::order_ticketed,
                     .order = e.order,
                     .tickets = moved_,
                     .amount = e.returned});
  }
  void operator()(order_granted const& e) {
    news_.push_back({.kind = letter_kind::seats_found, .order = e.order, .amount = e.returned});
  }
  void operator()(tickets_refunded const& e) {
    news_.push_back({.kind = e.cause == refund_cause::disruption ? letter_kind::train_cancelled
                                                                 : letter_kind::order_refunded,
                     .order = e.order,
                     .tickets = ticket_mask(e.tickets),
                     .amount = e.amount,
                     .fee = e.fee,
                     .credit = e.voucher,
                     .reclaimed = e.reclaimed,
                     .is_partial = e.is_partial,
                     .returned_code = e.returned_code,
                     .is_reversal = is_reversal_});
  }
  // It follows the refund or change of its booking.
  void operator()(discount_returned const& e) {
    auto& refund = news_.at(news_.size() - 1);
    refund.amount += e.amount;
    refund.restored += e.amount;
    refund.credit = refund.credit == voucher_id{} ? e.voucher : refund.credit;
  }
  void operator()(fee_returned const& e) {
    news_.push_back({.kind = letter_kind::order_refunded,
                     .order = e.order,
                     .tickets = {},
                     .amount = e.amount,
                     .fee = minor_units{} - e.amount});
  }
  void operator()(tickets_compensated const& e) {
    news_.push_back({.kind = letter_kind::order_refunded,
                     .order = e.order,
                     .tickets = {},
                     .amount = e.amount(),
                     .credit = e.voucher,
                     .is_compensation = true});
  }
  void operator()(card_issued const& e) {
    if (is_silent_) return;
    news_.push_back({.kind = letter_kind::order_ticketed, .order = e.order});
  }
  void operator()(card_refunded const& e) {
    news_.push_back({.kind = letter_kind::order_refunded,
                     .order = e.order,
                     .amount = e.amount,
                     .fee = e.fee,
                     .credit = e.voucher,
                     .is_partial = e.cause == refund_cause::waived && e.fee > minor_units{},
                     .is_reversal = is_reversal_});
  }
  void operator()(order_expired const& e) {
    news_.push_back({.kind = letter_kind::waitlist_ended, .order = e.order});
  }
  void operator()(order_cancelled const& e) {
    if (e.cause == refund_cause::disruption || is_reversal_) {
      news_.push_back({.kind = letter_kind::waitlist_ended,
                       .order = e.order,
                       .is_disrupted = !is_reversal_,
                       .is_reversal = is_reversal_});
    }
  }
  void operator()(departure_restocked const& e) {
    for (auto const& each : e.places) {
      if (each.is_reseated()) {
        news_.push_back({.kind = letter_kind::schedule_changed,
                         .order = each.order,
                         .tickets = ticket_bit(each.ticket),
                         .former_seats = {{each.ticket, each.former_coach, each.former_label}},
                         .is_swap = true});
      }
    }
  }
  void operator()(departure_revised const& e) {
    for (auto const& each : e.tickets) {
      if (!each.former_label.empty()) {
        former_seats_[each.order].push_back({each.ticket, each.former_coach, each.former_label});
      }
    }
  }
  void operator()(departure_cancelled const& e) { departure_ = e.departure; }
  void operator()(departure_shortened const& e) { departure_ = e.departure; }
  void operator()(departure_status_set const& e) { departure_ = e.departure; }
  void operator()(payment_received const& e) {
    if (!e.pays_for) {
      news_.push_back({.kind = letter_kind::money_returned, .order = {}, .payment = e.payment});
    }
  }
  void operator()(reversal_recorded const& e) {
    if (e.reopens) {
      news_.push_back({.kind = letter_kind::refund_failed,
                       .order = {},
                       .payment = e.payment,
                       .amount = e.what.amount});
    } else if (e.what.state == reversal_state::completed) {
      is_reversal_ = true;
      news_.push_back({.kind = letter_kind::order_refunded,
                       .order = {},
                       .payment = e.payment,
                       .tickets = {},
                       .amount = e.what.amount,
                       .is_reversal = true});
    }
  }
  void operator()(order_affected const& e) {
    if (e.notifies) {
      news_.push_back({.kind = letter_of(e.change),
                       .order = e.order,
                       .tickets = ticket_mask(e.tickets),
                       .departure = departure_,
                       .former_seats = std::exchange(former_seats_[e.order], {}),
                       .is_kept = e.is_kept});
    } else if (e.is_kept && !news_.empty() && news_.back().order == e.order) {
      news_.back().is_kept = true;
    }
  }
  void operator()(auto const&) {}

 private:
  std::vector<order_news> news_;
  bool is_silent_ = false;    // the order is imported, and its buyer is not to be told
  bool is_reversal_ = false;  // what follows ends because a payment was reversed
  std::optional<departure_id> departure_;
  ticket_mask moved_ = ticket_mask::all();  // of a split, only the rest of the ride is news
  std::map<order_id, std::vector<former_seat>> former_seats_;
};

}  // namespace

std::vector<order_news> news_in(record const& decided) {
  auto reader = reader_of_news{};
  for (auto const& each : decided.events) {
    std::visit(reader, each);
  }
  auto out = reader.take();
  for (auto& news : out) {
    news.at = decided.at;
  }
  return out;
}

}  // namespace chepiao
