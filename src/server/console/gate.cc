#include <optional>
#include <string>
#include <utility>

#include "platform/text/base64url.h"
#include "platform/text/json_text.h"
#include "retail/documents/ticket_seal.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/leg_facts_text.h"
#include "server/common/refusals.h"
#include "server/common/stretch.h"
#include "server/console/departure_routes.h"
#include "server/v1/told_order.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kBarcodeBytesMax = std::size_t{1024};
constexpr auto kTimeBytesMax = std::size_t{40};
constexpr auto kDepartureBytesMax = std::size_t{64};

boarding_view boarding_of(order_view const& order, std::uint8_t index) {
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

struct text_of_boarding {
  wire_names const& names;

  // {"ticket_id":...,"passenger_type":"adult","departure_id":...,"service":"G1","departs_at":...,
  // "from":{...},"to":{...},"class":...,"place":"seat","coach":"05","seat":"12F","checked_in":true}
  void append(std::string& out,
              departure_id departure,
              boarding_view const& b,
              std::optional<leg_facts> const& leg) const {
    out += "{\"ticket_id\":\"";
    out += to_text(b.ticket);
    out += "\",\"passenger_type\":\"";
    out += text_of(b.passenger);
    out += "\",\"departure_id\":\"";
    out += to_text(departure);
    out += '"';
    if (leg && is_known(*leg)) {
      append_leg_facts(out, *leg);
    } else {
      out += ",\"service\":";
      out += names.service_title(departure.service);
    }
    out += ',';
    out += names.place_class(b.place_class);
    out += ",\"place\":\"";
    out += text_of(b.place);
    out += "\",\"coach\":";
    append_quoted(out, b.coach);
    out += ",\"seat\":";
    append_quoted(out, b.label);
    out += b.is_test ? ",\"test\":true" : "";
    out += ",\"checked_in\":";
    out += json_bool(b.checked_in);
    out += '}';
  }
};

std::optional<leg_facts> leg_in(departure_id id,
                                std::optional<dated_itinerary> const& route,
                                boarding_view const& b) {
  if (!route || std::to_underlying(b.to) >= route->run.stops.size()) {
    return std::nullopt;
  }
  return leg_of(id, route->run, route->day_start, b.from, b.to);
}

// Ours is a text; what is written for railways abroad arrives as its bytes in base64url.
std::optional<ticket_claims> claims_of(check_ticket_in const& with, std::string_view barcode) {
  if (auto const compact = open_seal(with.seal.public_key(), barcode)) {
    return compact;
  }
  auto const bytes = from_base64url(barcode);
  return bytes ? with.rail.open(*bytes) : std::nullopt;
}

// A gate may say which departure it serves; it is not opened by tickets for others.
result<std::optional<departure_id>> served_departure(json_fields const& fields) {
  if (!fields.has("departure_id")) {
    return std::nullopt;
  }
  auto const served = parse_departure_id(TRY(fields.text("departure_id", kDepartureBytesMax)));
  if (!served) return refuse(refusal_code::unknown_departure, "departure_id");
  return served;
}

struct gate_request {
  command checks_in;
  // Set if the barcode names another one: it may be from before the departure got this id.
  std::optional<departure_id> unconfirmed;
};

result<gate_request> read(check_ticket_in const& with, http::request const& request) {
  auto const staff = TRY(account_of(with.people, request));
  auto const key = TRY(idempotency_key(request));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"barcode", "departure_id", "seen_at"}));
  auto const claims = claims_of(with, TRY(fields.text("barcode", kBarcodeBytesMax)));
  if (!claims) return refuse(refusal_code::ticket_invalid, "barcode");
  auto const served = TRY(served_departure(fields));
  auto seen_at = instant{};
  if (fields.has("seen_at")) {
    auto const parsed = parse_rfc3339(TRY(fields.text("seen_at", kTimeBytesMax)));
    if (!parsed) return refuse(refusal_code::invalid_field, "seen_at");
    seen_at = *parsed;
  }
  return gate_request{
      .checks_in = {.identity = sales::identify(sales::order_source::api, staff,
                                                request_key_of(key, request, canonical_text(body))),
                    .body = check_in{.order = claims->ticket.order,
                                     .ticket = claims->ticket.index,
                                     .staff = staff,
                                     .seen_at = seen_at}},
      .unconfirmed = served != claims->departure ? served : std::nullopt};
}

void submit_check_in(check_ticket_in const& with, command asked, reply_to reply) {
  auto const shown = std::get<check_in>(asked.body);
  with.sales.submit(std::move(asked), [with, shown, reply = std::move(reply)](
                                          result<chepiao::reply> decided) mutable {
    if (!decided && decided.error().code == refusal_code::unknown_order) {
      return with.past.answer_any(std::move(reply), shown.order, [shown](order_view const& order) {
        auto const gone = (order.refunded >> shown.ticket & 1U) != 0;
        return refused(gone ? refusal_code::already_refunded : refusal_code::check_in_closed);
      });
    }
    if (!decided) {
      return reply->respond(refused(decided.error()));
    }
    reply->respond(or_failure([&] {
      auto out = std::string{};
      text_of_boarding{with.names}.append(out, decided->order.tickets.at(shown.ticket).departure,
                                          boarding_of(decided->order, shown.ticket),
                                          decided->order.routes.at(shown.ticket).current());
      return v1::told_order(v1::how_told(200, *decided, with.sales), std::move(out));
    }));
  });
}

}  // namespace

void check_ticket_in::operator()(http::request const& request, reply_to reply) const {
  auto asked = read(*this, request);
  if (!asked) {
    return reply->respond(refused(asked.error()));
  }
  if (!asked->unconfirmed) {
    return submit_check_in(*this, std::move(asked->checks_in), std::move(reply));
  }
  auto const shown = std::get<check_in>(asked->checks_in.body);
  sales.find_order(shown.order, [with = *this, index = shown.ticket, asked = *std::move(asked),
                                 reply = std::move(reply)](result<order_view> found) mutable {
    if (!found && found.error().code != refusal_code::unknown_order) {
      return reply->respond(refused(found.error()));
    }
    if (!found || index >= found->tickets.size() ||
        found->tickets[index].departure != asked.unconfirmed) {
      return reply->respond(refused(refusal{refusal_code::other_departure, "departure_id"}));
    }
    submit_check_in(with, std::move(asked.checks_in), std::move(reply));
  });
}

void get_boarding::operator()(http::request const& request, reply_to reply) const {
  auto const known = departure_of(run.schedule, request.captures.at(0), "id");
  if (!known) {
    return reply->respond(refused(known.error()));
  }
  run.sales.find_boarding(known->id, [with = *this, id = known->id, reply = std::move(reply)](
                                         result<departure_view> found) mutable {
    if (!found) {
      return reply->respond(refused(found.error()));
    }
    // A long text of a full train: not on a thread that decides.
    respond_from(
        with.readers, urgency::order_read, std::move(reply),
        [with, id, boarding = std::move(found->boarding), route = std::move(found->route)] {
          auto out = "{\"departure_id\":\"" + to_text(id) + "\",\"tickets\":[";
          for (auto const& each : boarding) {
            out += out.back() == '[' ? "" : ",";
            text_of_boarding{with.run.names}.append(out, id, each, leg_in(id, route, each));
          }
          return private_json(200, out + "]}");
        });
  });
}

}  // namespace chepiao::api::admin
