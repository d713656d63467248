#include "back_office/reports/sales_fold.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>
#include <variant>

#include "back_office/accounting/posting_fold.h"
#include "back_office/reporting/test_orders.h"
#include "back_office/reports/day_sums.h"
#include "back_office/reports/group_names.h"
#include "back_office/reports/journey_sums.h"
#include "back_office/reports/order_states.h"
#include "back_office/reports/payment_sums.h"
#include "back_office/reports/product_sums.h"
#include "back_office/reports/staff_sums.h"
#include "back_office/reports/test_money_sums.h"
#include "back_office/reports/voucher_sums.h"
#include "back_office/reports/waitlist_sums.h"
#include "sales/event/agency_payment.h"
#include "sales/event/billing_account.h"

namespace chepiao::reports {
namespace {

// amount * part / whole, rounded down.
std::int64_t share_of(std::int64_t amount, std::int64_t part, std::int64_t whole) {
  __extension__ using wide = __int128;
  return whole == 0 ? 0 : static_cast<std::int64_t>(wide{amount} * part / whole);
}

// A change of extras reissues its tickets, but the passenger keeps the same ride.
bool changes_tickets(std::optional<exchange> const& change) {
  return change && !change->keeps_places;
}

void drop_tickets(ticket_set& from, ticket_set const& gone) {
  for (auto& part : from) {
    part.tickets &= ~mask_in(gone, part.order);
  }
  std::erase_if(from, [](order_tickets const& part) { return part.tickets.empty(); });
}

bool recalls_test_order(record const& entry) {
  return std::ranges::any_of(entry.events, [](event const& each) {
    auto const* const past = std::get_if<order_recalled>(&each);
    return past != nullptr && past->method == payment_method::sandbox;
  });
}

// Each method books what the method of the same event in sales/booking/apply*.cc transfers.
class sales_sums final : public reporting_fold {
 public:
  sales_sums(sql::connection& db,
             live_catalog const& catalog,
             accounting::books_basis basis,
             bool counts_test_orders)
      : catalog_{catalog},
        counts_test_orders_{counts_test_orders},
        orders_{db},
        days_{db},
        journeys_{db},
        waitlist_{db, journeys_},
        test_money_{db},
        payments_{db, days_, test_money_},
        products_{db},
        vouchers_{db},
        staff_{db, orders_},
        postings_{db, std::move(basis), catalog, facts()} {}

  void apply(std::uint64_t seq, record const& entry) override {
    // A day begins on a whole second, and looking it up is slow.
    if (std::chrono::floor<seconds>(entry.at) != std::chrono::floor<seconds>(now_.at)) {
      now_.day = catalog_.current()->schedule().today(entry.at);
    }
    now_.at = entry.at;
    has_captured_ = false;
    is_opening_ = false;
    is_void_ = false;
    not_in_cash_ = {};
    gives_up_disrupted_ = false;
    if (!counts_test_orders_) leave_out_test_payments(entry);
    if (counts_test_orders_ || !recalls_test_order(entry)) staff_.apply(seq, now_.day, entry);
    postings_.begin(entry);
    for (auto const& each : entry.events) {
      std::visit([this](auto const& e) { on(e); }, each);
      postings_.apply(each);
    }
    postings_.end();
    if (auto const past = std::exchange(recalled_, std::nullopt)) orders_.erase(*past);
  }

  void flush() override {
    orders_.flush();
    payments_.flush();
    days_.flush();
    waitlist_.flush();
    journeys_.flush();
    products_.flush();
    vouchers_.flush();
    staff_.flush();
    test_money_.flush();
    postings_.flush();
  }

 private:
  accounting::reported_facts facts() {
    return {.method_of =
                [this](order_id id) {
                  auto const* const order = orders_.find(id);
                  return order != nullptr ? order->method : payment_method{};
                },
            .payment = [this](payment_id id) { return payments_.find(id); },
            .reversals = [this] { return payments_.last_change(); }};
  }

