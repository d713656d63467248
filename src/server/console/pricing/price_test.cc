#include <algorithm>
#include <chrono>
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "catalog/bundle/service_days.h"
#include "catalog/fare/fare_names.h"
#include "catalog/fare/fare_trace.h"
#include "catalog/fare/passenger_types.h"
#include "catalog/fare/products.h"
#include "catalog/timetable/boarding_day.h"
#include "catalog/timetable/end_of_day.h"
#include "catalog/timetable/known_names.h"
#include "catalog/timetable/position.h"
#include "contract/draft_editors.h"
#include "planning/catalog_drafts/draft_service.h"
#include "planning/catalog_drafts/field_reader.h"
#include "platform/base/currency_digits.h"
#include "sales/offer/fares.h"
#include "server/console/endpoints.h"
#include "server/console/pricing/fare_steps.h"
#include "server/console/pricing/priced_service.h"
#include "server/endpoint/endpoint_table.h"

// The price tester: what a ticket costs in a catalog, why, and what its refund or change costs.

namespace chepiao::api::console {
namespace {

// Stations and classes are codes, so that one request can be put to two catalogs.
struct price_test_request {
  std::string service;
  std::string from;
  std::string to;
  std::string place_class;
  std::string type;
  std::string product;  // a fare; empty: the default
  std::optional<seat_position> berth;
  service_day day;
  std::optional<service_day> sold_on;  // none: now
  std::int32_t load_permille = 0;
  std::optional<std::chrono::minutes> before_departure;  // of the refund or change; none: now
  service_day change_day;
};

constexpr auto kTestMinutesMax = std::int64_t{366} * 24 * 60;

// The journey on one day, or why the catalog does not have it.
using tested_journey = std::expected<fare_question, std::string_view>;

bool has_passenger_type(catalog_bundle const& catalog, std::string_view code) {
  return passenger_by_name(code) || find_category(*catalog.prices, code) != nullptr;
}

product_book tested_products(catalog_bundle const& catalog) {
  auto out = product_book::parse(catalog.products, "products.toml");
  out.bind(*catalog.schedule, *catalog.prices);
  return out;
}

// In any channel that sells it. Its contingent is taken to have room.
bool is_fare_offered(product const& fare,
                     timetable const& schedule,
                     fare_question const& q,
                     std::string_view type) {
  auto const& channels = fare.conditions.channels;
  return is_offered(fare, {schedule, q.run, q.from, q.to, q.place_class},
                    {.sold_on = schedule.today(q.sold_at),
                     .travel_day = boarding_day(q.run, {q.run.id, q.day}, q.from),
                     .channel = channels.empty() ? std::string_view{} : channels.front(),
                     .passenger_type = type});
}

tested_journey journey_on(catalog_bundle const& catalog,
                          service const& usual,
                          service_day day,
                          price_test_request const& request,
                          instant sold_at) {
  auto const& schedule = *catalog.schedule;
  auto const changed_key = day_service_key(usual.key, day);
  auto const changed = std::ranges::find(schedule.services, changed_key, &service::key);
  auto const& run = changed == schedule.services.end() || changed->calls.empty() ? usual : *changed;
  auto const from_station = station_for_code(schedule, request.from);
  auto const to_station = station_for_code(schedule, request.to);
  auto const end = run.calls.end();
  auto const from = std::find_if(run.calls.begin(), end,
                                 [&](call const& c) { return c.boards && c.at == from_station; });
  auto const to = std::find_if(from == end ? end : from + 1, end,
                               [&](call const& c) { return c.alights && c.at == to_station; });
  if (to == end) {
    return std::unexpected{"not_served"};
  }
  auto const place_class = class_for_code(schedule, request.place_class);
  if (!place_class || schedule.seats_of(run, *place_class) == nullptr) {
    return std::unexpected{"no_class"};
  }
  return fare_question{.run = run,
                       .day = day,
                       .from = static_cast<stop_index>(from - run.calls.begin()),
                       .to = static_cast<stop_index>(to - run.calls.begin()),
                       .place_class = *place_class,
                       .passenger = passenger_by_name(request.type).value_or(passenger_type::adult),
                       .sold_at = sold_at,
                       .load_permille = request.load_permille,
                       .berth = request.berth,
                       .category = find_category(*catalog.prices, request.type)};
}

ticket_terms tested_ticket(timetable const& schedule, fare_question const& q, minor_units price) {
  auto const from = q.run.calls[position(q.from)].at;
  auto const travel_day = boarding_day(q.run, {q.run.id, q.day}, q.from);
  return {.price = price,
          .departs = schedule.departs_at(q.run, q.day, q.from),
          .travel_day_ends = end_of_day(schedule, from, travel_day),
          .travel_day = travel_day,
          .from = from,
          .to = q.run.calls[position(q.to)].at,
          .marks = {}};
}

contract::PriceTestResultTicketRefund tested_refund(after_sale_rules const& rules,
                                                    ticket_terms const& ticket,
                                                    instant at) {
  auto const fee = refund_fee(rules, ticket, at);
  if (!fee) return {.refusal = row_of(fee.error().code).wire_code};
  return {.fee = count(*fee), .returned = count(ticket.price - *fee)};
}

// The fare that a ticket was sold at, and the one that a change falls back to.
struct tested_fares {
  product const& own;
  product const& usual;
  std::string_view type;
};

contract::PriceTestResultTicketChange tested_change(catalog_bundle const& catalog,
                                                    tested_fares const& fares,
                                                    after_sale_rules const& rules,
                                                    ticket_terms const& ticket,
                                                    tested_journey const& next,
                                                    instant at) {
  if (!next) return {.refusal = next.error()};
  auto const fare = fare_of(*catalog.prices, *catalog.schedule, *next);
  if (!fare) return {.refusal = row_of(fare.error().code).wire_code};
  auto const& sold =
      is_fare_offered(fares.own, *catalog.schedule, *next, fares.type) ? fares.own : fares.usual;
  auto const price = fare_price(*catalog.prices, sold, fare->to_pay);
  auto const cost =
      cost_of_change(rules, ticket, tested_ticket(*catalog.schedule, *next, price), at);
  if (!cost) return {.refusal = row_of(cost.error().code).wire_code};
  // A change to another fare returns nothing that a refund would have kept (ADR 32).
  auto const forfeit =
      &sold == &fares.own ? minor_units{} : refund_fee(rules, ticket, at).value_or(ticket.price);
  auto const fee =
      count(cost->fee) + std::max(count(cost->difference_fee), count(forfeit) - count(price));
  return {.price = count(price), .fee = fee, .to_pay = count(price) - count(ticket.price) + fee};
}

service const* tested_service(timetable const& schedule,
                              timetable const& other,
                              std::string_view key) {
  if (auto const* const run = service_to_price(schedule, key)) {
    return run;
  }
  auto const* const there = service_to_price(other, key);
  return there == nullptr ? nullptr : schedule.find(there->id);
}

draft_result<price_test_request> read_price_test(field_reader const& in) {
  auto out = price_test_request{};
  out.service = TRY(in.required_text("service"));
  out.from = TRY(in.required_text("from"));
  out.to = TRY(in.required_text("to"));
  out.place_class = TRY(in.required_text("class"));
  out.type = in.has("type") ? TRY(in.text("type")) : "adult";
  out.product = TRY(in.text("product"));
  out.berth = berth_by_name(TRY(in.text("berth")));
  if (in.has("berth") && !out.berth) {
    return in.fail("berth", "must be lower, middle or upper", "应为 lower、middle 或 upper");
  }
  auto const day = TRY(in.day("date"));
  if (!day) return in.fail("date", "is required", "不能为空");
  out.day = *day;
  out.sold_on = TRY(in.day("sold_on"));
  out.load_permille = static_cast<std::int32_t>(TRY(in.number("load_permille", 0, 1000, 0)));
  if (in.has("minutes_before")) {
    out.before_departure =
        std::chrono::minutes{TRY(in.number("minutes_before", -kTestMinutesMax, kTestMinutesMax))};
  }
  out.change_day = TRY(in.day("change_date")).value_or(*day + 1);
  return out;
}

// `other` is the catalog it is compared with: a service that only that one has under the requested
// key is found by its id.
contract::PriceTestResult test_price(catalog_bundle const& catalog,
                                     catalog_bundle const& other,
                                     price_test_request const& request,
                                     instant now) {
  auto const& schedule = *catalog.schedule;
  auto out = contract::PriceTestResult{schedule.money.text(), minor_digits(schedule.money)};
  auto const* const usual = tested_service(schedule, *other.schedule, request.service);
  if (usual == nullptr) {
    out.refusal = "unknown_service";
    return out;
  }
  auto const products = tested_products(catalog);
  auto const* const fare = request.product.empty() || request.product == kStandardFare
                               ? &products.default_fare()
                               : products.find(request.product, product_kind::fare);
  if (fare == nullptr || !has_passenger_type(catalog, request.type)) {
    out.refusal = fare == nullptr ? "unknown_product" : "unknown_passenger_type";
    return out;
  }
  auto const sold_at = request.sold_on ? schedule.day_start(*request.sold_on) : now;
  auto const journey = journey_on(catalog, *usual, request.day, request, sold_at);
  if (!journey) {
    out.refusal = journey.error();
    return out;
  }
  auto const trace = trace_fare(*catalog.prices, schedule, *journey);
  if (!trace) {
    out.refusal = row_of(trace.error().code).wire_code;
    return out;
  }
  if (!is_fare_offered(*fare, schedule, *journey, request.type)) {
    out.refusal = "product_not_offered";
    return out;
  }
  auto const& run = journey->run;
  auto const ticket =
      tested_ticket(schedule, *journey, fare_price(*catalog.prices, *fare, trace->prices.to_pay));
  auto steps = fare_steps_json(*catalog.prices, *trace, journey->category);
  auto code = std::string_view{};
  if (products.has_own_default || fare != &products.default_fare()) {
    code = fare->name.code;
    steps.push_back(product_step(*fare, ticket.price));
  }
  auto const& rules = catalog.rules->choose(run, ticket.from, ticket.to, schedule.today(sold_at),
                                            schedule, {}, code);
  auto const at = request.before_departure ? ticket.departs - *request.before_departure : now;
  auto const next = journey_on(catalog, *usual, request.change_day, request, at);
  auto const fares = tested_fares{*fare, products.default_fare(), request.type};
  out.ticket = contract::PriceTestResultTicket{
      .price = count(ticket.price),
      .public_price = count(trace->prices.public_price),
      .adult_price = count(trace->prices.executed),
      .assumed = catalog.prices->assumed,
      .runs = schedule.runs({run.id, request.day}),
      .departs_at = contract::timestamp::utc(ticket.departs),
      .distance_m = trace->metres,
      .steps = std::move(steps),
      .rule_set = {std::to_underlying(rules.id), rules.name},
      .at = contract::timestamp::utc(at),
      .refund = tested_refund(rules, ticket, at),
      .change = tested_change(catalog, fares, rules, ticket, next, at)};
  return out;
}

draft_result<contract::PriceTest> test_draft_price(request_context const& c) {
  TRY(c.drafts.readable(c.path()));
  // The parameters are read, and their errors explained, like the fields of a draft.
  auto const query = TRY(read_input<boost::json::object>(c, contract::reader::source::query));
  auto const test = TRY(read_price_test(field_reader{query}));
  auto const built = TRY(c.drafts.build(c.path()));
  if (!has_passenger_type(built.content, test.type) &&
      !has_passenger_type(built.parent.content, test.type)) {
    return field_reader{query}.fail("type", "must be the code of a passenger type",
                                    "应为票种的代码");
  }
  auto const now = c.time.now();
  auto out =
      contract::PriceTest{.version = std::to_underlying(built.parent.info.number),
                          .in_force = test_price(built.parent.content, built.content, test, now)};
  if (c.path() != draft_service::kInForce) {
    out.draft = test_price(built.content, built.parent.content, test, now);
  }
  return out;
}

}  // namespace

void add_price_test_endpoints(endpoint_table& table) {
  table.add<op::testPrice>(test_draft_price);
}

}  // namespace chepiao::api::console
