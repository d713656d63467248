#include "server/v1/compensation.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <functional>
#include <string>
#include <utility>

#include "platform/base/order_reference.h"
#include "platform/i18n/local_format.h"
#include "platform/i18n/operator_translations.h"
#include "platform/i18n/translator.h"
#include "retail/documents/card_pdf.h"
#include "sales/command/compensation_refusals.h"
#include "sales/journeys/leg_title.h"
#include "sales/read_model/funding.h"
#include "server/contract/money.h"
#include "server/endpoint/booking_access.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/order_access.h"
#include "server/endpoint/station_json.h"

namespace chepiao::api::v1 {
namespace {

using compensation::assessed_booking;
using compensation::claim_service;
using compensation::late_journey;

struct late_party {
  late_journey const* first = nullptr;
  std::size_t passengers = 0;
  minor_units due{};
  minor_units paid{};

  std::string id() const { return to_text(first->legs.front().tickets.front()); }
};

std::vector<late_party> late_parties(assessed_booking const& booking) {
  auto out = std::vector<late_party>{};
  // An infant gets nothing, having paid nothing, but that makes no party of its own.
  auto const is_on_lap = [&](late_journey const& journey) {
    auto const id = journey.legs.front().tickets.front();
    return compensation::order_in(booking.stored, id.order).tickets.at(id.index).place ==
           ticket_place::lap;
  };
  auto journeys = std::vector<std::reference_wrapper<late_journey const>>(booking.late.begin(),
                                                                          booking.late.end());
  std::ranges::stable_partition(journeys, std::not_fn(is_on_lap));
  for (late_journey const& journey : journeys) {
    auto const known = std::ranges::find_if(out, [&](late_party const& each) {
      auto const& other = *each.first;
      return other.departure.promised == journey.departure.promised &&
             other.arrival.promised == journey.arrival.promised &&
             other.departures == journey.departures &&
             (other.obstacle == journey.obstacle || is_on_lap(journey));
    });
    auto& party = known != out.end() ? *known : out.emplace_back(late_party{&journey});
    ++party.passengers;
    party.due += journey.due;
    party.paid += journey.paid;
  }
  return out;
}

contract::JourneyTimes journey_times_json(compensation::journey_end_times const& end) {
  return {.station = station_ref_json(end.actual.station),
          .booked = contract::timestamp::whole_seconds(end.promised.at, end.promised.utc_offset),
          .actual = contract::timestamp::whole_seconds(end.actual.at, end.actual.utc_offset),
          .delay_minutes = std::chrono::floor<std::chrono::minutes>(end.delay()).count()};
}

std::string delay_cause_text(translator const& t, compensation::delay_cause cause) {
  constexpr auto kKeys = std::to_array<std::string_view>(
      {"shop.compensation.cause.technical", "shop.compensation.cause.staffing",
       "shop.compensation.cause.traffic", "shop.compensation.cause.weather",
       "shop.compensation.cause.third_party", "shop.compensation.cause.other"});
  return t(enum_entry(kKeys, cause));
}

paper_card certificate_card(request_context const& c, late_party const& party, language in) {
  auto const t = translator{in};
  auto const& journey = *party.first;
  auto const place = [&](leg_end const& end) {
    return t.place(end.station.name, end.station.name_en);
  };
  auto const time = [&](leg_end const& end) { return numeric_time(end.at, end.utc_offset, in); };
  auto services = std::vector<std::string>{};
  for (auto const& leg : journey.legs) {
    services.push_back(leg_title(c.schedule, leg.route.current()));
  }
  auto causes = std::vector<std::string>{};
  for (auto const cause : journey.causes) {
    causes.push_back(delay_cause_text(t, cause));
  }
  auto const delay = std::max(journey.arrival.delay(), milliseconds{0});
  auto out = paper_card{
      .title = t("compensation.certificate.title"),
      .name = place(journey.departure.actual) + " – " + place(journey.arrival.actual),
      .rows = {{t("compensation.certificate.service"), local_list(services, in)},
               {t("compensation.certificate.booked_departure"), time(journey.departure.promised)},
               {t("compensation.certificate.actual_departure"), time(journey.departure.actual)},
               {t("compensation.certificate.booked_arrival"), time(journey.arrival.promised)},
               {t("compensation.certificate.actual_arrival"), time(journey.arrival.actual)},
               {t("compensation.certificate.delay"), local_duration(delay, in)}},
      .note = t("compensation.certificate.note",
                {{"date", numeric_date(c.schedule.today(c.time.now()), in)}})};
  if (!causes.empty()) {
    out.rows.emplace_back(t("compensation.certificate.cause"), local_list(causes, in));
  }
  return out;
}

}  // namespace

result<assessed_booking> assessed_in_path(request_context const& c,
                                          claim_service const& claims,
                                          std::optional<account_id> owner) {
  auto const id = TRY(booking_order_in_path(c, owner));
  TRY(claims.with.copies.catch_up());
  auto booking = TRY(claims.assess(id));
  if (owner && booking.owner() != *owner) return refuse(refusal_code::unknown_order);
  return booking;
}

contract::Compensation compensation_json(request_context const& c,
                                         assessed_booking const& booking) {
  auto const money = [&](minor_units amount) { return contract::money(amount, booking.money()); };
  auto const journey_json = [&](late_party const& party) {
    auto const& journey = *party.first;
    auto out = contract::LateJourney{
        .journey_id = party.id(),
        .passengers = party.passengers,
        .departure = journey_times_json(journey.departure),
        .arrival = journey_times_json(journey.arrival),
        .measured_at = journey.terms.measures_departure ? "departure" : "arrival",
        .causes = contract::list_of(journey.causes,
                                    [](auto cause) {
                                      return contract::text{
                                          enum_entry(compensation::kDelayCauseNames, cause)};
                                    }),
        .due = money(party.due),
        .paid = money(party.paid),
        .automatic = journey.terms.is_automatic};
    if (journey.obstacle) {
      auto const& why = row_of(*journey.obstacle);
      out.refusal = {.code = why.wire_code, .detail = why.text_en, .detail_zh = why.text_zh};
    } else {
      out.claim_until = c.local(journey.claim_until());
    }
    return out;
  };
  auto const at_counter = std::min(
      booking.paid(), refunds_of(booking.stored).value_or(booking_refunds{}).due_at_counter);
  return {.order_id = to_text(booking.id()),
          .reference = to_text(reference_of(booking.id())),
          .due = money(booking.due()),
          .paid = money(booking.paid()),
          .due_at_counter =
              at_counter > minor_units{} ? std::optional{money(at_counter)} : std::nullopt,
          .journeys = contract::list_of(late_parties(booking), journey_json)};
}

result<contract::Compensation> claim_compensation(request_context const& c,
                                                  claim_service& claims,
                                                  std::optional<account_id> owner,
                                                  contract::CompensationClaim const& body) {
  auto const booking = TRY(assessed_in_path(c, claims, owner));
  if (body.due && booking.due() > minor_units{} && booking.due() != body.due->as<minor_units>()) {
    return refuse(refusal_code::quote_outdated, "due");
  }
  TRY(claims.claim(booking, owner ? account_id{} : c.caller));
  return compensation_json(c, TRY(claims.assess(booking.id())));
}

async_result<http::response> delay_certificate(request_context const& c,
                                               claim_service const& claims,
                                               std::optional<account_id> owner,
                                               contract::DelayCertificateQuery const& query) {
  auto const print = [&c, &claims, owner,
                      in = passenger_language(query.lang)]() -> result<http::response> {
    auto const booking = TRY(assessed_in_path(c, claims, owner));
    auto const parties = late_parties(booking);
    auto const party = std::ranges::find(parties, c.path(1), &late_party::id);
    if (party == parties.end()) return refuse(refusal_code::no_late_journey);
    auto card = certificate_card(c, *party, in);
    card.is_test = booking.stored.orders.front().is_test;
    auto const reference = to_text(reference_of(booking.id()));
    auto const operator_name = translated(ticket_documents(c).operator_name, in);
    auto const heading = paper_order{.number = to_text(booking.id()),
                                     .operator_name = operator_name,
                                     .tickets = {},
                                     .reference = reference};
    return file_response(card_pdf(card, heading, in), "application/pdf", reference + "-delay.pdf");
  };
  return c.run_on(pool_name::printers, print);
}

void add_compensation_endpoints(endpoint_table& table, claim_service& claims) {
  table.add<op::getCompensation>(
      [&claims](request_context const& c) -> result<contract::Compensation> {
        return compensation_json(c, TRY(assessed_in_path(c, claims, c.caller)));
      });
  table.add<op::claimCompensation>(
      [&claims](request_context const& c, contract::CompensationClaim const& body) {
        return claim_compensation(c, claims, c.caller, body);
      });
  table.add<op::getDelayCertificate>(
      [&claims](request_context const& c, contract::DelayCertificateQuery const& query) {
        return delay_certificate(c, claims, c.caller, query);
      });
}

}  // namespace chepiao::api::v1