  // Only the capture says that a provider was in its test mode, and it follows the payment.
  void leave_out_test_payments(record const& entry) {
    auto const* received = static_cast<payment_received const*>(nullptr);
    for (auto const& each : entry.events) {
      if (auto const* const payment = std::get_if<payment_received>(&each)) received = payment;
      auto const* const capture = std::get_if<payment_captured>(&each);
      if (received != nullptr && capture != nullptr && capture->is_test &&
          is_provider(capture->method)) {
        payments_.leave_out(received->payment);
      }
    }
  }

  void mark_test(order_state& order, bool is_test) const {
    if (is_test && !counts_test_orders_) order.is_left_out = true;
  }

  template <typename Event>
  void on(Event const& e) {
    if constexpr (requires { payments_.apply(e, now_); }) {
      payments_.apply(e, now_);
    }
  }

  void on(departure_opened const& e) {
    if (e.route) {
      journeys_.set_route(e.departure, e.route->run);
    }
  }

  void on(departure_described const& e) { journeys_.describe(e.departure, e.route.run); }

  // Stop indices change, so whatever refers to the old route is resolved first. A ticket keeps
  // counting for the service that it was sold on.
  void on(departure_revised const& e) {
    for (auto const& update : e.tickets) {
      if (auto* const order = orders_.find(update.order);
          order != nullptr && update.ticket < order->tickets.size()) {
        journeys_.resolve(order->tickets[update.ticket].journey);
      }
    }
    for (auto const& update : e.wishes) {
      if (auto* const order = orders_.find(update.order); order != nullptr && order->waits) {
        journeys_.resolve(order->waits->first_choice);
      }
    }
    journeys_.set_route(e.successor, e.route.run);
  }

  void on(order_reserved const& e) {
    auto& order = orders_.add(e.order);
    order.money = e.money;
    order.channel = e.channel;
    order.tickets = ticket_states(e.tickets);
    order.replaces = e.replaces;
    mark_test(order, makes_test_order(e));
    if (auto const* const old = e.replaces ? orders_.find(e.replaces->order) : nullptr) {
      order.booking = old->booking == order_id{} ? e.replaces->order : old->booking;
    }
  }

  void on(order_affected const& e) {
    if (auto* const order = e.fee_free.empty() ? nullptr : orders_.find(e.order)) {
      add_to(disrupted_tickets(*order), order_tickets{e.order, ticket_mask(e.fee_free)});
    }
  }

  void on(order_waitlisted const& e) {
    auto& order = orders_.add(e.order);
    order.money = e.money;
    if (e.wishes.empty()) {
      return;
    }
    auto const& wish = e.wishes.front();
    auto choice = journey_ref{wish.departure, wish.from, wish.to};
    if (wish.leg) {
      choice.pair = pair_key(wish.leg->from.station.id, wish.leg->to.station.id);
    }
    order.waits = {choice, static_cast<std::uint16_t>(e.passengers.size()), std::nullopt};
  }

  // An agency's payment is named after its payer: see sales/event/agency_payment.h.
  void on(payment_begun const& e) {
    payments_.apply(e, now_);
    not_in_cash_ += e.tender.is_cash() ? minor_units{} : e.amount;
    if (e.method == payment_method::counter && e.payment.high == std::to_underlying(e.staff)) {
      if (auto* const order = orders_.find(e.order)) {
        order->method = is_billed_payment(e.payment) ? kOnAccount : kAgencyPrepaid;
      }
    }
  }

  void on(payment_captured const& e) {
    has_captured_ = true;
    is_opening_ = e.is_opening;
    if (auto* const order = orders_.find(e.order)) {
      if (order->method != kAgencyPrepaid && order->method != kOnAccount) {
        order->method = e.shown_method();
      }
      mark_test(*order, makes_test_order(e));
      if (order->method == payment_method::counter && not_in_cash_ > e.amount - not_in_cash_) {
        order->method = kCounterTenders;
      }
      if (e.method != payment_method::sandbox) {
        order->payments.add({.left = count(e.amount)});
      }
      waitlist_.join(*order, now_.day);
    }
  }

