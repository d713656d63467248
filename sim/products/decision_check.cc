#include "sim/products/decision_check.h"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/ranges.h>

#include "sales/command/product_refusals.h"
#include "sales/command/refusals.h"
#include "sim/demand.h"
#include "sim/railway.h"

namespace chepiao::sim::products {
namespace {

// None: something of it is not on offer.
using expected_tickets = std::optional<std::vector<held_ticket>>;

// Works out what is sold, from the price list in force.
class calculator {
 public:
  calculator(model const& sales, instant now)
      : sales_{sales}, list_{sales.in_force()}, today_{day_of(now)} {}

  // Without a promo code.
  expected_tickets hold(hold_seats const& asked) const {
    auto out = std::vector<held_ticket>{};
    for (auto leg = std::size_t{0}; leg < asked.legs.size(); ++leg) {
      for (auto const& who : asked.passengers) {
        auto t = ticket(who, asked.legs[leg], asked.legs[leg].product);
        if (!t) return std::nullopt;
        t->leg = static_cast<std::uint8_t>(leg);
        out.push_back(*std::move(t));
      }
    }
    add_discounts(out, asked.passengers.size());
    for (auto i = std::size_t{0}; i < out.size(); ++i) {
      auto const& who = asked.passengers[i % asked.passengers.size()];
      auto const uses_pass = [&](held_ticket const& t) {
        return t.document == who.document && t.offer->pass;
      };
      if ((who.pass && std::ranges::none_of(out, uses_pass)) || !add_extras(out[i], who.extras)) {
        return std::nullopt;
      }
      if (!asked.legs[out[i].leg].seats.empty() && !who.on_lap && list_.find(kSeatFee) != nullptr) {
        add_unit(out[i], priced_unit(kSeatFee, out[i]));
      }
    }
    return out;
  }

  expected_tickets extras(change_extras const& asked) const {
    auto out = std::vector<held_ticket>{};
    for (auto const& each : asked.tickets) {
      auto t = sales_.order(asked.order).tickets.at(each.ticket).held;
      auto const owned = std::exchange(t.offer.edit().extras, {});
      for (auto const& unit : owned) {
        t.price = t.price - unit.price;
        if (unit.name.code == kSeatFee) {
          add_unit(t, unit);
        }
      }
      if (!add_extras(t, each.extras, owned)) return std::nullopt;
      out.push_back(std::move(t));
    }
    return out;
  }

  // With the old extras, and without discounts and seat fees.
  expected_tickets change(change_tickets const& asked) const {
    auto const old = sales_.tickets_in({{asked.order, ticket_mask(asked.tickets)}});
    auto laps = std::ranges::count_if(
        old, [](held_ticket const& t) { return t.type != passenger_type::child; });
    auto out = std::vector<held_ticket>{};
    for (auto const& had : old) {
      auto const who = passenger_ref{
          .document = had.document,
          .type = had.type,
          .on_lap = had.place == ticket_place::lap && laps-- > 0,
          .category = had.offer->passenger.code,
          .pass = had.offer->pass ? std::optional{had.offer->pass->pass} : std::nullopt};
      auto const keeps_fare = asked.leg.product.empty() && can_keep_fare(had, asked.leg, old);
      auto t = ticket(who, asked.leg, keeps_fare ? had.offer->product.code : asked.leg.product);
      if (!t) return std::nullopt;
      for (auto unit : had.offer->extras) {
        if (auto const* const extra = list_.find(unit.name.code);
            extra != nullptr && extra->percent > 0 && t->public_price > had.public_price) {
          unit.price = std::max(unit.price, priced_unit(unit.name.code, *t).price);
        }
        if (unit.name.code != kSeatFee) {
          add_unit(*t, unit);
        }
      }
      out.push_back(*std::move(t));
    }
    return out;
  }

