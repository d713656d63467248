#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include <boost/json.hpp>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "sales/command/command.h"
#include "sales/command/sale_limits.h"
#include "server/common/json_body.h"

namespace chepiao::api::v1 {

// The body of POST /orders, understood against the timetable.
struct new_order {
  std::vector<leg_request> legs;
  std::vector<traveller> travellers;
  std::vector<bool> on_lap;  // one for each traveller
  std::optional<order_id> accompanies{};
  std::optional<std::string> quote{};
  std::optional<std::string> promo_code{};  // normalized
  std::string legs_meaning;  // canonical text, for the digest
};

// One leg with at most so many named seats. The fields that it may have are the caller's to check.
result<leg_request> read_leg(timetable const&,
                             json_fields const&,
                             std::string const& prefix,
                             std::size_t passengers);

// Everything that can be refused without knowing what is sold. Refusals: those of a body,
// invalid_field, unknown_departure, unknown_station, unknown_class, not_served,
// too_many_passengers, age_does_not_fit.
result<new_order> read_new_order(timetable const&,
                                 sale_limits const&,
                                 identity const&,
                                 http::request const&);
// The same from a parsed body. The caller checks which fields it may have.
result<new_order> read_new_order(timetable const&,
                                 sale_limits const&,
                                 identity const&,
                                 json_fields const&);

// Whether the children among them may have a child's ticket on that day. Refusal: age_does_not_fit.
result<void> check_ages(std::vector<traveller> const&, service_day);

// The people of a body who may all make these journeys, with places of their own. Refusals:
// invalid_field, age_does_not_fit, and those of identity for a document.
result<std::vector<traveller>> read_travellers(timetable const&,
                                               sale_limits const&,
                                               identity const&,
                                               std::vector<leg_request> journeys,
                                               boost::json::array const&);

}  // namespace chepiao::api::v1