  void on(order_ticketed const& e) {
    if (auto* const order = orders_.find(e.order)) {
      book_sale(*order);
    }
  }

  void on(order_granted const& e) {
    if (auto* const order = orders_.find(e.order)) {
      waitlist_.leave(*order, waitlist_outcome::served);
      order->tickets = ticket_states(e.tickets);
      book_sale(*order);
      pay_back(*order, e.returned, e.refunded_to);
    }
  }

  // order_ticketed follows, and books the new tickets.
  void on(tickets_changed const& e) {
    auto* const order = orders_.find(e.order);
    auto* const old = orders_.find(e.old_order);
    if (order == nullptr || old == nullptr || !order->replaces) {
      return;
    }
    // A change names no channel, and may need no payment. One that only rebooks lost tickets takes
    // over no money, and nor do extras for a free ticket, so their own payment counts.
    auto const& change = *order->replaces;
    order->channel = old->channel;
    auto const is_new_money =
        change.tickets.empty() || (change.keeps_places && e.credit == minor_units{});
    if (!is_new_money || !has_captured_) {
      order->method = old->method;
      order->is_left_out = old->is_left_out;
    }
    auto const parts = ticket_set_of({e.old_order, ticket_mask(change.tickets)}, e.others);
    for (auto const& part : parts) {
      if (auto* const source = orders_.find(part.order)) {
        book_changed(*source, ticket_indices(part.tickets), *order);
      }
    }
    pay_back(*order, e.returned, e.refunded_to);
    auto& disrupted = disrupted_tickets(*old);
    drop_tickets(disrupted, parts);
    drop_tickets(disrupted, change.rebooks);
  }

  // The fee is shared among the tickets by their prices, without losing a minor unit.
  void on(tickets_refunded const& e) {
    auto* const order = orders_.find(e.order);
    if (order == nullptr) {
      return;
    }
    auto const cause = is_void_ ? kVoidedSale : note_refund(*order, e);
    auto fee_left = count(e.fee);
    auto worth_left = count(e.amount + e.fee);
    for (auto const index : e.tickets) {
      auto& ticket = order->tickets.at(index);
      auto const price = count(ticket.price);
      auto const fee = share_of(fee_left, price, worth_left);
      fee_left -= fee;
      worth_left -= price;
      book(*order, ticket, {.refunded_tickets = 1, .refunded = price - fee, .refund_fees = fee}, -1,
           std::to_underlying(cause));
    }
    pay_back(*order, e.amount, e.refunded_to, e.voucher);
  }

  void on(discount_returned const& e) {
    if (auto* const order = orders_.find(e.order)) {
      auto const place_class =
          order->tickets.empty() ? kNoGroup : std::to_underlying(order->tickets[0].place_class);
      auto const key = key_of(*order, place_class, std::to_underlying(e.cause));
      auto const amounts =
          day_amounts{.refunded = count(e.amount), .refund_fees = -count(e.amount)};
      order->is_left_out ? leave_out(*order, amounts) : days_.add(now_, key, amounts);
      pay_back(*order, e.amount, e.refunded_to, e.voucher);
    }
  }

  void on(fee_returned const& e) {
    on(discount_returned{.order = e.order,
                         .amount = e.amount,
                         .cause = refund_cause::waived,
                         .refunded_to = e.refunded_to});
  }