  std::optional<held_ticket> ticket(passenger_ref const& who,
                                    leg_request const& leg,
                                    std::string const& fare) const {
    auto const segments = std::to_underlying(leg.to) - std::to_underlying(leg.from);
    auto const adult = who.on_lap ? 0 : list_.railway.minor_per_segment * segments;
    auto t = held_ticket{};
    t.document = who.document;
    t.departure = leg.departure;
    t.from = leg.from;
    t.to = leg.to;
    t.place = who.on_lap ? ticket_place::lap : ticket_place::seat;
    t.public_price = minor_units{adult};
    if (who.pass && is_valid(*who.pass, leg)) {
      set_fare(t, who, list_.default_fare);
      t.offer = shared_offer{
          {.pass = pass_use{.pass = *who.pass, .name = {}, .fare = std::exchange(t.price, {})}}};
      return t;
    }
    if (!fare.empty() && (list_.find(fare) == nullptr || (!who.on_lap && !is_on_sale(fare, leg)))) {
      return std::nullopt;
    }
    set_fare(t, who, fare.empty() ? list_.default_fare : fare);
    return t;
  }

 private:
  bool is_on_sale(std::string const& fare, leg_request const& leg) const {
    auto const* const planned = list_.find(fare);
    return planned != nullptr && leg.departure.day - today_ >= planned->days_ahead_min;
  }

  bool is_valid(order_id pass, leg_request const& leg) const {
    auto const& terms = sales_.order(pass).card.value();
    return sales_.order(pass).status == order_status::ticketed &&
           terms.first_day <= leg.departure.day && leg.departure.day <= terms.last_day &&
           (terms.scope.classes.empty() || leg.place_class == place_class_id{0});
  }

  // It must be on sale, and have room for the whole party.
  bool can_keep_fare(held_ticket const& had,
                     leg_request const& leg,
                     std::span<held_ticket const> party) const {
    auto wanted = held_ticket{};
    wanted.departure = leg.departure;
    wanted.offer.edit().product = had.offer->product;
    return is_on_sale(had.offer->product.code, leg) &&
           sales_.has_room(std::vector(party.size(), wanted), party);
  }

  void set_fare(held_ticket& t, passenger_ref const& who, std::string const& code) const {
    auto const segments = std::to_underlying(t.to) - std::to_underlying(t.from);
    t.price = minor_units{who.on_lap ? 0 : list_.fare(code, who.type, who.category, segments)};
    if (list_.find(code) != nullptr) {
      t.offer.edit().product.code = code;
      t.offer.edit().is_outside_contingent = who.on_lap;
    }
  }

  // The scenario's orders have one leg, or a second one straight back.
  void add_discounts(std::vector<held_ticket>& tickets, std::size_t party) const {
    auto const is_eligible = [&](held_ticket const& t) {
      auto const* const fare = list_.find(t.offer->product.code);
      return t.place != ticket_place::lap && !t.offer->pass &&
             (fare == nullptr || fare->takes_discounts);
    };
    auto const for_group = [&](int leg) {
      return list_.group_percent(static_cast<int>(std::ranges::count_if(
          tickets, [&](held_ticket const& t) { return t.leg == leg && is_eligible(t); })));
    };
    auto const is_return =
        tickets.size() > party && list_.return_percent > std::max(for_group(0), for_group(1));
    for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
      auto& t = tickets[i];
      auto const both_ways = is_eligible(tickets[(i + party) % tickets.size()]);
      auto const percent = !is_return ? for_group(t.leg) : both_ways ? list_.return_percent : 0;
      if (is_eligible(t)) {
        auto const reduced = minor_units{count(t.price) * (100 - percent) / 100};
        t.offer.edit().discounts.push_back({.amount = t.price - reduced});
        t.price = reduced;
      }
    }
  }

  sold_extra priced_unit(std::string const& code, held_ticket const& t) const {
    auto const& extra = list_.products.at(code);
    return {.name = {code},
            .price = minor_units{count(t.public_price) * extra.percent / 100 + extra.amount}};
  }

  static void add_unit(held_ticket& t, sold_extra const& unit) {
    t.price += unit.price;
    t.offer.edit().extras.push_back(unit);
  }

