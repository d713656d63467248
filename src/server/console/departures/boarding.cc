#include "server/console/departures/boarding.h"

#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "catalog/fare/passenger_types.h"
#include "catalog/timetable/service_mode.h"
#include "platform/text/base64url.h"
#include "retail/documents/rail_seal.h"
#include "retail/documents/ticket_seal.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/leg_facts_text.h"
#include "server/common/passenger_refusals.h"
#include "server/common/product_json.h"
#include "server/common/refusals.h"
#include "server/common/stretch.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/endpoint/station_json.h"

namespace chepiao::api::console {
namespace {

boarding_view boarding_view_of(order_view const& order, std::uint8_t index, bool is_checked_in) {
  auto const& t = order.tickets.at(index);
  return {.ticket = {.order = order.order, .index = index},
          .passenger = t.type,
          .place_class = t.place_class,
          .place = t.place,
          .from = t.from,
          .to = t.to,
          .coach = t.coach,
          .label = t.label,
          .checked_in = is_checked_in,
          .is_test = order.is_test,
          .offer = t.offer,
          .booking = order.booking()};
}

void set_boarding_offer(contract::BoardingTicket& out,
                        tariff const& prices,
                        boarding_view const& view) {
  auto const& offer = *view.offer;
  auto const code = passenger_type_code(view.passenger, offer.passenger);
  out.passenger_type = std::string{code};
  out.passenger_type_name = product_name_json(offer.passenger);
  if (auto const* const type = find_category(prices, code)) {
    out.proof = contract::unless_empty(type->proof_zh);
    out.proof_en = contract::unless_empty(type->proof_en);
  }
  out.product = product_name_json(offer.product);
  for (auto const& unit : offer.extras) {
    (out.extras ? *out.extras : out.extras.emplace())
        .push_back(
            {.code = unit.name.code, .name = unit.name.name_zh, .name_en = unit.name.name_en});
  }
  if (offer.pass) {
    out.pass_id = to_text(offer.pass->pass);
    out.pass_name = product_name_json(offer.pass->name);
  }
}

contract::BoardingTicket listed_ticket_json(catalog_snapshot const& catalog,
                                            departure_id departure,
                                            boarding_view const& view,
                                            std::optional<leg_facts> const& leg) {
  auto const& schedule = catalog.schedule();
  auto out = contract::BoardingTicket{};
  out.ticket_id = to_text(view.ticket);
  out.booking_id = to_text(view.booking);
  for (auto const id : view.moved_from) {
    (out.moved_from ? *out.moved_from : out.moved_from.emplace()).emplace_back(to_text(id));
  }
  set_boarding_offer(out, catalog.prices(), view);
  out.departure_id = to_text(departure);
  out.mode = name_of(mode_of(schedule, departure.service));
  if (leg && is_known(*leg)) {
    out.service = train_title(leg->numbers);
    out.from = station_ref_json(leg->from.station);
    out.to = station_ref_json(leg->to.station);
    out.departs_at = {leg->from.at, leg->from.utc_offset};
    out.arrives_at = {leg->to.at, leg->to.utc_offset};
  } else if (std::to_underlying(departure.service) < schedule.services.size()) {
    auto const& train = schedule.services[std::to_underlying(departure.service)];
    out.service = train.numbers.empty() ? train.key : train_title(train.numbers);
  }
  if (std::to_underlying(view.place_class) < schedule.place_classes.size()) {
    auto const& named = schedule.place_classes[std::to_underlying(view.place_class)];
    out.class_ = named.code;
    out.name = named.name_zh;
    out.name_en = named.name_en;
  }
  out.place = api::text_of(view.place);
  out.coach = view.coach;
  out.seat = view.label;
  out.test = contract::only_if(view.is_test, true);
  out.checked_in = view.checked_in;
  return out;
}

}  // namespace

contract::BoardingTicket boarding_ticket_json(catalog_snapshot const& catalog,
                                              order_view const& order,
                                              std::uint8_t index,
                                              bool is_checked_in) {
  return listed_ticket_json(catalog, order.tickets.at(index).departure,
                            boarding_view_of(order, index, is_checked_in),
                            order.routes.at(index).current());
}

namespace {

async_result<contract::Boarding> get_boarding_list(request_context const& c) {
  auto const id = TRY(departure_of(c.schedule, c.path(), "id")).id;
  return async_result<departure_view>::from(
             [&](auto done) { c.sales.find_boarding(id, std::move(done)); })
      .then([&c, id](departure_view found) {
        // A full train's list is too long for the pipeline's threads.
        return c.run_on(pool_name::readers,
                        [&c, id, view = std::move(found)]() -> result<contract::Boarding> {
                          return boarding_list_json(c.catalog, id, view);
                        });
      });
}

// Our own barcode is text; the one for railways abroad arrives as its bytes in base64url.
std::optional<ticket_claims> scanned_claims(request_context const& c, std::string_view barcode) {
  if (auto const compact = open_seal(c.ticket_signer.public_key(), barcode)) return compact;
  auto const bytes = from_base64url(barcode);
  return bytes ? c.rail_signer.open(*bytes) : std::nullopt;
}

// The ticket that a barcode stands for by now. A gate may say which departure it serves; tickets
// for others do not open it.
async_result<ticket_id> scanned_ticket(request_context const& c,
                                       contract::CheckIn const& body,
                                       ticket_claims const& claims) {
  auto const served = body.departure_id ? parse_departure_id(*body.departure_id) : std::nullopt;
  if (body.departure_id && !served) return refuse(refusal_code::unknown_departure, "departure_id");
  return async_result<ticket_id>::from(
             [&](auto done) { c.sales.find_moved_ticket(claims.ticket, served, std::move(done)); })
      .then([&c, served, printed = claims.ticket,
             printed_for = claims.departure](ticket_id id) -> async_result<ticket_id> {
        if (!served || (id == printed && served == printed_for)) return result<ticket_id>{id};
        // The barcode may be from before the departure got this id.
        return find_live_order(c, id.order, std::nullopt)
            .then([served, id](auto const& order) -> result<ticket_id> {
              if (!order || id.index >= order->tickets.size() ||
                  order->tickets[id.index].departure != served) {
                return refuse(refusal_code::other_departure, "departure_id");
              }
              return id;
            });
      });
}

// The named ticket of a boarding pass's booking, or the one that the operator has moved it to.
async_result<ticket_id> party_ticket(request_context const& c,
                                     contract::CheckIn const& body,
                                     order_id booking) {
  if (!body.ticket_id) return refuse(refusal_code::choose_passengers, "ticket_id");
  auto const id = parse_ticket_id(*body.ticket_id);
  if (!id) return refuse(refusal_code::invalid_field, "ticket_id");
  return find_order(c, id->order, std::nullopt)
      .then([&c, body, booking, id = *id](order_view const& order) -> async_result<ticket_id> {
        if (order.booking() != booking || id.index >= order.tickets.size()) {
          return refuse(refusal_code::unknown_ticket, "ticket_id");
        }
        auto claims = ticket_claims{};
        claims.ticket = id;
        claims.departure = order.tickets[id.index].departure;
        return scanned_ticket(c, body, claims);
      });
}

// The reservation that a gate has admitted offline. It may be refunded by now.
async_result<ticket_id> named_pass_ticket(request_context const& c,
                                          order_id pass,
                                          std::string_view named) {
  auto const id = parse_ticket_id(named);
  if (!id) return refuse(refusal_code::invalid_field, "ticket_id");
  return find_order(c, id->order, std::nullopt)
      .then([pass, id = *id](order_view const& order) -> result<ticket_id> {
        auto const use =
            id.index < order.tickets.size() ? order.tickets[id.index].offer->pass : std::nullopt;
        if (!use || use->pass != pass) return refuse(refusal_code::pass_not_reserved, "ticket_id");
        return id;
      });
}

async_result<ticket_id> pass_ticket(request_context const& c,
                                    contract::CheckIn const& body,
                                    order_id pass) {
  if (body.ticket_id) return named_pass_ticket(c, pass, *body.ticket_id);
  auto const served = body.departure_id ? parse_departure_id(*body.departure_id) : std::nullopt;
  if (body.departure_id && !served) return refuse(refusal_code::unknown_departure, "departure_id");
  auto const at = body.seen_at ? body.seen_at->at : c.time.now();
  return async_result<std::optional<ticket_id>>::from(
             [&](auto done) { c.sales.find_pass_ticket(pass, served, at, std::move(done)); })
      .then([](std::optional<ticket_id> const& found) -> result<ticket_id> {
        if (!found) return refuse(refusal_code::pass_not_reserved);
        return *found;
      });
}

// Nothing if the order has left the engine.
async_result<std::optional<reply>> submit_check_in(request_context const& c, command const& scan) {
  return async_result<std::optional<reply>>::from([&](auto const& done) {
    c.sales.submit(scan, [done](result<reply> decided) {
      if (decided) return done(*std::move(decided));
      if (decided.error().code == refusal_code::unknown_order) return done(std::nullopt);
      done(std::unexpected{decided.error()});
    });
  });
}

async_result<check_in_response> answer_check_in(request_context const& c,
                                                ticket_id id,
                                                std::optional<reply> const& decided) {
  if (!decided) {
    return c.run_on(pool_name::readers, [&c, id]() -> result<check_in_response> {
      auto const stored = TRY(find_stored_order(c, id.order, std::nullopt));
      auto const is_refunded = stored.refunded.has(id.index);
      return refuse(is_refunded ? refusal_code::already_refunded : refusal_code::check_in_closed);
    });
  }
  auto const& order = decided->order;
  // The repeat of a pass's scan may have found a later reservation than the one that it replays.
  if (order.order != id.order) return refuse(refusal_code::idempotency_key_reused);
  return check_in_response{boarding_ticket_json(c.catalog, order, id.index, true),
                           decision_headers(c, *decided)};
}

// Not audited: check-ins are in the journal, and too many for the audit log.
async_result<check_in_response> check_ticket_in(request_context const& c,
                                                result<contract::CheckIn> const& input) {
  auto const key = TRY(idempotency_key(c.request));
  auto const body = TRY(input);
  return check_barcode_in(c, key, body);
}

}  // namespace

contract::Boarding boarding_list_json(catalog_snapshot const& catalog,
                                      departure_id id,
                                      departure_view const& view) {
  auto out = contract::Boarding{.departure_id = to_text(id), .tickets = {}};
  for (auto const& each : view.boarding) {
    auto leg = std::optional<leg_facts>{};
    if (view.route && std::to_underlying(each.to) < view.route->run.stops.size()) {
      leg = leg_of(id, view.route->run, view.route->day_start, each.from, each.to);
    }
    out.tickets.push_back(listed_ticket_json(catalog, id, each, leg));
  }
  return out;
}

async_result<check_in_response> check_barcode_in(request_context const& c,
                                                 std::string_view key,
                                                 contract::CheckIn const& body) {
  auto const meaning = TRY(body_meaning(c));
  auto const request =
      sales::identify(sales::order_source::api, c.caller, request_key_of(key, c.request, meaning));
  auto const submit = [&c, request,
                       seen_at = body.seen_at ? body.seen_at->at : instant{}](ticket_id id) {
    auto const scan =
        check_in{.order = id.order, .ticket = id.index, .staff = c.caller, .seen_at = seen_at};
    return submit_check_in(c, {.identity = request, .body = scan})
        .then([&c, id](auto const& decided) { return answer_check_in(c, id, decided); });
  };
  if (auto const claims = scanned_claims(c, body.barcode)) {
    return scanned_ticket(c, body, *claims).then(submit);
  }
  if (auto const booking = open_boarding_pass(c.ticket_signer.public_key(), body.barcode)) {
    return party_ticket(c, body, *booking).then(submit);
  }
  auto const pass = open_pass_seal(c.ticket_signer.public_key(), body.barcode);
  if (!pass) return refuse(refusal_code::ticket_invalid, "barcode");
  auto checked_in = pass_ticket(c, body, *pass).then(submit);
  if (body.departure_id || body.ticket_id) return checked_in;
  // Its nearest reservation is for another day.
  return std::move(checked_in)
      .if_refused(refusal_code::check_in_closed, []() -> result<check_in_response> {
        return refuse(refusal_code::pass_not_reserved);
      });
}

void add_boarding_endpoints(endpoint_table& table) {
  table.add<op::getBoarding>(get_boarding_list);
  table.add<op::checkIn>(check_ticket_in);
}

}  // namespace chepiao::api::console