  // It lowers what the fare has earned, then the extras. The tickets still count as sold.
  void on(tickets_compensated const& e) {
    auto* const order = orders_.find(e.order);
    if (order == nullptr) return;
    for (auto const& [index, amount] : e.tickets) {
      if (order->is_left_out) {
        leave_out(*order, {.refunded = count(amount)});
        continue;
      }
      auto& ticket = order->tickets.at(index);
      auto part = ticket.products;
      auto rest = count(amount);
      for (auto& line : part.lines) {
        line.amount = std::min(line.amount, rest);
        rest -= line.amount;
      }
      part.lines.at(0).amount += rest;  // of a ride on a pass
      auto const key = key_of(*order, std::to_underlying(ticket.place_class),
                              std::to_underlying(refund_cause::disruption));
      products_.deduct(now_.day, key, part);
      days_.add(now_, key, {.refunded = count(amount)});
      journeys_.add_sale(ticket.journey, order->money, now_.day, {0, 0, -count(amount)});
    }
    pay_back(*order, e.amount(), e.refunded_to, e.voucher);
    if (auto const past = std::exchange(recalled_, std::nullopt)) orders_.erase(*past);
  }

  void on(order_recalled const& e) {
    recalled_ = e.order;
    auto& order = orders_.add(e.order);
    order.money = e.money;
    order.channel = e.channel;
    order.method = e.method;
    mark_test(order, e.method == payment_method::sandbox);
    auto const is_to_agency = [](refund_part const& each) {
      return agency_kind_of(each.payment) == agency_payment_kind::stand_in;
    };
    if (e.method == payment_method::counter && std::ranges::all_of(e.stand_ins, is_to_agency)) {
      if (e.channel == sales_channel::agency || !e.stand_ins.empty()) order.method = kAgencyPrepaid;
      if (std::ranges::any_of(e.stand_ins, is_billed_payment, &refund_part::payment)) {
        order.method = kOnAccount;
      }
    } else if (e.method == payment_method::counter &&
               !std::ranges::max(e.stand_ins, {}, &refund_part::amount).tender.empty()) {
      order.method = kCounterTenders;
    }
    order.tickets = ticket_states(e.tickets);
    if (e.pass) order.card = products_.split(*e.pass);
  }

  void on(sale_voided const&) { is_void_ = true; }

  void on(card_ordered const& e) {
    auto& order = orders_.add(e.order);
    order.money = e.money;
    order.channel = e.channel;
    order.card = products_.split(e.card);
  }
  void on(card_issued const& e) {
    if (auto* const order = orders_.find(e.order)) {
      auto const price = order->card.lines.at(0).amount;
      if (!is_opening_) book_card(*order, price, {.orders = 1, .gross = price});
    }
  }
  // What was used of a pass stays revenue.
  void on(card_refunded const& e) {
    if (auto* const order = orders_.find(e.order)) {
      book_card(*order, count(e.amount + e.fee),
                {.refunded = count(e.amount), .refund_fees = count(e.fee)}, -1,
                std::to_underlying(is_void_ ? kVoidedSale : e.cause));
      pay_back(*order, e.amount, e.refunded_to, e.voucher);
    }
  }
  void on(voucher_redeemed const& e) {
    move_voucher(e.voucher, e.money, voucher_movement::redeemed, count(e.amount));
    if (auto* const order = orders_.find(e.order)) {
      mark_test(*order, is_test_voucher(e.voucher));
      order->payments.add({.is_voucher = true, .left = count(e.amount)});
    }
  }
  void on(voucher_adjusted const& e) {
    auto const movement = e.is_opening               ? voucher_movement::imported
                          : e.amount > minor_units{} ? voucher_movement::goodwill
                                                     : voucher_movement::voided;
    move_voucher(e.voucher, e.money, movement, std::abs(count(e.amount)));
    if (!counts_test_orders_ && is_test_voucher(e.voucher)) {
      test_money_.add(e.money, now_.day, ledger_account::goodwill, -count(e.amount));
    }
  }

  void move_voucher(voucher_id id, currency money, voucher_movement why, std::int64_t amount) {
    if (counts_test_orders_ || !is_test_voucher(id))
      return vouchers_.add(money, now_.day, why, amount);
    auto const lowers = why == voucher_movement::redeemed || why == voucher_movement::voided;
    test_money_.add(money, now_.day, ledger_account::vouchers, lowers ? -amount : amount);
  }
  // For events that do not name the vouchers.
  void return_to_vouchers(order_state const& order, std::int64_t amount) {
    order.is_left_out ? test_money_.add(order.money, now_.day, ledger_account::vouchers, amount)
                      : vouchers_.add(order.money, now_.day, voucher_movement::returned, amount);
  }

