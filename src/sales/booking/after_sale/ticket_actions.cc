#include "sales/booking/after_sale/ticket_actions.h"

#include <algorithm>

#include "catalog/fare/after_sale_periods.h"
#include "catalog/fare/refusals.h"
#include "catalog/fare/type_code.h"
#include "sales/booking/after_sale/booking_prices.h"
#include "sales/booking/after_sale/change_fee.h"
#include "sales/booking/after_sale/seat_change.h"
#include "sales/booking/after_sale/ticket_terms.h"
#include "sales/booking/decide.h"
#include "sales/booking/disruptions/journey_rights.h"
#include "sales/booking/disruptions/lost_tickets.h"
#include "sales/booking/money/refund_routes.h"
#include "sales/command/expected_times.h"
#include "sales/command/product_refusals.h"
#include "sales/offer/fares.h"
#include "sales/offer/sale_terms.h"

namespace chepiao {
namespace {

// The actions of one ticket.
class action_finder {
 public:
  action_finder(book const& b,
                sale const& s,
                booking_prices& prices,
                travel_plan const& plan,
                journey_leg const& leg,
                ticket_id id)
      : book_{b},
        sale_{s},
        prices_{prices},
        leg_{leg},
        id_{id},
        now_{prices.at().now},
        unused_until_{leg_unused_until(b, plan, leg, now_)},
        order_{b.order(id.order)},
        terms_{terms_of(s.rules.schedule, b, order_, id.index)},
        old_{given_up()},
        place_{check_leg(b, prices.at(), leg.departure, {leg.from, leg.to}, leg.place_class, {})} {
    auto const* const rules = rules_of(s.rules, b.ticket(id));
    periods_ = periods_of(rules != nullptr ? *rules : rules_without_set(), terms_, now_);
  }

  ticket_actions all() const {
    auto const is_free = now_ < fee_free_until(book_, order_, id_.index) || has_lasting_right();
    return {.ticket = id_,
            .refund = refund(),
            .change = change(),
            .seat = seat(),
            .extras = extras(),
            .terms = is_free ? std::nullopt : std::optional{terms_}};
  }

 private:
  result<replaced_legs> given_up() const {
    auto const request = change_tickets{.order = id_.order,
                                        .account = book_.owner(order_),
                                        .tickets = {},
                                        .new_order = {},
                                        .leg = {},
                                        .booking_tickets = {id_}};
    return TRY(legs_to_replace(book_, sale_, prices_.plans(), request, now_)).front();
  }

  bool has_lasting_right() const {
    return book_.rights_of(order_, id_.index).is_lasting && now_ < unused_until_;
  }

  // A right that a disruption has given ends with the leg, at the latest a day from now.
  instant end_of_right() const {
    auto const latest =
        std::max(now_, expected_arrival(leg_.route)) + sale_.rules.limits.close_after;
    return std::min(unused_until_, latest);
  }

  result<ticket_action> refund() const {
    auto const request = refund_tickets{.order = id_.order,
                                        .account = book_.owner(order_),
                                        .tickets = {},
                                        .booking_tickets = {id_}};
    auto cost = TRY(quote(book_, sale_, request, prices_));
    if (cost.to_return > minor_units{}) {
      quote_route(book_, route_of_refund(book_, id_.order, cost), cost);
    }
    auto const is_free =
        periods_.refunds.empty() || now_ < leg_free_until(book_, leg_) || has_lasting_right();
    return ticket_action{.fee = cost.fee,
                         .reclaimed = cost.reclaimed,
                         .to_return = cost.to_return,
                         .already_returned = cost.already_returned,
                         .until = is_free ? end_of_right() : periods_.refunds.front().until};
  }

  result<ticket_action> change() const {
    auto const& old = TRY(old_);
    auto later = old.terms;
    later.travel_day = later.travel_day + 1;
    auto const same_day = fee_of_change(book_, old, old.terms, {}, now_);
    auto const cost = TRY(same_day ? same_day : fee_of_change(book_, old, later, {}, now_));
    auto const is_free = periods_.changes.empty() || now_ < old.free_until;
    return ticket_action{.fee = cost.fee,
                         .until = is_free ? end_of_right() : periods_.changes.front().until};
  }

  result<ticket_action> seat() const {
    auto const& old = TRY(old_);
    auto const& place = TRY(place_);
    if (old.who.on_lap || !can_change_seat(book_, leg_, place)) {
      return refuse(refusal_code::not_changeable);
    }
    auto const ride = ticket_price{
        .who = &old.who,
        .leg = &place,
        .stops = place.stops,
        .standard =
            standard_fare(prices_.at(), place, place.stops, old.who).value_or(fare_answer{})};
    auto const fee = seat_fee_due(book_, prices_.at(), id_, ride);
    return ticket_action{.fee = fee ? fee->price : minor_units{},
                         .until = sales_end(prices_.at(), place)};
  }

  result<ticket_action> extras() const {
    auto const ticket = book_.ticket(id_);
    auto const& offer = *book_.offer(ticket);
    TRY(check_reissue(book_, book_.slot_of(id_.order), ticket_bit(id_.index)));
    auto const& place = TRY(place_);
    auto const is_to_be_had = [&](product const& each) {
      return each.kind == product_kind::extra && each.category != extra_category::seat_choice &&
             is_offered_on(prices_.at(), each, place, type_code(ticket.type, offer.passenger.code));
    };
    if (std::ranges::all_of(offer.extras, &sold_extra::is_seat_fee) &&
        std::ranges::none_of(sale_.rules.products->products, is_to_be_had)) {
      return refuse(refusal_code::product_not_offered);
    }
    return ticket_action{.until = sales_end(prices_.at(), place)};
  }

  book const& book_;
  sale const& sale_;
  booking_prices& prices_;
  journey_leg const& leg_;
  ticket_id id_;
  instant now_;
  instant unused_until_;
  order_row const& order_;
  ticket_terms terms_;
  result<replaced_legs> old_;
  result<leg_place> place_;
  after_sale_periods periods_{};
};

}  // namespace

std::vector<ticket_actions> actions_of_tickets(book const& b,
                                               sale const& s,
                                               std::uint32_t slot,
                                               sale_context context) {
  auto prices = booking_prices{b, s, slot, context};
  auto out = std::vector<ticket_actions>{};
  for (auto const& plan : prices.plans()) {
    for (auto const& journey : plan) {
      for (auto const& leg : journey.legs) {
        for (auto const id : leg.tickets) {
          if (leg.state != leg_state::lost && b.order(id.order).status == order_status::ticketed) {
            out.push_back(action_finder{b, s, prices, plan, leg, id}.all());
          }
        }
      }
    }
  }
  return out;
}

}  // namespace chepiao