  bool add_extras(held_ticket& t,
                  std::span<extra_request const> requests,
                  std::vector<sold_extra> owned = {}) const {
    for (auto const& asked : requests) {
      auto const* const extra = list_.find(asked.code);
      for (auto n = 1; (asked.legs >> t.leg & 1U) != 0 && n <= asked.quantity; ++n) {
        auto const own = std::ranges::find_if(
            owned, [&](sold_extra const& unit) { return unit.name.code == asked.code; });
        if (own != owned.end()) {
          add_unit(t, *own);
          owned.erase(own);
        } else if (extra != nullptr && n <= extra->per_ticket_max) {
          add_unit(t, priced_unit(asked.code, t));
        } else {
          return false;
        }
      }
    }
    return true;
  }

  model const& sales_;
  price_list const& list_;
  service_day today_;
};

template <typename Event>
Event const* find_event(record const& r) {
  auto const found = std::ranges::find_if(
      r.events, [](event const& one) { return std::holds_alternative<Event>(one); });
  return found == r.events.end() ? nullptr : std::get_if<Event>(&*found);
}

// All of a ticket's offer that the calculator predicts, except its discounts.
std::string offer_text(held_ticket const& t, bool with_seat_fee = true) {
  auto units = std::vector<std::string>{};
  for (auto const& unit : t.offer->extras) {
    if (with_seat_fee || unit.name.code != kSeatFee) {
      units.push_back(fmt::format("{} for {}", unit.name.code, count(unit.price)));
    }
  }
  std::ranges::sort(units);
  return fmt::format(
      "'{}'{}{} with {}", t.offer->product.code,
      t.offer->is_outside_contingent ? " outside the contingent" : "",
      t.offer->pass ? fmt::format(" by pass for {}", count(t.offer->pass->fare)) : "", units);
}

cents promo_discount_on(cents fares, std::optional<promo_claim> const& promo) {
  return !promo                   ? 0
         : promo->code == "TENTH" ? (fares * kPromoPercent + 50) / 100
                                  : std::min(kPromoAmount, fares);
}

// The checks of a command that was granted.
class granted_check {
 public:
  granted_check(model const& sales, record const& r)
      : sales_{sales}, record_{r}, calculator_{sales, r.at} {}

  void operator()(auto const&) const {}

  void operator()(hold_seats const& asked) const {
    auto const expected = calculator_.hold(asked);
    auto const& sold = compare_offers(expected, true);
    auto fares = cents{0};
    for (auto i = std::size_t{0}; i < sold.size(); ++i) {
      auto const& own = expected.value()[i];
      fares += undiscounted_fare(own) - discounts_of(own);
      demand(
          discounts_of(sold[i]) == discounts_of(own) && (asked.promo || sold[i].price == own.price),
          "a ticket costs {} after a discount of {}, instead of {} after {}", count(sold[i].price),
          discounts_of(sold[i]), count(own.price), discounts_of(own));
    }
    auto const total = sum_of(expected.value()) - promo_discount_on(fares, asked.promo);
    demand(sum_of(sold) == total, "an order costs {} instead of {}", sum_of(sold), total);
  }

  void operator()(change_extras const& asked) const {
    compare_offers(calculator_.extras(asked), true);
  }

  void operator()(change_tickets const& asked) const {
    auto const& booking = sales_.booking_of(asked.order);
    if (booking.is_disrupted) {
      return;
    }
    auto const expected = calculator_.change(asked);
    auto const& sold = compare_offers(expected, false);
    auto fares = cents{0};
    auto promo = cents{0};
    for (auto i = std::size_t{0}; i < sold.size(); ++i) {
      fares += undiscounted_fare(expected.value()[i]) - discounts_of(sold[i]);
      promo += undiscounted_fare(expected.value()[i]) - undiscounted_fare(sold[i]);
    }
    auto const kept = kept_promo(asked, fares);
    demand(promo == kept, "changed tickets are {} below their fares instead of {}", promo, kept);
    for (auto i = std::size_t{0}; i < sold.size(); ++i) {
      auto const fare = undiscounted_fare(expected.value()[i]);
      auto const off = fare - undiscounted_fare(sold[i]);
      // Less than a cent from its exact share.
      demand(std::abs(off * fares - promo * (fare - discounts_of(sold[i]))) <
                 std::max(fares, cents{1}),
             "a changed ticket is {} below its fare of {}", off, fare);
    }
  }