  // Returns the cause to report. The journal calls every refund that a buyer asks for `asked`, also
  // one that a disruption has made free.
  refund_cause note_refund(order_state& order, tickets_refunded const& e) {
    auto& disrupted = disrupted_tickets(order);
    auto const tickets = order_tickets{e.order, ticket_mask(e.tickets)};
    if (e.cause == refund_cause::disruption) {
      add_to(disrupted, tickets);
      return e.cause;
    }
    gives_up_disrupted_ = gives_up_disrupted_ || !disrupted.empty();
    drop_tickets(disrupted, {tickets});
    return e.cause == refund_cause::asked && e.fee == minor_units{} && gives_up_disrupted_
               ? refund_cause::disruption
               : e.cause;
  }

  // Those of the order's booking. An earlier release may have settled the first order on its own.
  ticket_set& disrupted_tickets(order_state& order) {
    auto* const first = order.booking == order_id{} ? nullptr : orders_.find(order.booking);
    return (first != nullptr ? *first : order).disrupted;
  }

  void on(order_cancelled const& e) {
    end(e.order,
        e.cause == refund_cause::asked ? waitlist_outcome::withdrawn : waitlist_outcome::expired);
  }

  void on(order_expired const& e) { end(e.order, waitlist_outcome::expired); }

  void on(orders_settled const& e) {
    for (auto const id : e.orders) {
      orders_.erase(id);
    }
  }

  void end(order_id id, waitlist_outcome outcome) {
    if (auto* const order = orders_.find(id)) {
      waitlist_.leave(*order, outcome);
      return_to_vouchers(*order, order->payments.from_vouchers());
      orders_.erase(id);
    }
  }

  std::vector<order_state::ticket> ticket_states(std::vector<held_ticket> const& tickets) {
    auto out = std::vector<order_state::ticket>{};
    out.reserve(tickets.size());
    for (auto const& t : tickets) {
      out.push_back({{t.departure, t.from, t.to}, t.place_class, t.price, products_.split(t)});
    }
    return out;
  }

  void pay_back(order_state& order,
                minor_units amount,
                refund_route const& route,
                voucher_id credit = {}) {
    if (credit != voucher_id{}) {
      move_voucher(credit, order.money, voucher_movement::credited, count(amount));
    } else if (route.empty()) {
      return_to_vouchers(order, order.payments.take(count(amount)).from_vouchers());
    }
    for (auto const& part : route) {
      if (part.method != payment_method::voucher) continue;
      move_voucher(part.voucher, order.money, voucher_movement::returned, count(part.amount));
    }
  }

  // What paid for the tickets goes with them to the new order.
  void book_changed(order_state& old, std::vector<std::uint8_t> const& tickets, order_state& to) {
    auto credit = std::int64_t{0};
    for (auto const index : tickets) {
      auto& ticket = old.tickets.at(index);
      credit += count(ticket.price);
      book(old, ticket,
           {.changed_tickets = changes_tickets(to.replaces) ? 1 : 0,
            .change_difference = -count(ticket.price)},
           -1);
    }
    auto const moved = old.payments.take(credit);
    for (auto const& part : moved.parts()) {
      to.payments.add(part);
    }
  }

  // The order and the fee of a change count with the first ticket.
  void book_sale(order_state& order) {
    if (is_opening_) return;
    auto const change = std::exchange(order.replaces, std::nullopt);
    auto amounts = change ? day_amounts{.change_fees = count(change->fee + change->difference_fee)}
                          : day_amounts{.orders = 1};
    for (auto at = std::size_t{0}; auto& ticket : order.tickets) {
      auto const is_added_infant = change && change->keeps_places && at++ >= change->tickets.size();
      amounts.sold_tickets = !change || is_added_infant ? 1 : 0;
      amounts.replacement_tickets = changes_tickets(change) ? 1 : 0;
      (change ? amounts.change_difference : amounts.gross) = count(ticket.price);
      book(order, ticket, std::exchange(amounts, {}));
    }
  }

