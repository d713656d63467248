#include "server/v1/ticket_terms.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "catalog/fare/after_sale_periods.h"
#include "contract/search.h"
#include "platform/text/scan.h"
#include "sales/availability/published_leg.h"
#include "sales/command/product_refusals.h"
#include "sales/offer/fares.h"
#include "sales/offer/order_size.h"
#include "sales/offer/sale_terms.h"
#include "server/common/stretch.h"
#include "server/contract/money.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/endpoints.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kTermsPriceMax = std::int64_t{1'000'000'000'000};

result<std::vector<minor_units>> read_terms_prices(std::string_view rest, char const* field) {
  auto out = std::vector<minor_units>{};
  while (!rest.empty()) {
    auto const price = parse_integer<std::int64_t>(take_field(rest, ','));
    if (!price || *price < 0 || *price > kTermsPriceMax || out.size() == kOrderTicketsMax) {
      return refuse(refusal_code::invalid_field, field);
    }
    out.push_back(minor_units{*price});
  }
  return out;
}

// A sold ticket's fare or pass may have left the catalog, but its rule set never does.
result<std::string_view> product_of_terms(product_book const& products,
                                          contract::GetTermsQuery const& query) {
  auto const code = query.product ? std::string_view{*query.product} : std::string_view{};
  if (query.sold_at && !code.empty()) {
    auto const is_standard =
        code == kStandardFare && products.find(code, product_kind::fare) == nullptr;
    return is_standard ? std::string_view{} : code;
  }
  if (products.find(code, product_kind::pass) != nullptr) return code;
  auto const* const fare = find_fare(products, code);
  if (fare == nullptr) return refuse(refusal_code::unknown_product, "product");
  return code_in_rules(products, *fare);
}

contract::ChangeFeeRate change_rate_json(change_fee_rate const& rate) {
  return {.percent = rate.percent,
          .of = rate.base == fee_base::lower       ? "lower"
                : rate.base == fee_base::old_price ? "old"
                                                   : "difference"};
}

struct terms_renderer {
  timetable const& schedule;
  after_sale_rules const& rules;
  ticket_terms ticket;
  std::vector<minor_units> prices;
  std::vector<minor_units> forfeits;  // one for each price

  // 23:59:59.999 reads as "before 24:00".
  contract::timestamp deadline(instant last) const {
    auto const before = instant{std::chrono::ceil<seconds>(last)};
    return {before, schedule.utc_offset(ticket.from, before)};
  }

  minor_units total_refund_fee(instant at) const {
    auto total = minor_units{};
    auto priced = ticket;
    for (auto i = std::size_t{0}; i < prices.size(); ++i) {
      priced.price = prices[i];
      total += std::max(refund_fee(rules, priced, at).value_or(prices[i]), forfeits[i]);
    }
    return total;
  }

  std::string_view refund_after_change() const {
    if (rules.refund.changed_tickets == refund_rules::after_change::refused) return "refused";
    auto const can_rise =
        (rules.change.stain_at_least && rules.refund.eight_day_stain_percent > 0) ||
        (!rules.festival_periods.empty() && rules.refund.festival_stain_percent > 0);
    return can_rise ? "fee_may_rise" : "allowed";
  }

  contract::TicketTerms json(instant now) const {
    auto const periods = periods_of(rules, ticket, now);
    auto out = contract::TicketTerms{
        .refunds = {},
        .minimum_refund_fee = contract::money(rules.refund.minimum, schedule.money),
        .changes = {},
        .one_change_only = rules.change.times == ticket_change_rules::count::once,
        .origin_changeable = rules.change.boarding == ticket_change_rules::stations::free,
        .destination_changeable_before =
            periods.destination_until.transform([this](instant at) { return deadline(at); }),
        .fee_on_cheaper_fare =
            rules.change.cheaper == ticket_change_rules::difference::by_refund_tiers,
        .refund_after_change = refund_after_change()};
    for (auto const& each : periods.refunds) {
      auto const fee = contract::money(total_refund_fee(each.until), schedule.money);
      out.refunds.push_back({.before = deadline(each.until),
                             .percent = each.percent,
                             .fee = contract::only_if(!prices.empty(), fee)});
    }
    for (auto const& each : periods.changes) {
      out.changes.push_back({.before = deadline(each.until),
                             .not_later = each.not_later.transform(change_rate_json),
                             .later = each.later.transform(change_rate_json)});
    }
    return out;
  }
};

result<contract::TicketTerms> get_terms(public_context const& c,
                                        contract::GetTermsQuery const& query) {
  auto const& schedule = c.schedule;
  auto const now = c.time.now();
  auto const departure = TRY(departure_of(schedule, c.path(), "id"));
  auto const& run = *departure.run;
  auto const stops = TRY(stretch_between(schedule, run, query.from, query.to, ""));
  auto prices = TRY(read_terms_prices(query.prices.value_or(""), "prices"));
  auto const sold_at = query.sold_at ? parse_rfc3339(*query.sold_at) : now;
  if (!sold_at) return refuse(refusal_code::invalid_field, "sold_at");
  auto forfeits = TRY(read_terms_prices(query.non_refundable.value_or(""), "non_refundable"));
  if (forfeits.size() > prices.size()) return refuse(refusal_code::invalid_field, "non_refundable");
  forfeits.resize(prices.size());
  auto const leg =
      published_leg(schedule, c.inventory.seats(), departure.id, {stops.from, stops.to});
  auto const product = TRY(product_of_terms(c.catalog.products, query));
  return terms_json(schedule,
                    rules_of_sale(c.version.rules, leg, schedule.today(*sold_at), product),
                    {new_ticket_terms(schedule, leg), std::move(prices), std::move(forfeits)}, now);
}

}  // namespace

contract::TicketTerms terms_json(timetable const& schedule,
                                 after_sale_rules const& rules,
                                 shown_tickets shown,
                                 instant now) {
  return terms_renderer{schedule, rules, shown.ride, std::move(shown.prices),
                        std::move(shown.forfeits)}
      .json(now);
}

void add_terms_endpoints(endpoint_table& table) {
  table.add<op::getTerms>(get_terms);
}

}  // namespace chepiao::api::v1
