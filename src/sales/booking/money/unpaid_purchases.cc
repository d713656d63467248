#include "sales/booking/money/unpaid_purchases.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "sales/booking/after_sale/card_refund.h"
#include "sales/booking/money/refund_routes.h"
#include "sales/booking/money/voucher_state.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/orders/passes.h"
#include "sales/booking/state/recorded_route.h"

namespace chepiao {
namespace {

class unpaid_purchases {
 public:
  unpaid_purchases(book const& b, sale const& s, instant now) : book_{b}, sale_{s}, now_{now} {}

  std::vector<event> after(payment_id id, payment_row const& row, voucher_id bought) && {
    credit_[id] = row.unclaimed_credit();
    if (row.pays_for) end_if_unpaid(*row.pays_for);
    auto const reversed = row.credit() + row.covered;
    if (bought != voucher_id{} && reversed + reversed > row.amount) {
      auto spent = credit_[id] - book_.payments().balance(bought, row.money);
      spent = spent - end_purchases_with(bought, spent);
      if (book_.payments().blocks().is_void(bought)) take_replacements(bought, row.money, spent);
    }
    return std::move(events_);
  }

 private:
  using slots = std::vector<std::uint32_t>;

  // Returns how much of `spent` has gone back to the voucher.
  minor_units end_purchases_with(voucher_id voucher, minor_units spent) {
    auto returned = minor_units{};
    for (auto const id : book_.payments().payments_with(voucher)) {
      if (returned >= spent) break;
      auto const& row = *book_.payments().find(id);
      auto const slot = book_.slot_of(row.order);
      if (slot != book::kNone && is_hold(slot)) {
        cancel_hold(row.order);
        returned += row.amount;
        continue;
      }
      auto const share = credit_[id] = std::min(spent - returned, row.amount);
      end_if_unpaid(row.order);
      returned += share - credit_[id];
    }
    return returned;
  }

  // A block reaches only the voucher that was bought, so these are written off.
  void take_replacements(voucher_id voided, currency money, minor_units spent) {
    for (auto const voucher : book_.payments().vouchers_in_use()) {
      if (!is_replacement_of(voided, voucher) || spent <= minor_units{}) continue;
      auto const balance = book_.payments().balance(voucher, money);
      auto const taken = std::min(spent, balance + end_purchases_with(voucher, spent - balance));
      if (taken == minor_units{}) continue;
      events_.emplace_back(
          voucher_adjusted{.voucher = voucher, .money = money, .amount = minor_units{} - taken});
      spent = spent - taken;
    }
  }

  void cancel_hold(order_id order) {
    if (cancelled_.insert(order).second) events_.emplace_back(order_cancelled{order});
  }

  void end_if_unpaid(order_id order) {
    auto const slot = book_.slot_of(order);
    if (slot == book::kNone || ended_.contains(booking_id(book_, slot))) return;
    auto paid = booking_slots(book_, slot);
    std::erase_if(paid, [&](std::uint32_t each) { return is_hold(each); });
    auto price = minor_units{};
    for (auto const each : paid) {
      price += unused_value(each);
    }
    auto funded = minor_units{};
    auto reversed = minor_units{};
    for (auto const& source : refund_sources(book_, paid)) {
      funded += source.left.amount;
      reversed += std::min(credit_of(source.left.payment), source.left.amount);
    }
    // The sandbox's share has no source.
    auto const kept = std::max(funded, price) - reversed;
    if (kept + kept >= price) return;
    if (find_open_pass(book_, order) != nullptr) return end_pass(slot, reversed);
    end_tickets(slot, [](ticket_row const&) { return true; });
  }

  bool is_hold(std::uint32_t slot) const {
    auto const status = book_.order(slot).status;
    return status == order_status::reserved || status == order_status::init;
  }

  minor_units unused_value(std::uint32_t slot) const {
    auto const& o = book_.order(slot);
    if (o.status == order_status::paid) return book_.waitlist().find(slot)->deposit;
    if (find_open_pass(book_, o.id) != nullptr) return book_.total(o);
    return book_.worth({{o.id, unused_tickets(slot)}});
  }

  ticket_mask unused_tickets(std::uint32_t slot) const {
    auto const& o = book_.order(slot);
    auto out = ticket_mask{};
    if (o.status != order_status::ticketed) return out;
    auto const gone =
        book_.refunded(slot) | book_.checked_in(slot) | listed_tickets(book_.compensated(slot));
    for (auto const index : ticket_indices(ticket_mask::first(o.tickets) & ~gone)) {
      if (is_ahead(book_.ticket(o, index))) out.add(index);
    }
    return out;
  }

  // One that has lost its place has no times, and could still be moved to another departure.
  bool is_ahead(ticket_row const& t) const {
    auto const& departure = book_.departure(t);
    if (!departure.stock) return false;
    auto const times = times_of(sale_.rules.schedule, book_, t);
    return !times || now_ < times->departs + announced_delay(&departure, t.from);
  }