  // `sign` is 1 for what is sold, and -1 for what is given back.
  void book(order_state const& order,
            order_state::ticket& ticket,
            day_amounts const& amounts,
            int sign = 1,
            int cause = kNoGroup) {
    if (order.is_left_out) return leave_out(order, amounts);
    auto const key = key_of(order, std::to_underlying(ticket.place_class), cause);
    products_.add(now_.day, key, ticket.products, sign);
    days_.add(now_, key, amounts);
    journeys_.add_sale(ticket.journey, order.money, now_.day,
                       {amounts.tickets(), amounts.refunded_tickets, amounts.revenue()});
  }

  // `worth` is the part of the card's price that is sold or given back. A gift card is no revenue.
  void book_card(order_state const& order,
                 std::int64_t worth,
                 day_amounts const& amounts,
                 int sign = 1,
                 int cause = kNoGroup) {
    auto const is_gift_card = order.card.lines.at(0).kind == sold_kind::gift_card;
    if (order.is_left_out) {
      return is_gift_card
                 ? test_money_.add(order.money, now_.day, ledger_account::vouchers, sign * worth)
                 : leave_out(order, amounts);
    }
    auto const key = key_of(order, kNoGroup, cause);
    auto card = order.card;
    card.lines.at(0).amount = worth;
    products_.add(now_.day, key, card, sign);
    if (is_gift_card) {
      vouchers_.add(order.money, now_.day, voucher_movement::gift_cards, sign * worth);
    } else {
      days_.add(now_, key, amounts);
      journeys_.add_pass_sale(order.money, now_.day, amounts.revenue());
    }
  }

  void leave_out(order_state const& order, day_amounts const& amounts) {
    test_money_.add(order.money, now_.day, ledger_account::revenue, amounts.revenue());
    test_money_.add(order.money, now_.day, ledger_account::fees, amounts.fees());
  }

  static sales_key key_of(order_state const& order, int place_class, int cause) {
    return {order.money, order.channel, order.method, place_class, cause};
  }

  live_catalog const& catalog_;
  bool const counts_test_orders_;
  event_time now_;
  bool has_captured_ = false;  // in the record being applied
  bool is_void_ = false;       // the same
  bool is_opening_ = false;    // the same: its order is imported, and no sale
  minor_units not_in_cash_{};  // the same, of its counter payments
  // The same. A buyer's refund is one record, with an event for each order of the booking.
  bool gives_up_disrupted_ = false;
  std::optional<order_id> recalled_;  // the same
  order_states orders_;
  day_sums days_;
  journey_sums journeys_;
  waitlist_sums waitlist_;
  test_money_sums test_money_;
  payment_sums payments_;
  product_sums products_;
  voucher_sums vouchers_;
  staff_sums staff_;
  accounting::posting_fold postings_;
};

}  // namespace

fold_definition sales_fold(live_catalog const& catalog,
                           accounting::books_basis const& basis,
                           bool counts_test_orders) {
  auto const inputs = "-- Days in " + catalog.current()->schedule().operator_zone +
                      (counts_test_orders ? ", with" : ", without") + " test orders";
  return {.schema = inputs + kDaySumsSchema + order_states::schema() + kBreakdownSchema +
                    kJourneySchema + kWaitlistSchema + kPaymentSchema + payment_table::schema() +
                    kProductSchema + kVoucherSchema + kStaffSchema + kTestMoneySchema +
                    accounting::posting_fold::schema(basis, catalog.current()->schedule()),
          .make = [&catalog, basis, counts_test_orders](sql::connection& db) {
            return std::make_unique<sales_sums>(db, catalog, basis, counts_test_orders);
          }};
}

}  // namespace chepiao::reports
