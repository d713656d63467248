#include "server/console/compensation.h"

#include <cstdint>
#include <limits>
#include <optional>
#include <utility>

#include "back_office/departure_board/board.h"
#include "back_office/reporting/reporting_store.h"
#include "server/endpoint/conversions.h"
#include "server/v1/compensation.h"

namespace chepiao::api::console {
namespace {

using compensation::claim_service;
using compensation::delay_cause;
using compensation::kDelayCauseNames;

contract::text delay_cause_name(delay_cause cause) {
  return enum_entry(kDelayCauseNames, cause);
}

result<delay_cause> delay_cause_named(std::string_view name, char const* field) {
  return parsed(name, enum_parser<delay_cause>(kDelayCauseNames), field);
}

contract::CompensationScheme scheme_json(compensation::scheme const& terms) {
  auto const band = [](auto const& each) {
    return contract::CompensationBand{.minutes = each.minutes, .percent = each.percent};
  };
  auto const share = [](auto const& each) {
    return contract::PassShare{.days = each.days, .rides = each.rides};
  };
  return {.enabled = terms.is_enabled,
          .automatic = terms.is_automatic,
          .measured_at = terms.measures_departure ? "departure" : "arrival",
          .bands = contract::list_of(terms.bands, band),
          .minimum = count(terms.minimum),
          .claim_days = terms.claim_days,
          .excused_causes = contract::list_of(terms.excused, delay_cause_name),
          .ignore_announced = terms.ignores_announced,
          .pass_shares = contract::list_of(terms.pass_shares, share)};
}

result<compensation::scheme> scheme_in(contract::CompensationScheme const& body) {
  auto out = compensation::scheme{.is_enabled = body.enabled,
                                  .is_automatic = body.automatic,
                                  .measures_departure = body.measured_at == "departure",
                                  .ignores_announced = body.ignore_announced,
                                  .claim_days = body.claim_days.as<std::int32_t>(),
                                  .minimum = body.minimum.as<minor_units>()};
  for (auto const& each : body.bands) {
    out.bands.push_back({each.minutes.as<std::int32_t>(), each.percent.as<std::int32_t>()});
  }
  for (auto const& each : body.excused_causes) {
    out.excused.push_back(TRY(delay_cause_named(each, "excused_causes")));
  }
  for (auto const& each : body.pass_shares) {
    out.pass_shares.push_back({each.days.as<std::int32_t>(), each.rides.as<std::int32_t>()});
  }
  TRY(check_scheme(out));
  return out;
}

result<contract::CompensationSettings> compensation_settings(request_context const& c,
                                                             claim_service const& claims) {
  auto out = contract::CompensationSettings{
      .scheme = scheme_json(claims.with.records.scheme_at(instant::max())), .examples = {}};
  for (auto const& [code, terms] : compensation::example_schemes(c.schedule.money)) {
    out.examples.push_back({.code = code, .scheme = scheme_json(terms)});
  }
  return out;
}

result<departure_id> known_departure_in_path(request_context const& c) {
  auto const id = parse_departure_id(c.path());
  auto const is_known = [&](sql::connection& db) {
    return find_board_departure(db, c.schedule, id.value()).has_value();
  };
  if (!id || !c.reporting.read(is_known)) return refuse(refusal_code::unknown_departure, "id");
  return *id;
}

result<contract::DepartureCause> departure_cause(request_context const& c,
                                                 claim_service const& claims) {
  auto const cause = claims.cause_of(TRY(known_departure_in_path(c)));
  return contract::DepartureCause{.cause = cause.transform(delay_cause_name)};
}

result<contract::DepartureCause> set_departure_cause(request_context const& c,
                                                     claim_service& claims,
                                                     contract::DepartureCause const& body) {
  auto const id = TRY(known_departure_in_path(c));
  auto cause = std::optional<delay_cause>{};
  if (body.cause) cause = TRY(delay_cause_named(*body.cause, "cause"));
  claims.set_cause(id, cause);
  return body;
}

result<contract::CompensationClaims> list_compensation_claims(
    request_context const& c,
    claim_service const& claims,
    contract::ListCompensationClaimsQuery const& query) {
  auto const before = TRY(number_parameter(query.cursor, "cursor", 1));
  auto const limit = query.limit.as<std::size_t>();
  auto rows = claims.with.records.claims(before.value_or(std::numeric_limits<std::int64_t>::max()),
                                         limit + 1);
  auto out = contract::CompensationClaims();
  if (rows.size() > limit) {
    rows.pop_back();
    out.next = std::to_string(rows.back().number);
  }
  TRY(claims.with.copies.catch_up());
  for (auto const& row : rows) {
    out.claims.push_back(v1::compensation_json(c, TRY(claims.assess(row.booking))));
  }
  return out;
}

}  // namespace

void add_compensation_endpoints(endpoint_table& table, claim_service& claims) {
  using context = request_context const&;
  table.add<op::getCompensationScheme>(
      [&claims](context c) { return compensation_settings(c, claims); });
  table.add<op::setCompensationScheme>(
      [&claims](context c,
                contract::CompensationScheme const& body) -> result<contract::CompensationScheme> {
        claims.with.records.set_scheme(TRY(scheme_in(body)), c.time.now());
        return body;
      });
  table.add<op::getDepartureCause>([&claims](context c) { return departure_cause(c, claims); });
  table.add<op::setDepartureCause>([&claims](context c, contract::DepartureCause const& body) {
    return set_departure_cause(c, claims, body);
  });
  table.add<op::listCompensationClaims>(
      [&claims](context c, contract::ListCompensationClaimsQuery const& query) {
        return list_compensation_claims(c, claims, query);
      });
  table.add<op::getAnyCompensation>([&claims](context c) -> result<contract::Compensation> {
    return v1::compensation_json(c, TRY(v1::assessed_in_path(c, claims, std::nullopt)));
  });
  table.add<op::claimAnyCompensation>(
      [&claims](context c, contract::CompensationClaim const& body) {
        return v1::claim_compensation(c, claims, std::nullopt, body);
      });
  table.add<op::getAnyDelayCertificate>(
      [&claims](context c, contract::DelayCertificateQuery const& query) {
        return v1::delay_certificate(c, claims, std::nullopt, query);
      });
}

}  // namespace chepiao::api::console
