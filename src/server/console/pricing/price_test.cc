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
#include "catalog/timetable/boarding_day.h"
#include "catalog/timetable/end_of_day.h"
#include "catalog/timetable/known_names.h"
#include "catalog/timetable/position.h"
#include "contract/draft_editors.h"
#include "planning/catalog_drafts/draft_service.h"
#include "planning/catalog_drafts/field_reader.h"
#include "platform/base/currency_digits.h"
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
  passenger_type passenger{};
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

tested_journey journey_on(timetable const& schedule,
                          service const& usual,
                          service_day day,
                          price_test_request const& request,
                          instant sold_at) {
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
                       .passenger = request.passenger,
                       .sold_at = sold_at,
                       .load_permille = request.load_permille,
                       .berth = request.berth};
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

contract::PriceTestResultTicketChange tested_change(catalog_bundle const& catalog,
                                                    after_sale_rules const& rules,
                                                    ticket_terms const& ticket,
                                                    tested_journey const& next,
                                                    instant at) {
  if (!next) return {.refusal = next.error()};
  auto const fare = fare_of(*catalog.prices, *catalog.schedule, *next);
  if (!fare) return {.refusal = row_of(fare.error().code).wire_code};
  auto const cost =
      cost_of_change(rules, ticket, tested_ticket(*catalog.schedule, *next, fare->to_pay), at);
  if (!cost) return {.refusal = row_of(cost.error().code).wire_code};
  auto const fee = count(cost->fee) + count(cost->difference_fee);
  return {.price = count(fare->to_pay),
          .fee = fee,
          .to_pay = count(fare->to_pay) - count(ticket.price) + fee};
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
  auto const passenger =
      in.has("type") ? passenger_by_name(TRY(in.text("type"))) : passenger_type::adult;
  if (!passenger) {
    return in.fail("type", "must be adult, child, student or disabled",
                   "应为 adult、child、student 或 disabled");
  }
  out.passenger = *passenger;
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
  auto const sold_at = request.sold_on ? schedule.day_start(*request.sold_on) : now;
  auto const journey = journey_on(schedule, *usual, request.day, request, sold_at);
  if (!journey) {
    out.refusal = journey.error();
    return out;
  }
  auto const trace = trace_fare(*catalog.prices, schedule, *journey);
  if (!trace) {
    out.refusal = row_of(trace.error().code).wire_code;
    return out;
  }
  auto const& run = journey->run;
  auto const ticket = tested_ticket(schedule, *journey, trace->prices.to_pay);
  auto const& rules =
      catalog.rules->choose(run, ticket.from, ticket.to, schedule.today(sold_at), schedule);
  auto const at = request.before_departure ? ticket.departs - *request.before_departure : now;
  auto const next = journey_on(schedule, *usual, request.change_day, request, at);
  out.ticket =
      contract::PriceTestResultTicket{.price = count(trace->prices.to_pay),
                                      .public_price = count(trace->prices.public_price),
                                      .adult_price = count(trace->prices.executed),
                                      .assumed = catalog.prices->assumed,
                                      .runs = schedule.runs({run.id, request.day}),
                                      .departs_at = contract::timestamp::utc(ticket.departs),
                                      .distance_m = trace->metres,
                                      .steps = fare_steps_json(*catalog.prices, *trace),
                                      .rule_set = {std::to_underlying(rules.id), rules.name},
                                      .at = contract::timestamp::utc(at),
                                      .refund = tested_refund(rules, ticket, at),
                                      .change = tested_change(catalog, rules, ticket, next, at)};
  return out;
}

draft_result<contract::PriceTest> test_draft_price(request_context const& c) {
  TRY(c.drafts.readable(c.path()));
  // The parameters are read, and their errors explained, like the fields of a draft.
  auto const query = TRY(read_input<boost::json::object>(c, contract::reader::source::query));
  auto const test = TRY(read_price_test(field_reader{query}));
  auto const built = TRY(c.drafts.build(c.path()));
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
