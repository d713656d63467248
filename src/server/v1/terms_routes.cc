#include "server/v1/terms_routes.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "catalog/fare/after_sale_periods.h"
#include "catalog/fare/rulebook.h"
#include "catalog/timetable/boarding_day.h"
#include "catalog/timetable/end_of_day.h"
#include "platform/text/json_text.h"
#include "platform/text/scan.h"
#include "server/common/answers.h"
#include "server/common/stretch.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kTermsPricesMax = std::size_t{64};  // the tickets of one order
constexpr auto kTermsPriceMax = std::int64_t{1'000'000'000'000};

result<std::vector<minor_units>> read_terms_prices(http::request const& request) {
  auto out = std::vector<minor_units>{};
  auto rest = request.query_value("prices").value_or("");
  while (!rest.empty()) {
    auto const price = parse_integer<std::int64_t>(take_field(rest, ','));
    if (!price || *price < 0 || *price > kTermsPriceMax || out.size() == kTermsPricesMax) {
      return refuse(refusal_code::invalid_field, "prices");
    }
    out.push_back(minor_units{*price});
  }
  return out;
}

// What the engine does with a ticket that has no rule set.
after_sale_rules const& terms_without_rules() {
  static auto const rules = [] {
    auto out = after_sale_rules{};
    out.refund.tiers.emplace_back();
    out.change.times = ticket_change_rules::count::never;
    return out;
  }();
  return rules;
}

void append_change_rate(std::string& out, std::optional<change_fee_rate> const& rate) {
  if (!rate) {
    out += "null";
    return;
  }
  out += "{\"percent\":";
  append_number(out, rate->percent);
  out += ",\"of\":";
  append_quoted(out, rate->base == fee_base::lower       ? "lower"
                     : rate->base == fee_base::old_price ? "old"
                                                         : "difference");
  out += '}';
}

struct terms_renderer {
  timetable const& schedule;
  after_sale_rules const& rules;
  ticket_terms ticket;
  std::vector<minor_units> prices;

  // 23:59:59.999 reads as "before 24:00".
  void append_deadline(std::string& out, instant last) const {
    auto const before = instant{std::chrono::ceil<seconds>(last)};
    append_time(out, before, schedule.utc_offset(ticket.from, before));
  }

  minor_units total_refund_fee(instant at) const {
    auto total = minor_units{};
    auto priced = ticket;
    for (auto const price : prices) {
      priced.price = price;
      total += refund_fee(rules, priced, at).value_or(price);
    }
    return total;
  }

  void append_refund(std::string& out, refund_period const& period) const {
    out += "{\"before\":";
    append_deadline(out, period.until);
    out += ",\"percent\":";
    append_number(out, period.percent);
    if (!prices.empty()) {
      out += ",\"fee\":";
      append_money(out, total_refund_fee(period.until), schedule.money);
    }
    out += '}';
  }

  void append_change(std::string& out, change_period const& period) const {
    out += "{\"before\":";
    append_deadline(out, period.until);
    out += ",\"not_later\":";
    append_change_rate(out, period.not_later);
    out += ",\"later\":";
    append_change_rate(out, period.later);
    out += '}';
  }

  std::string_view refund_after_change() const {
    if (rules.refund.changed_tickets == refund_rules::after_change::refused) return "refused";
    auto const can_rise =
        (rules.change.stain_at_least && rules.refund.eight_day_stain_percent > 0) ||
        (!rules.festival_periods.empty() && rules.refund.festival_stain_percent > 0);
    return can_rise ? "fee_may_rise" : "allowed";
  }

  std::string text(instant now) const {
    auto const periods = periods_of(rules, ticket, now);
    auto out = std::string{"{\"refunds\":["};
    for (auto const& period : periods.refunds) {
      out += out.back() == '[' ? "" : ",";
      append_refund(out, period);
    }
    out += "],\"minimum_refund_fee\":";
    append_money(out, rules.refund.minimum, schedule.money);
    out += ",\"changes\":[";
    for (auto const& period : periods.changes) {
      out += out.back() == '[' ? "" : ",";
      append_change(out, period);
    }
    out += "],\"one_change_only\":";
    out += json_bool(rules.change.times == ticket_change_rules::count::once);
    out += ",\"origin_changeable\":";
    out += json_bool(rules.change.boarding == ticket_change_rules::stations::free);
    out += ",\"destination_changeable_before\":";
    if (periods.destination_until) {
      append_deadline(out, *periods.destination_until);
    } else {
      out += "null";
    }
    out += ",\"fee_on_cheaper_fare\":";
    out += json_bool(rules.change.cheaper == ticket_change_rules::difference::by_refund_tiers);
    out += ",\"refund_after_change\":";
    append_quoted(out, refund_after_change());
    out += '}';
    return out;
  }
};

result<http::response> get_terms(catalog_bundle const& catalog,
                                 instant now,
                                 http::request const& request) {
  auto const& schedule = *catalog.schedule;
  auto const departure = TRY(departure_of(schedule, request.captures.at(0), "id"));
  auto const& run = *departure.run;
  auto const stops = TRY(
      stretch_between(schedule, run, request.query_value("from"), request.query_value("to"), ""));
  auto prices = TRY(read_terms_prices(request));
  auto const sold_text = request.query_value("sold_at");
  auto const sold_at = sold_text ? parse_rfc3339(*sold_text) : now;
  if (!sold_at) return refuse(refusal_code::invalid_field, "sold_at");
  auto const from = run.calls[std::to_underlying(stops.from)].at;
  auto const travel_day = boarding_day(run, departure.id, stops.from);
  auto const ticket =
      ticket_terms{.departs = schedule.departs_at(run, departure.id.day, stops.from),
                   .travel_day_ends = end_of_day(schedule, from, travel_day),
                   .travel_day = travel_day,
                   .from = from,
                   .to = run.calls[std::to_underlying(stops.to)].at,
                   .marks = {}};
  auto const& rules = catalog.rules ? catalog.rules->choose(run, ticket.from, ticket.to,
                                                            schedule.today(*sold_at), schedule)
                                    : terms_without_rules();
  return private_json(200, terms_renderer{schedule, rules, ticket, std::move(prices)}.text(now));
}

}  // namespace

route_table terms_routes(catalog_bundle const& catalog, clock const& time) {
  return {{"GET",
           "/api/v1/departures/{id}/terms",
           {.access = kPublic, .priority = urgency::browse, .rate_limit = errand::browse},
           synchronous([&catalog, &time](http::request const& request) {
             return get_terms(catalog, time.now(), request);
           })}};
}

}  // namespace chepiao::api::v1