  void operator()(join_waitlist const& asked) const {
    auto const& wish = asked.wishes.front();
    auto const leg = leg_request{wish.departure, wish.from, wish.to, wish.place_class, {}};
    auto fares = cents{0};
    for (auto const& who : asked.passengers) {
      auto const t = calculator_.ticket(who, leg, asked.product);
      demand(t.has_value(), "somebody waits for a fare that is not on offer");
      fares += count(t.value().price);
    }
    auto const* const fare = sales_.in_force().find(asked.product);
    demand(fare == nullptr || !fare->capacity, "somebody waits for a fare with a contingent");
    auto const deposit = count(find_event<order_waitlisted>(record_)->deposit);
    demand(deposit == fares - promo_discount_on(fares, asked.promo),
           "the deposit is {} for fares of {}", deposit, fares);
  }

  void operator()(order_card const& asked) const {
    auto const& card = find_event<card_ordered>(record_)->card;
    auto const* const planned = sales_.in_force().find(asked.product);
    demand(planned != nullptr && count(card.price) == planned->amount, "a card has another price");
    demand(planned->kind == product_kind::gift_card ||
               (card.rides == planned->rides && card.first_day == asked.first_day &&
                card.last_day - card.first_day + 1 == planned->valid_days &&
                card.refund_fee_percent == planned->refund_fee_percent &&
                card.scope.classes.empty() != planned->is_second_class_only),
           "a pass has other terms");
  }

  void operator()(refund_tickets const& asked) const {
    if (auto const* const e = find_event<tickets_refunded>(record_)) {
      demand((e->voucher != voucher_id{}) == (asked.as_credit && e->amount > minor_units{}),
             "a refund goes to a voucher unless it is asked for as credit, or the reverse");
    } else if (sales_.order(asked.order).card.value().kind == product_kind::pass) {
      check_pass_refund(*find_event<card_refunded>(record_), asked.waived.has_value());
    }
  }

  // A late payment buys the same again.
  void operator()(take_payment const& asked) const {
    auto const* const again = find_event<order_reserved>(record_);
    for (auto const& [id, o] : sales_.orders()) {
      if (again != nullptr && o.open_payment && o.open_payment->payment == asked.payment) {
        auto const is_same = [](sold_ticket const& old, held_ticket const& fresh) {
          return old.held.offer->product == fresh.offer->product &&
                 old.held.offer->extras.size() == fresh.offer->extras.size();
        };
        demand(std::ranges::equal(o.tickets, again->tickets, is_same),
               "a late payment for {} buys other products", id);
      }
    }
  }

 private:
  // The percentage of the new fares, or the old tickets' share of the amount.
  cents kept_promo(change_tickets const& asked, cents fares) const {
    auto const& old = sales_.order(asked.order);
    if (!old.promo) return 0;
    auto const paid = [](sold_ticket const& t) {
      return undiscounted_fare(t.held) - discounts_of(t.held);
    };
    auto const is_free =
        std::ranges::all_of(old.tickets, [&](auto const& t) { return paid(t) == 0; });
    auto own = cents{0};
    auto all = cents{0};
    for (auto i = std::size_t{0}; i < old.tickets.size(); ++i) {
      auto const weight = is_free ? count(old.tickets[i].held.public_price) : paid(old.tickets[i]);
      all += weight;
      own += std::ranges::count(asked.tickets, i) > 0 ? weight : 0;
    }
    auto const share = (count(old.promo->discount) * own + all / 2) / std::max(all, cents{1});
    return share > 0 && old.promo->code == "TENTH"
               ? promo_discount_on(fares, promo_claim{old.promo->code})
               : std::min(share, fares);
  }

