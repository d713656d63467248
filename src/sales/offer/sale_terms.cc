#include "sales/offer/sale_terms.h"

#include "catalog/timetable/end_of_day.h"

namespace chepiao {

std::string_view code_in_rules(product_book const& products, product const& fare) {
  auto const is_standard = &fare == &products.default_fare() && !products.has_own_default;
  return is_standard ? std::string_view{} : std::string_view{fare.name.code};
}

after_sale_rules const& rules_without_set() {
  static auto const kRules = [] {
    auto out = after_sale_rules{};
    out.refund.tiers.emplace_back();
    out.change.times = ticket_change_rules::count::never;
    return out;
  }();
  return kRules;
}

after_sale_rules const& rules_of_sale(selling_rules const& rules,
                                      live_leg const& leg,
                                      service_day sold_on,
                                      std::string_view product) {
  return rules.after_sale == nullptr
             ? rules_without_set()
             : rules.after_sale->choose(*leg.train, leg.scheduled.from, leg.scheduled.to, sold_on,
                                        rules.schedule, {}, product);
}

ticket_terms new_ticket_terms(timetable const& schedule, live_leg const& leg) {
  return {.departs = std::max(leg.departs(), leg.scheduled.departs),
          .travel_day_ends = end_of_day(schedule, leg.scheduled.from, leg.travel_day),
          .travel_day = leg.travel_day,
          .from = leg.scheduled.from,
          .to = leg.scheduled.to,
          .marks = {}};
}

sold_extra sold_extra_of(product const& extra, minor_units price) {
  return {.name = extra.name, .category = extra.category, .price = price};
}

void record_price(point_of_sale const& at, ticket_price const& priced, held_ticket& ticket) {
  auto const* const fare = priced.fare_product;
  auto const code = fare != nullptr ? code_in_rules(*at.rules.products, *fare)
                                    : std::string_view{priced.pass->terms->name.code};
  ticket.price = priced.price();
  ticket.public_price = priced.standard.public_price;
  ticket.rules = rules_of_sale(at.rules, *priced.leg, at.today, code).id;
  if (fare != nullptr && !code.empty()) {
    ticket.offer.edit().product = fare->name;
    ticket.offer.edit().is_outside_contingent = priced.who->on_lap || !priced.begins_leg();
  }
  if (auto const* const pass = priced.pass) {
    ticket.offer.edit().pass = pass_use{.pass = pass->id,
                                        .name = pass->terms->name,
                                        .fare = priced.paid_by_pass,
                                        .takes_ride = priced.begins_leg(),
                                        .is_test = pass->is_test};
  }
  for (auto const& each : priced.discounts) {
    ticket.offer.edit().discounts.push_back(each);
  }
  if (priced.promo != nullptr) {
    auto& share = ticket.offer.edit().promo.emplace(*priced.promo);
    share.amount = priced.promo_amount;
    share.unused = priced.promo_unused;
  }
  for (auto const& each : priced.extras) {
    ticket.offer.edit().extras.push_back(sold_extra_of(*each.what, each.price));
  }
}

std::optional<promo_use> promo_use_of(std::span<held_ticket const> tickets) {
  auto out = promo_use{};
  for (auto const& each : tickets) {
    if (auto const& share = each.offer->promo) {
      out.code = share->code;
      out.discount += share->amount;
    }
  }
  return out.discount > minor_units{} ? std::optional{std::move(out)} : std::nullopt;
}

}  // namespace chepiao
