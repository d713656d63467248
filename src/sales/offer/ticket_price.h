#pragma once

#include <functional>
#include <span>
#include <utility>

#include <boost/container/small_vector.hpp>

#include "catalog/fare/fare_of.h"
#include "platform/base/proportional_shares.h"
#include "sales/offer/live_leg.h"
#include "sales/offer/party.h"

namespace chepiao {

struct charged_extra {
  product const* what = nullptr;
  minor_units price{};
};

// One ticket while a booking is priced. It owns no text, so that a search can afford many. What it
// points to outlives it.
struct ticket_price {
  // Tickets with the same `who` are one passenger's, and those with the same `leg` too are the
  // parts of one ride with a change of seats.
  passenger_ref const* who = nullptr;
  offered_leg const* leg = nullptr;
  stretch stops{};
  fare_answer standard{};      // nothing on a lap
  std::uint8_t leg_index = 0;  // in the request
  bool has_chosen_seat = false;
  // It was sold earlier, and keeps its fare and the price list in `discounts` and `promo`. Its leg
  // has no `seats`, and no `train` once the timetable has lost it.
  bool is_sold = false;

  product const* fare_product = nullptr;  // null: sold, or a pass pays all
  usable_pass const* pass = nullptr;
  minor_units paid_by_pass{};
  bool takes_discounts = false;
  bool has_pass = false;
  minor_units fare{};  // before all discounts

  boost::container::small_vector<bundle_discount, 2> discounts{};
  promo_share const* promo = nullptr;  // its terms; the share is in the next two
  minor_units promo_amount{};
  minor_units promo_unused{};
  minor_units promo_base{};  // of a sold ticket: what its share was taken off
  boost::container::small_vector<charged_extra, 1> extras{};

  // What is charged or counted once for a leg is on its first part.
  bool begins_leg() const { return stops.from == leg->stops.from; }

  minor_units before_promo() const {
    auto left = fare;
    for (auto const& each : discounts) {
      left = left - each.amount;
    }
    return left;
  }
  minor_units net_fare() const { return before_promo() - promo_amount; }
  minor_units price() const {
    auto sum = net_fare();
    for (auto const& each : extras) {
      sum += each.price;
    }
    return sum;
  }
};

using ticket_prices = boost::container::small_vector<ticket_price, 4>;

template <typename Range, typename Amount>
minor_units sum_of(Range const& all, Amount const& amount) {
  auto sum = minor_units{};
  for (auto const& each : all) {
    sum += std::invoke(amount, each);
  }
  return sum;
}

}  // namespace chepiao
