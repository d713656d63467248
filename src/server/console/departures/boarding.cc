#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "contract/boarding.h"
#include "platform/text/base64url.h"
#include "retail/documents/rail_seal.h"
#include "retail/documents/ticket_seal.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/leg_facts_text.h"
#include "server/common/refusals.h"
#include "server/common/stretch.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/endpoint/station_json.h"

namespace chepiao::api::console {
namespace {

using check_in_response = with_headers<contract::BoardingTicket>;

boarding_view checked_in_view(order_view const& order, std::uint8_t index) {
  auto const& t = order.tickets.at(index);
  return {.ticket = {.order = order.order, .index = index},
          .passenger = t.type,
          .place_class = t.place_class,
          .place = t.place,
          .from = t.from,
          .to = t.to,
          .coach = t.coach,
          .label = t.label,
          .checked_in = true,
          .is_test = order.is_test};
}

contract::BoardingTicket boarding_ticket_json(timetable const& schedule,
                                              departure_id departure,
                                              boarding_view const& view,
                                              std::optional<leg_facts> const& leg) {
  auto out = contract::BoardingTicket{};
  out.ticket_id = to_text(view.ticket);
  out.passenger_type = api::text_of(view.passenger);
  out.departure_id = to_text(departure);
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

result<contract::Boarding> boarding_list_json(timetable const& schedule,
                                              departure_id id,
                                              departure_view const& view) {
  auto out = contract::Boarding{.departure_id = to_text(id), .tickets = {}};
  for (auto const& each : view.boarding) {
    auto leg = std::optional<leg_facts>{};
    if (view.route && std::to_underlying(each.to) < view.route->run.stops.size()) {
      leg = leg_of(id, view.route->run, view.route->day_start, each.from, each.to);
    }
    out.tickets.push_back(boarding_ticket_json(schedule, id, each, leg));
  }
  return out;
}

async_result<contract::Boarding> get_boarding_list(request_context const& c) {
  auto const id = TRY(departure_of(c.schedule, c.path(), "id")).id;
  return async_result<departure_view>::from(
             [&](auto done) { c.sales.find_boarding(id, std::move(done)); })
      .then([&c, id](departure_view found) {
        // A full train's list is too long for the pipeline's threads.
        return c.run_on(pool_name::readers, [&c, id, view = std::move(found)] {
          return boarding_list_json(c.schedule, id, view);
        });
      });
}

// Our own barcode is text; the one for railways abroad arrives as its bytes in base64url.
std::optional<ticket_claims> scanned_claims(request_context const& c, std::string_view barcode) {
  if (auto const compact = open_seal(c.ticket_signer.public_key(), barcode)) return compact;
  auto const bytes = from_base64url(barcode);
  return bytes ? c.rail_signer.open(*bytes) : std::nullopt;
}

// A gate may say which departure it serves; tickets for others do not open it.
async_result<void> check_gate_departure(request_context const& c,
                                        contract::CheckIn const& body,
                                        ticket_claims const& claims) {
  auto const served = body.departure_id ? parse_departure_id(*body.departure_id) : claims.departure;
  if (!served) return refuse(refusal_code::unknown_departure, "departure_id");
  if (served == claims.departure) return result<void>{};
  // The barcode may be from before the departure got this id.
  return find_live_order(c, claims.ticket.order, std::nullopt)
      .then([served, index = claims.ticket.index](auto const& order) -> result<void> {
        if (!order || index >= order->tickets.size() || order->tickets[index].departure != served) {
          return refuse(refusal_code::other_departure, "departure_id");
        }
        return {};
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
      auto const is_refunded = (stored.refunded >> id.index & 1U) != 0;
      return refuse(is_refunded ? refusal_code::already_refunded : refusal_code::check_in_closed);
    });
  }
  auto const& order = decided->order;
  return check_in_response{
      boarding_ticket_json(c.schedule, order.tickets.at(id.index).departure,
                           checked_in_view(order, id.index), order.routes.at(id.index).current()),
      decision_headers(c, *decided)};
}

// Not audited: check-ins are in the journal, and too many for the audit log.
async_result<check_in_response> check_ticket_in(request_context const& c,
                                                result<contract::CheckIn> const& input) {
  auto const key = TRY(idempotency_key(c.request));
  auto const body = TRY(input);
  auto const claims = scanned_claims(c, body.barcode);
  if (!claims) return refuse(refusal_code::ticket_invalid, "barcode");
  auto const id = claims->ticket;
  auto const meaning = TRY(body_meaning(c));
  auto const scan =
      command{.identity = sales::identify(sales::order_source::api, c.caller,
                                          request_key_of(key, c.request, meaning)),
              .body = check_in{.order = id.order,
                               .ticket = id.index,
                               .staff = c.caller,
                               .seen_at = body.seen_at ? body.seen_at->at : instant{}}};
  return check_gate_departure(c, body, *claims)
      .then([&c, scan] { return submit_check_in(c, scan); })
      .then([&c, id](auto const& decided) { return answer_check_in(c, id, decided); });
}

}  // namespace

void add_boarding_endpoints(endpoint_table& table) {
  table.add<op::getBoarding>(get_boarding_list);
  table.add<op::checkIn>(check_ticket_in);
}

}  // namespace chepiao::api::console
