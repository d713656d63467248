#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sales/booking/check_account.h"
#include "sales/booking/check_leg.h"
#include "sales/booking/check_party.h"
#include "sales/booking/check_wish.h"
#include "sales/booking/decide.h"
#include "sales/booking/leg_fares.h"
#include "sales/booking/opening.h"
#include "sales/booking/passenger_rules.h"
#include "sales/booking/promo_discount.h"
#include "sales/booking/quota_question.h"
#include "sales/booking/ticket_pricing.h"
#include "sales/booking/waiting_seats.h"
#include "sales/command/product_refusals.h"

namespace chepiao {
namespace {

leg_field field_of(std::size_t wish) {
  return {.leg = wish, .list = "wishes"};
}

result<void> check_travellers(join_waitlist const& asked, waitlist_limits const& limits) {
  auto const people = asked.passengers.size();
  if (people == 0) return refuse(refusal_code::invalid_field, "passengers");
  if (std::cmp_greater(people, std::min(limits.passengers_max, static_cast<int>(kTogetherMax)))) {
    return refuse(refusal_code::too_many_passengers, "passengers");
  }
  for (auto i = std::size_t{1}; i < people; ++i) {
    for (auto j = std::size_t{0}; j < i; ++j) {
      if (asked.passengers[i].document == asked.passengers[j].document) {
        return refuse(refusal_code::duplicate_passenger,
                      "passengers[" + std::to_string(i) + "].document_number");
      }
    }
  }
  return {};
}

bool same_seats(wish_request const& a, wish_request const& b) {
  return a.departure == b.departure && a.place_class == b.place_class && a.from == b.from &&
         a.to == b.to;
}

result<void> check_wishes(std::vector<wish_request> const& wishes, waitlist_limits const& limits) {
  if (wishes.empty()) return refuse(refusal_code::invalid_field, "wishes");
  auto dates = std::set<service_day>{};
  auto services = std::set<service_id>{};
  for (auto const& wish : wishes) {
    dates.insert(wish.departure.day);
    services.insert(wish.departure.service);
  }
  if (std::cmp_greater(wishes.size(), limits.wishes_per_request_max) ||
      std::cmp_greater(dates.size(), limits.dates_per_request_max) ||
      std::cmp_greater(services.size(), limits.services_per_request_max)) {
    return refuse(refusal_code::too_many_wishes, "wishes");
  }
  for (auto i = std::size_t{1}; i < wishes.size(); ++i) {
    for (auto j = std::size_t{0}; j < i; ++j) {
      if (same_seats(wishes[j], wishes[i])) {
        return refuse(refusal_code::duplicate_wish, "wishes[" + std::to_string(i) + "]");
      }
    }
  }
  return {};
}

result<void> check_waiting_account(book const& b, sale const& s, account_id account, instant now) {
  TRY(check_account(b, s, account, sales_channel::web, now));
  if (std::cmp_greater_equal(b.account(account).waiting,
                             s.rules.limits.waitlist.requests_per_account_max)) {
    return refuse(refusal_code::too_many_waiting);
  }
  return {};
}

// Extras are added once there are tickets, and a pass reserves only seats that are free.
result<std::vector<passenger_ref>> waiting_party(sale const& s, join_waitlist const& asked) {
  auto party = asked.passengers;
  TRY(resolve_types(s.rules.prices, party));
  for (auto i = std::size_t{0}; i < party.size(); ++i) {
    if (party[i].pass || !party[i].extras.empty()) {
      return refuse(refusal_code::invalid_field, "passengers[" + std::to_string(i) +
                                                     (party[i].pass ? "].pass_id" : "].extras"));
    }
  }
  return party;
}

// The code must apply to one wish at least. Gives the highest discount.
result<promo_use> discount_wishes(book const& b,
                                  sale const& s,
                                  join_waitlist const& asked,
                                  instant now,
                                  std::vector<checked_wish>& wishes) {
  auto const& claim = asked.promo.value();
  auto const terms = TRY(claim_promo_code(b.promos(), claim, asked.account, now));
  auto use = promo_use{.code = claim.code};
  auto last = result<void>{};
  for (auto& each : wishes) {
    last = apply_promo(terms, s.rules.schedule.money, each.wish);
    use.discount = std::max(use.discount, each.wish.discount);
  }
  if (use.discount == minor_units{}) return std::unexpected{last.error()};
  return use;
}

// Nobody ever held there: only a quota can be in the way.
bool is_untouched_to_be_had(moment_of_sale const& at, std::size_t people) {
  auto const& place = at.place;
  auto quota = quota_for(at.rules, *place.train, place.id, sales_channel::web, at.now);
  if (quota.policy == nullptr) {
    return true;
  }
  quota.sale.stops = place.stops;
  auto const all = untouched_view{place.train->segments(),
                                  static_cast<std::uint16_t>(place.seats->seats.size())};
  return quota.policy->admitted(all, place.seats->place_class, quota.sale) >= people;
}

// Whoever can buy need not wait.
bool is_to_be_had(moment_of_sale const& at, waiting_wish const& wish, std::size_t people) {
  auto const& place = at.place;
  if (place.opened == nullptr) {
    return is_untouched_to_be_had(at, people);
  }
  return place_for({.rules = at.rules, .train = *place.train, .at = *place.opened, .now = at.now},
                   wish, people)
      .has_value();
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, join_waitlist const& asked, instant now) {
  auto const& limits = s.rules.limits.waitlist;
  TRY(check_travellers(asked, limits));
  TRY(check_wishes(asked.wishes, limits));
  auto const party = TRY(waiting_party(s, asked));
  auto const& fare = *TRY(find_fare(*s.rules.products, asked.product, "product"));
  // Nobody knows whether a contingent will have room when seats come back.
  if (fare.capacity) return refuse(refusal_code::product_not_offered, "product");
  TRY(check_company(b, s, asked.account, party, {}, std::nullopt));
  auto wishes = std::vector<checked_wish>{};
  wishes.reserve(asked.wishes.size());
  for (auto i = std::size_t{0}; i < asked.wishes.size(); ++i) {
    wishes.push_back(
        TRY(check_wish(b, s, asked.wishes[i], party, fare, asked.until, now, field_of(i))));
  }
  TRY(check_waiting_account(b, s, asked.account, now));
  if (b.slot_of(asked.order) != book::kNone) return refuse(refusal_code::invalid_field, "order");

  for (auto const& wish : asked.wishes) {
    TRY(b.halls().admits(s.rules.schedule, wish.departure, asked.admitted, now));
  }

  auto joined = order_waitlisted{.order = asked.order,
                                 .account = asked.account,
                                 .money = s.rules.schedule.money,
                                 .passengers = {},
                                 .wishes = {},
                                 .admitted = asked.admitted};
  if (asked.promo) {
    joined.promo = TRY(discount_wishes(b, s, asked, now, wishes));
  }
  if (asked.added_trains) {
    joined.added =
        added_trains{.known = static_cast<std::uint32_t>(s.rules.schedule.services.size()),
                     .before = asked.until.before,
                     .moment = asked.until.moment};
  }
  auto out = outcome{.events = {},
                     .answer = recorded_result{.order = asked.order, .status = order_status::init}};
  auto opened = std::set<departure_id>{};
  for (auto i = std::size_t{0}; i < wishes.size(); ++i) {
    auto& [place, wish] = wishes[i];
    auto const sale =
        moment_of_sale{.rules = s.rules, .place = place, .now = now, .field = field_of(i)};
    if (is_to_be_had(sale, wish, asked.passengers.size())) {
      return refuse(refusal_code::seats_available, field_of(i)("class"));
    }
    if (place.opened == nullptr && opened.insert(place.id).second) {
      out.events.emplace_back(opening_of(s.rules, place));
    }
    joined.deposit = std::max(joined.deposit, price_of_party(wish));
    joined.ends_at = std::max(joined.ends_at, wish.closes_at);
    joined.wishes.push_back(std::move(wish));
  }
  joined.pay_by = std::min(now + limits.pay_within, joined.ends_at);
  for (auto const& who : party) {
    auto offer = offer_of_type(s.rules, who);
    if (fare.name.code != kStandardFare || s.rules.products->has_own_default) {
      offer.edit().product = fare.name;
      offer.edit().is_outside_contingent = true;
    }
    joined.passengers.push_back({who.passenger, who.document, who.type, std::move(offer)});
  }
  out.events.emplace_back(std::move(joined));
  return out;
}

}  // namespace chepiao