  std::vector<held_ticket> const& compare_offers(expected_tickets const& expected,
                                                 bool with_seat_fee) const {
    auto const& sold = find_event<order_reserved>(record_)->tickets;
    demand(expected && expected->size() == sold.size(), "something is sold that is not on offer");
    for (auto i = std::size_t{0}; i < sold.size(); ++i) {
      auto const is = offer_text(sold[i], with_seat_fee);
      auto const should = offer_text(expected.value()[i], with_seat_fee);
      demand(is == should, "a ticket is {} instead of {}", is, should);
    }
    return sold;
  }

  void check_pass_refund(card_refunded const& e, bool is_waived) const {
    auto const& terms = sales_.order(e.order).card.value();
    auto const rides = sales_.rides_of(e.order);
    auto fares = cents{0};
    for (auto const& t : rides) {
      auto const& stop =
          sales_.in_force().railway.running(t.departure)->stops.at(std::to_underlying(t.from));
      // A later version may have retimed a train that had left.
      demand(catalog::time_on(t.departure.day, stop.departs_s) <= record_.at + seconds{3600},
             "the pass {} is refunded while it has a reservation", e.order);
      fares += count(t.offer->pass.value().fare);
    }
    auto const days = terms.last_day - terms.first_day + 1;
    auto const all = terms.rides > 0 ? int{terms.rides} : days;
    auto const gone = terms.rides > 0
                          ? static_cast<int>(rides.size())
                          : std::clamp(day_of(record_.at) - terms.first_day + 1, 0, days);
    auto const price = count(terms.price);
    auto const left = price - std::max(fares, (2 * price * gone + all) / (cents{2} * all));
    auto const fee = is_waived ? 0 : (left * terms.refund_fee_percent + 50) / 100;
    demand(count(e.fee) == fee && count(e.amount) == left - fee,
           "a pass gives back {} instead of {}", count(e.amount), left - fee);
  }

  model const& sales_;
  record const& record_;
  calculator calculator_;
};

void check_refused_sale(model const& sales,
                        refusal_id code,
                        expected_tickets const& expected,
                        std::span<held_ticket const> replaced) {
  using namespace refusal_code;
  auto const name = row_of(code).wire_code;
  if (code == product_sold_out || code == extra_sold_out || code == pass_used_up) {
    demand(!expected || !sales.has_room(*expected, replaced), "refused as {} while there is room",
           name);
  } else if (code == unknown_product || code == product_not_offered || code == too_many_extras ||
             code == pass_not_valid) {
    demand(!expected, "refused as {} while it is on offer", name);
  }
}

}  // namespace

void check_granted(model const& sales, command_body const& body, record const& r) {
  std::visit(granted_check{sales, r}, body);
}

void check_refused(model const& sales, command_body const& body, refusal_id code, instant now) {
  auto const prices = calculator{sales, now};
  if (auto const* const hold = std::get_if<hold_seats>(&body)) {
    check_refused_sale(sales, code, prices.hold(*hold), {});
    auto const seated = std::ranges::count(hold->passengers, false, &passenger_ref::on_lap);
    auto const is_full = [&](leg_request const& leg) {
      return std::ssize(sales.free_seats(leg.departure, leg.place_class, leg.from, leg.to)) <
             seated;
    };
    demand(code != refusal_code::sold_out || std::ranges::any_of(hold->legs, is_full),
           "refused as sold_out while there are seats");
  } else if (auto const* const extras = std::get_if<change_extras>(&body)) {
    auto old = std::vector<held_ticket>{};
    for (auto const& each : extras->tickets) {
      old.push_back(sales.order(extras->order).tickets.at(each.ticket).held);
    }
    check_refused_sale(sales, code, prices.extras(*extras), old);
  } else if (auto const* const change = std::get_if<change_tickets>(&body);
             change != nullptr && !sales.booking_of(change->order).is_disrupted) {
    check_refused_sale(sales, code, prices.change(*change),
                       sales.tickets_in({{change->order, ticket_mask(change->tickets)}}));
  } else if (auto const* const redeem = std::get_if<redeem_voucher>(&body)) {
    demand(code != refusal_code::unknown_voucher || sales.vouchers().at(redeem->voucher) == 0,
           "a voucher with a balance is refused as spent");
  }
}

}  // namespace chepiao::sim::products