  // Changes that are not complete end too, because they would bring the tickets back.
  void end_tickets(std::uint32_t slot, auto const& is_unpaid) {
    if (!ended_.insert(booking_id(book_, slot)).second) return;
    auto complete = slots{};
    for (auto const each : booking_slots(book_, slot)) {
      auto const& o = book_.order(each);
      if (is_hold(each)) {
        cancel_hold(o.id);
      } else if (o.status == order_status::paid) {
        auto sources = refund_sources(book_, std::span{&each, 1});
        add_refund(order_cancelled{o.id}, sources, unused_value(each));
      } else {
        complete.push_back(each);
      }
    }
    auto sources = refund_sources(book_, complete);
    for (auto const each : complete) {
      auto const& o = book_.order(each);
      auto tickets = ticket_indices(unused_tickets(each));
      std::erase_if(tickets, [&](std::uint8_t i) { return !is_unpaid(book_.ticket(o, i)); });
      if (tickets.empty()) continue;
      auto const price = book_.worth({{o.id, ticket_mask(tickets)}});
      add_refund(tickets_refunded{.order = o.id,
                                  .tickets = std::move(tickets),
                                  .amount = price,
                                  .cause = refund_cause::waived,
                                  .reason = waiver_reason::payment_failure},
                 sources, price);
    }
  }

  void end_pass(std::uint32_t slot, minor_units reversed) {
    auto const id = book_.order(slot).id;
    auto const& pass = *book_.cards().find(slot);
    ended_.insert(id);
    auto const is_ride = [&](ticket_row const& t) {
      auto const& use = book_.offer(t)->pass;
      return use && use->pass == id;
    };
    auto rides = std::set<order_id>{};
    book_.visit_tickets_of(document_of_pass(id, pass.terms), [&](auto, ticket_row const& t) {
      if (!is_ride(t) || t.checked_in || !is_ahead(t)) return true;
      for (auto const each : book_.live_tickets_on(book_.departure(t))) {
        auto const& o = book_.order(each.order);
        if (is_ride(book_.ticket(o, each.index))) rides.insert(o.id);
      }
      return true;
    });
    for (auto const ride : rides) {
      end_tickets(book_.slot_of(ride), is_ride);
    }
    auto const unused = pass.terms.price - used_part(pass, sale_.rules.schedule.today(now_));
    auto const amount = std::min(std::max(reversed, unused), pass.terms.price);
    auto sources = refund_sources(book_, std::span{&slot, 1});
    add_refund(card_refunded{.order = id,
                             .amount = amount,
                             .cause = refund_cause::waived,
                             .reason = waiver_reason::payment_failure},
               sources, amount);
  }

  // Adds the refund with its route, and settles the payouts that the buyer already has.
  void add_refund(auto refund, std::vector<refund_source>& sources, minor_units amount) {
    auto& route = refund.refunded_to;
    auto settlements = std::vector<event>{};
    for (auto& [left, paid_at] : sources) {
      auto& credit = credit_of(left.payment);
      auto const covered = std::min({credit, left.amount, amount});
      if (covered == minor_units{}) continue;
      route.emplace_back(left).amount = covered;
      credit = credit - covered;
      left.amount = left.amount - covered;
      amount = amount - covered;
      if (is_provider(left.method)) {
        settlements.emplace_back(payout_settled{.payment = left.payment,
                                                .number = next_payout(left.payment),
                                                .amount = covered,
                                                .reference = {},
                                                .covered = covered});
      }
    }
    auto const booking = booking_id(book_, book_.slot_of(refund.order));
    for (auto& part : replace_void_vouchers(book_, booking, draw_refund(sources, amount))) {
      if (is_provider(part.method)) next_payout(part.payment);
      route.push_back(std::move(part));
    }
    events_.emplace_back(std::move(refund));
    std::ranges::move(settlements, std::back_inserter(events_));
  }

  minor_units& credit_of(payment_id id) {
    return credit_.try_emplace(id, book_.payments().find(id)->unclaimed_credit()).first->second;
  }

  std::uint16_t next_payout(payment_id id) {
    return static_cast<std::uint16_t>(book_.payments().find(id)->payouts.size() + ++payouts_[id]);
  }

  book const& book_;
  sale const& sale_;
  instant now_;
  std::vector<event> events_;
  // The book does not change until the record is applied, so these follow the events so far.
  std::map<payment_id, minor_units> credit_;   // what has gone back, and has not ended anything
  std::map<payment_id, std::size_t> payouts_;  // how many are new
  std::set<order_id> ended_;                   // bookings
  std::set<order_id> cancelled_;               // holds
};

}  // namespace

std::vector<event> end_unpaid_purchases(book const& b,
                                        sale const& s,
                                        payment_row const& paid,
                                        reversal_recorded const& recorded,
                                        instant now) {
  auto row = paid;
  std::erase_if(row.reversals,
                [&](reversal const& each) { return each.reference == recorded.what.reference; });
  row.reversals.push_back(recorded.what);
  return unpaid_purchases{b, s, now}.after(recorded.payment, row, recorded.voucher);
}

}  // namespace chepiao
