#include "sim/products/model.h"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/demand.h"
#include "sim/products/fee_check.h"

namespace chepiao::sim::products {
namespace {

void add_use(usage& to, held_ticket const& t, int step) {
  if (t.offer->pass) {
    to[{chepiao::to_text(t.offer->pass->pass), {}, 0}] += step;
  }
  if (t.place == ticket_place::none) {
    return;
  }
  if (!t.offer->product.code.empty() && !t.offer->is_outside_contingent) {
    to[{t.offer->product.code, t.departure, 0}] += step;
  }
  for (auto const& unit : t.offer->extras) {
    for (auto at = int{std::to_underlying(t.from)}; at < std::to_underlying(t.to); ++at) {
      to[{unit.name.code, t.departure, at}] += step;
    }
  }
}

ledger_account account_of(payment_method method) {
  return method == payment_method::stripe    ? ledger_account::stripe
         : method == payment_method::counter ? ledger_account::counter
                                             : ledger_account::sandbox;
}

}  // namespace

cents sum_of(std::span<held_ticket const> tickets) {
  auto sum = cents{0};
  for (auto const& t : tickets) {
    sum += count(t.price);
  }
  return sum;
}

cents discounts_of(held_ticket const& t) {
  auto sum = cents{0};
  for (auto const& each : t.offer->discounts) {
    sum += count(each.amount);
  }
  return sum;
}

cents kept_discount(held_ticket const& t) {
  return discount_worth(t, discount_kind::kept, 0);
}

cents promo_of(held_ticket const& t) {
  return t.offer->promo ? count(t.offer->promo->amount) : 0;
}

cents fare_paid(held_ticket const& t) {
  auto fare = count(t.price);
  for (auto const& unit : t.offer->extras) {
    fare -= count(unit.price);
  }
  return fare;
}

cents full_fare(held_ticket const& t) {
  return fare_paid(t) + discounts_of(t) + promo_of(t);
}

std::pair<int, int> stations_of(held_ticket const& t) {
  auto const station = [&](stop_index stop) {
    auto const goes_out = std::to_underlying(t.departure.service) < kServices / 2;
    return goes_out ? int{std::to_underlying(stop)} : kSegments - std::to_underlying(stop);
  };
  return {station(t.from), station(t.to)};
}

fee_terms fees_of(held_ticket const& t) {
  auto const is_all_by_pass = t.offer->pass && full_fare(t) == 0;
  return fees_of(is_all_by_pass ? t.offer->pass->name.code : t.offer->product.code);
}

void model::fold(record const& r) {
  now_ = r.at;
  for (auto const& one : r.events) {
    std::visit([this](auto const& e) { this->on(e); }, one);
  }
  for (auto const& [booking, step] : std::exchange(steps_, {})) {
    end_step(booking, step);
  }
  for (auto const id : std::exchange(touched_, {})) {
    check_booking(booking_of(id), std::ranges::any_of(r.events, [](event const& one) {
                    return std::holds_alternative<tickets_refunded>(one);
                  }));
  }
}

// --- capacity

usage model::in_use() const {
  auto out = usage{};
  for (auto const& [id, o] : orders_) {
    for (auto const& t : o.tickets) {
      if (t.is_live) {
        add_use(out, t.held, 1);
      }
    }
  }
  return out;
}

std::optional<int> model::capacity_of(std::string const& key) const {
  if (auto const pass = parse_order_id(key)) {
    auto const rides = order(*pass).card.value().rides;
    return rides > 0 ? std::optional<int>{rides} : std::nullopt;
  }
  auto const* const planned = in_force().find(key);
  return planned != nullptr ? planned->capacity : std::nullopt;
}

// A later version may have lowered a capacity below what is in use, so only growth counts.
bool model::has_room(std::span<held_ticket const> tickets,
                     std::span<held_ticket const> replaced) const {
  auto growth = usage{};
  for (auto const& t : tickets) {
    add_use(growth, t, 1);
  }
  for (auto const& t : replaced) {
    add_use(growth, t, -1);
  }
  auto used = in_use();
  return std::ranges::all_of(growth, [&](auto const& each) {
    auto const capacity = capacity_of(std::get<0>(each.first));
    return each.second <= 0 || !capacity || used[each.first] + each.second <= *capacity;
  });
}

std::vector<held_ticket> model::tickets_in(ticket_set const& set) const {
  auto out = std::vector<held_ticket>{};
  for (auto const id : ticket_ids_in(set)) {
    out.push_back(order(id.order).tickets.at(id.index).held);
  }
  return out;
}

booking_position model::position_of(order_id id) const {
  auto const& booking = booking_of(id);
  auto out = booking_position{{}, booking.reclaimed, booking.uncollected};
  for (auto const each : booking.orders) {
    for (auto const& t : order(each).tickets) {
      if (t.is_live && order(each).status == order_status::ticketed) {
        out.tickets.push_back(t.held);
      }
    }
  }
  return out;
}

std::vector<held_ticket> model::rides_of(order_id pass) const {
  auto out = std::vector<held_ticket>{};
  for (auto const& [id, o] : orders_) {
    for (auto const& t : o.tickets) {
      if (t.is_live && t.held.offer->pass && t.held.offer->pass->pass == pass) {
        out.push_back(t.held);
      }
    }
  }
  return out;
}

// --- seats

catalog::coach_plan const& model::coach_of(departure_id id, place_class_id place_class) const {
  auto const& railway = in_force().railway;
  auto const named = restocked_.find(id);
  auto const& made_up = named != restocked_.end() && !named->second.empty()
                            ? *railway.formation_called(named->second)
                            : railway.formations.at(railway.running(id)->formation);
  return made_up.coaches.at(std::to_underlying(place_class));
}

std::vector<std::string> model::free_seats(departure_id id,
                                           place_class_id place_class,
                                           stop_index from,
                                           stop_index to) const {
  auto const& coach = coach_of(id, place_class);
  auto out = std::vector<std::string>{};
  for (auto seat = std::uint16_t{0}; seat < coach.seats; ++seat) {
    out.push_back(coach.label(seat));
  }
  for (auto const& [number, o] : orders_) {
    for (auto const& t : o.tickets) {
      if (t.is_live && t.held.place == ticket_place::seat && t.held.departure == id &&
          t.held.place_class == place_class && t.held.from < to && from < t.held.to) {
        std::erase(out, t.held.label);
      }
    }
  }
  return out;
}

void model::check_seats() const {
  auto taken = std::set<std::tuple<departure_id, place_class_id, std::string, int>>{};
  for (auto const& [id, o] : orders_) {
    if (o.borrows_seats()) {
      auto const seat_of = [](held_ticket const& t) { return std::tie(t.place, t.label); };
      demand(std::ranges::equal(o.tickets, tickets_in(o.replaces.value().parts()),
                                [&](sold_ticket const& fresh, held_ticket const& old) {
                                  return seat_of(fresh.held) == seat_of(old);
                                }),
             "the change of extras {} has other seats than its old tickets", id);
      continue;
    }
    for (auto const& t : o.tickets) {
      auto const end = t.is_live && t.held.place == ticket_place::seat ? t.held.to : t.held.from;
      for (auto at = int{std::to_underlying(t.held.from)}; at < std::to_underlying(end); ++at) {
        demand(taken.emplace(t.held.departure, t.held.place_class, t.held.label, at).second,
               "the seat of {} is taken twice", id);
      }
    }
  }
}

void model::set_place(order_id id,
                      std::uint8_t ticket,
                      ticket_place place,
                      std::string const& label) {
  auto& t = orders_.at(id).tickets.at(ticket);
  t.held.place = place;
  t.held.label = label;
  t.is_freed |= place == ticket_place::none;
  edit_booking(id).is_disrupted |= place == ticket_place::none;
}

// --- the operator

void model::on(catalog_activated const& e) {
  serial_ = catalog::serial_of(e.digest);
  for (auto& [id, booking] : bookings_) {
    booking.priced_losses.clear();
  }
}

void model::on(departure_cancelled const& e) {
  for (auto& [id, o] : orders_) {
    for (auto& t : o.tickets) {
      if (t.is_live && t.held.departure == e.departure) {
        t.is_freed = edit_booking(id).is_disrupted = true;
      }
    }
  }
}

void model::on(departure_restocked const& e) {
  restocked_[e.departure] = e.formation;
  for (auto const& each : e.places) {
    set_place(each.order, each.ticket, each.place, each.label);
  }
}

void model::on(departure_revised const& e) {
  restocked_[e.departure] = e.formation;
  for (auto const& each : e.tickets) {
    set_place(each.order, each.ticket, each.place, each.label);
  }
}

void model::on(order_affected const& e) {
  edit_booking(e.order).is_disrupted |= !e.fee_free.empty();
  for (auto const index : e.fee_free) {
    orders_.at(e.order).tickets.at(index).is_freed = true;
  }
}

// --- orders

sold_order& model::add_order(order_id id, order_id booking) {
  bookings_.try_emplace(booking, sold_booking{}).first->second.orders.push_back(id);
  return orders_[id] = sold_order{.booking = booking};
}

void model::inherit(sold_order& fresh, exchange const& change) {
  auto const ids = ticket_ids_in(change.parts());
  demand(ids.size() == fresh.tickets.size(), "a change of {} loses a passenger", change.order);
  for (auto i = std::size_t{0}; i < ids.size(); ++i) {
    auto const& old = order(ids[i].order).tickets.at(ids[i].index);
    auto& t = fresh.tickets[i];
    auto const fees =
        change.keeps_places ? fees_of_extras(old, t.held) : fees_of_change(old, t.held);
    t.forfeit = booking_of(change.order).is_disrupted ? 0 : fees.forfeit;
    check_extras_follow(old.held, t.held, change.keeps_places);
  }
}

void model::on(order_reserved const& e) {
  auto const replaced = e.replaces ? tickets_in(e.replaces->parts()) : std::vector<held_ticket>{};
  demand(has_room(e.tickets, replaced), "{} overuses a contingent, an extra or a pass", e.order);
  auto& o = add_order(e.order, e.replaces ? order(e.replaces->order).booking : e.order);
  for (auto const& t : e.tickets) {
    o.tickets.push_back({t});
  }
  o.replaces = e.replaces;
  o.price = sum_of(e.tickets);
  if (e.replaces) {
    begin_change(e.order, *e.replaces).is_priced = !e.replaces->keeps_places;
    inherit(o, *e.replaces);
    auto const fees = count(e.replaces->fee + e.replaces->difference_fee);
    o.price = std::max(o.price + fees - sum_of(replaced), cents{0});
  }
}

void model::on(order_waitlisted const& e) {
  auto& o = add_order(e.order, e.order);
  o.status = order_status::init;
  o.price = count(e.deposit);
  o.wish = e.wishes.at(0);
}

// The scenario's requests have one wish, so the deposit is its price.
void model::on(order_granted const& e) {
  auto& o = orders_.at(e.order);
  auto const& wish = o.wish.value();
  demand(e.returned == minor_units{} &&
             std::ranges::equal(e.tickets, wish.prices, {}, &held_ticket::price) &&
             std::ranges::equal(e.tickets, wish.tickets, {}, &held_ticket::offer,
                                &waiting_ticket::offer),
         "{} gets other tickets than it waited for", e.order);
  demand(has_room(e.tickets), "{} overuses a contingent, an extra or a pass", e.order);
  for (auto const& t : e.tickets) {
    demand(!t.offer->pass || order(t.offer->pass->pass).status == order_status::ticketed,
           "{} rides on a pass that was refunded", e.order);
    o.tickets.push_back({t});
  }
  issue(e.order);
}

void model::issue(order_id id) {
  auto& o = orders_.at(id);
  o.status = order_status::ticketed;
  if (!o.replaces) {
    ++totals_["orders"];
    totals_["sold_tickets"] += std::ssize(o.tickets);
    totals_["gross"] += o.price;
  }
}

void model::give_up(order_id id, order_status next, refund_route const& route) {
  auto& o = orders_.at(id);
  auto const was_paid = std::exchange(o.status, next) == order_status::paid;
  pay_back(id, was_paid ? o.price : o.redeemed, route);
  for (auto& t : o.tickets) {
    t.is_live = false;
  }
}

void model::on(tickets_changed const& e) {
  auto& o = orders_.at(e.order);
  auto const& change = o.replaces.value();
  auto const fees = count(change.fee + change.difference_fee);
  auto& step = begin_change(e.order, change);
  step.is_priced &= e.cause != refund_cause::disruption;
  auto left_over = -fees;
  for (auto const& part : change.parts()) {
    left_over += sum_of(tickets_in({part}));
  }
  for (auto const id : ticket_ids_in(change.parts())) {
    demand(std::exchange(orders_.at(id.order).tickets.at(id.index).is_live, false),
           "a ticket of {} is changed after it has gone", id.order);
  }
  for (auto const& t : o.tickets) {
    left_over -= count(t.held.price);
  }
  demand(count(e.returned) == std::max(left_over, cents{0}), "{} returns {} instead of {}", e.order,
         count(e.returned), left_over);
  pay_back(e.order, count(e.returned), e.refunded_to);
  moved_[ledger_account::fees] += fees;
  totals_["change_fees"] += fees;
  o.fees += fees - count(change.reclaimed);
  auto const given_back = std::ssize(ticket_ids_in(change.parts()));
  totals_["changed_tickets"] += change.keeps_places ? 0 : given_back;
  totals_["net_change_tickets"] += std::ssize(o.tickets) - given_back;
  edit_booking(e.order).reclaimed += count(change.reclaimed);
  edit_booking(e.order).uncollected += count(change.uncollected);
  touched_.push_back(e.order);
}

void model::on(tickets_refunded const& e) {
  auto& booking = edit_booking(e.order);
  auto worth = cents{0};
  auto fee = cents{0};
  for (auto const index : e.tickets) {
    auto const is_asked = e.cause == refund_cause::asked;
    begin_step(e.order, is_asked ? cause_of({e.order, index}) : step_cause::excused).is_priced =
        true;
    auto& t = orders_.at(e.order).tickets.at(index);
    demand(std::exchange(t.is_live, false), "a ticket of {} is refunded twice", e.order);
    worth += count(t.held.price);
    if (is_asked && !booking.is_disrupted) {
      fee += refund_fee_of(t);
    }
  }
  demand(count(e.amount + e.fee) == worth, "a refund of {} is not for its tickets' price", e.order);
  demand(
      (booking.is_disrupted && e.cause == refund_cause::asked) || count(e.fee - e.reclaimed) == fee,
      "a refund of {} keeps {} instead of {}", e.order, count(e.fee - e.reclaimed), fee);
  pay_back(e.order, count(e.amount), e.refunded_to, e.voucher);
  add_refund(count(e.amount), count(e.fee));
  totals_["refunded_tickets"] += std::ssize(e.tickets);
  booking.reclaimed += count(e.reclaimed);
  orders_.at(e.order).fees += count(e.fee - e.reclaimed);
  booking.uncollected += count(e.uncollected);
  touched_.push_back(e.order);
}

void model::on(discount_returned const& e) {
  demand((edit_booking(e.order).reclaimed -= count(e.amount)) >= 0,
         "{} returns a discount that nobody paid back", e.order);
  pay_back(e.order, count(e.amount), e.refunded_to, e.voucher);
  add_refund(count(e.amount), -count(e.amount));
}

void model::on(fee_returned const& e) {
  demand((orders_.at(e.order).fees -= count(e.amount)) >= 0, "{} returns more fees than it kept",
         e.order);
  pay_back(e.order, count(e.amount), e.refunded_to);
  add_refund(count(e.amount), -count(e.amount));
}

void model::on(sale_voided const& e) const {
  auto const& o = order(e.order);
  demand(!o.replaces && std::ranges::all_of(o.tickets, &sold_ticket::is_live) &&
             rides_of(e.order).empty(),
         "{} is voided after it was used", e.order);
}

// --- cards

void model::on(card_ordered const& e) {
  auto& o = add_order(e.order, e.order);
  o.card = e.card;
  o.price = count(e.card.price);
}

void model::on(card_issued const& e) {
  auto& o = orders_.at(e.order);
  if (o.card.value().kind == product_kind::pass) {
    issue(e.order);
    return;
  }
  demand(o.redeemed == 0, "a voucher has paid for the gift card {}", e.order);
  o.status = order_status::ticketed;
  o.gift_voucher = e.voucher;
  change_voucher(e.voucher, o.price);
  totals_["gift_cards"] += o.price;
}

void model::on(card_refunded const& e) {
  auto& o = orders_.at(e.order);
  demand(std::exchange(o.status, order_status::refunded) == order_status::ticketed,
         "the card {} is refunded without being paid for", e.order);
  if (o.gift_voucher != voucher_id{}) {
    change_voucher(o.gift_voucher, -o.price);
    totals_["gift_cards"] -= o.price;
  } else {
    add_refund(count(e.amount), count(e.fee));
  }
  o.card_used = o.price - count(e.amount + e.fee);
  pay_back(e.order, count(e.amount), e.refunded_to, e.voucher);
  touched_.push_back(e.order);
}

// --- money

void model::change_voucher(voucher_id id, cents by) {
  demand((vouchers_[id] += by) >= 0, "a voucher is overdrawn by {}", -vouchers_[id]);
}

void model::add_refund(cents amount, cents fee) {
  moved_[ledger_account::fees] += fee;
  totals_["refunded"] += amount;
  totals_["refund_fees"] += fee;
}

void model::pay_back(order_id id, cents amount, refund_route const& route, voucher_id credit) {
  auto& booking = edit_booking(id);
  booking.returned += amount;
  if (credit != voucher_id{}) {
    change_voucher(credit, amount);
    totals_["credited"] += amount;
    return;
  }
  // A change that awaits payment keeps its vouchers apart from the booking's payments.
  auto const may_return = [&](funds const& each) {
    return order(id).is_abandoned() ? each.order == id : !order(each.order).is_unpaid();
  };
  auto const has_money_since = [&](instant at) {
    return std::ranges::any_of(booking.paid_with, [&](funds const& each) {
      return may_return(each) && each.left > 0 && each.at > at;
    });
  };
  for (auto const& part : route) {
    if (part.method == payment_method::sandbox) continue;
    auto const from = std::ranges::find(booking.paid_with, part.payment, &funds::payment);
    demand(from != booking.paid_with.end() && may_return(*from) &&
               (from->left -= count(part.amount)) >= 0,
           "{} gives a payment back more than it brought", id);
    demand(from->voucher == part.voucher || void_.contains(from->voucher),
           "{} refunds another voucher than the one that paid", id);
    demand(!void_.contains(part.voucher) || order(id).is_abandoned(), "{} refunds a void voucher",
           id);
    demand(!has_money_since(from->at), "{} refunds a payment before a later one", id);
    amount -= count(part.amount);
    if (part.voucher != voucher_id{}) {
      change_voucher(part.voucher, count(part.amount));
      totals_["returned"] += count(part.amount);
    } else {
      moved_[ledger_account::payouts] += count(part.amount);
    }
  }
  demand(amount == 0 || !has_money_since(instant::min()), "{} refunds the sandbox first", id);
  moved_[ledger_account::sandbox] += amount;
  demand((booking.paid_in_sandbox -= amount) >= 0, "{} gets back money that nobody paid", id);
}

void model::on(payment_begun const& e) {
  payments_.emplace(e.payment, e);
  begun_at_[e.payment] = now_;
  orders_.at(e.order).open_payment = e;
  if (!e.tender.is_cash()) {
    moved_[ledger_account::counter_tenders] -= count(e.amount);
    moved_[ledger_account::counter] += count(e.amount);
  }
}

// Only voids settle payouts here.
void model::on(payout_settled const& e) {
  auto const is_cash = payments_.at(e.payment).tender.is_cash();
  moved_[is_cash ? ledger_account::counter : ledger_account::counter_tenders] += count(e.amount);
  moved_[ledger_account::payouts] -= count(e.amount);
}

void model::on(payment_received const& e) {
  auto const& begun = payments_.at(e.payment);
  orders_.at(begun.order).open_payment.reset();
  auto const back = count(e.pays_for ? e.excess : begun.amount);
  moved_[account_of(begun.method)] -= back;
  moved_[ledger_account::payouts] += back;
  totals_["late_payments"] += back;
  if (e.pays_for) {
    received_.push_back({.payment = e.payment,
                         .order = *e.pays_for,
                         .at = begun_at_.at(e.payment),
                         .left = count(begun.amount) - back});
  }
}

void model::on(payment_captured const& e) {
  auto& o = orders_.at(e.order);
  auto const amount = count(e.amount);
  demand(o.is_unpaid() && amount + o.redeemed == o.price, "{} costs {}, but {} is paid", e.order,
         o.price, amount + o.redeemed);
  o.status = order_status::paid;
  moved_[account_of(e.method)] -= amount;
  edit_booking(e.order).paid += amount;
  if (e.method == payment_method::sandbox) {
    edit_booking(e.order).paid_in_sandbox += amount;
  }
  std::ranges::copy(std::exchange(received_, {}),
                    std::back_inserter(edit_booking(e.order).paid_with));
}

void model::on(voucher_redeemed const& e) {
  auto& o = orders_.at(e.order);
  auto const amount = count(e.amount);
  demand(o.is_unpaid() && amount == std::min(vouchers_[e.voucher], o.price - o.redeemed),
         "a voucher with {} pays {} of {}", vouchers_[e.voucher], amount, o.price - o.redeemed);
  change_voucher(e.voucher, -amount);
  totals_["redeemed"] += amount;
  o.redeemed += amount;
  demand(!void_.contains(e.voucher), "a void voucher pays for {}", e.order);
  edit_booking(e.order).paid_with.push_back({e.payment, e.order, now_, e.voucher, amount});
  edit_booking(e.order).paid += amount;
}

void model::on(voucher_adjusted const& e) {
  change_voucher(e.voucher, count(e.amount));
  if (e.is_final) void_.insert(e.voucher);
  moved_[ledger_account::goodwill] -= count(e.amount);
  totals_[e.amount > minor_units{} ? "goodwill" : "voided"] += std::abs(count(e.amount));
}

cents model::earned_by(sold_order const& o) const {
  if (o.status != order_status::ticketed) {
    return o.card_used;
  }
  auto sum = o.card && o.card->kind == product_kind::pass ? o.price : 0;
  for (auto const& t : o.tickets) {
    sum += t.is_live ? count(t.held.price) : 0;
  }
  return sum;
}

std::map<ledger_account, cents> model::balances() const {
  auto out = moved_;
  for (auto const& [id, o] : orders_) {
    out[ledger_account::revenue] += earned_by(o);
    out[ledger_account::customer_funds] += o.is_unpaid()                    ? o.redeemed
                                           : o.status == order_status::paid ? o.price
                                                                            : 0;
  }
  for (auto const& [id, balance] : vouchers_) {
    out[ledger_account::vouchers] += balance;
  }
  return out;
}

void model::on(day_closed const& e) const {
  auto expected = balances();
  for (auto const& line : e.balances) {
    auto const own = std::exchange(expected[ledger_account{line.account}], 0);
    demand(count(line.balance) == own, "ledger account {} closes with {} instead of {}",
           line.account, count(line.balance), own);
  }
  demand(std::ranges::all_of(expected, [](auto const& each) { return each.second == 0; }),
         "a day closes without one of its ledger accounts");
}

// --- discounts

// A disruption of one leg may free the passenger's others; sim/catalog checks those rights.
step_cause model::cause_of(ticket_id id) const {
  auto const& own = order(id.order).tickets.at(id.index);
  if (own.is_freed) return step_cause::excused;
  auto const frees_it = [&](sold_ticket const& t) {
    return t.is_freed && t.held.document == own.held.document;
  };
  auto const has_such = [&](order_id each) {
    return std::ranges::any_of(order(each).tickets, frees_it);
  };
  return std::ranges::any_of(booking_of(id.order).orders, has_such) ? step_cause::unknown
                                                                    : step_cause::buyer;
}

model::open_step& model::begin_step(order_id id, step_cause cause) {
  auto const first = open_step{position_of(id), booking_of(id).returned, cause};
  auto& step = steps_.try_emplace(order(id).booking, first).first->second;
  step.cause = step.cause == cause ? cause : step_cause::unknown;
  return step;
}

model::open_step& model::begin_change(order_id id, exchange const& change) {
  for (auto const old : ticket_ids_in(change.parts())) {
    begin_step(id, cause_of(old)).change = id;
  }
  return steps_.at(order(id).booking);
}

void model::end_step(order_id id, open_step const& open) {
  auto& booking = edit_booking(id);
  auto step = priced_step{.before = open.before,
                          .after = position_of(id),
                          .cause = open.cause,
                          .cost = open.returned_before - booking.returned};
  auto const* const o = open.change ? &order(*open.change) : nullptr;
  auto const is_pending = o != nullptr && o->is_unpaid();
  if (o != nullptr) {
    std::ranges::transform(o->tickets, std::back_inserter(step.fresh), &sold_ticket::held);
    step.cost += o->price;
  }
  if (is_pending) {
    auto const& change = o->replaces.value();
    for (auto const& old : tickets_in(change.parts())) {
      std::erase(step.after.tickets, old);
    }
    std::ranges::copy(step.fresh, std::back_inserter(step.after.tickets));
    step.after.reclaimed += count(change.reclaimed);
    step.after.uncollected += count(change.uncollected);
  }
  if (open.is_priced) {
    check_discount_laws(in_force(), step);
  }
  auto const loss = shortfall_of(in_force(), step.after) - shortfall_of(in_force(), step.before);
  if (is_pending) {
    booking.priced_losses[*open.change] = loss;
  } else if (open.cause != step_cause::buyer) {
    booking.priced_losses.clear();
  } else if (o != nullptr && booking.priced_losses.contains(*open.change)) {
    demand(loss <= booking.priced_losses.at(*open.change) + rounding_of(step.after),
           "{} loses discounts that were still earned when it was priced", *open.change);
  }
}

void model::check_booking(sold_booking const& booking, bool is_after_refund) const {
  auto earned = cents{0};
  for (auto const id : booking.orders) {
    earned += earned_by(order(id));
  }
  demand(booking.paid - booking.returned >= earned, "the booking {} has made a profit of {}",
         booking.orders.front(), earned + booking.returned - booking.paid);
  auto discounts = cents{0};
  for (auto const& t : position_of(booking.orders.front()).tickets) {
    discounts += full_fare(t) - fare_paid(t);
  }
  demand(!is_after_refund || booking.reclaimed <= discounts,
         "what is left of the booking {} is {} dearer than its full fares", booking.orders.front(),
         booking.reclaimed - discounts);
}

}  // namespace chepiao::sim::products
