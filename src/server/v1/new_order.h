#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json/value.hpp>

#include "identity/accounts/identity.h"
#include "platform/text/json_fields.h"
#include "sales/orders/order_service.h"
#include "server/endpoint/context.h"

// The legs and passengers of new orders. They are read by hand, because holds are a hot path.

namespace chepiao::api::v1 {

// What a passenger asks for in one order.
struct passenger_choices {
  bool on_lap = false;
  std::vector<extra_request> extras{};
  std::optional<order_id> pass{};
};

// The body of an order or its quote, resolved against the timetable.
struct new_order {
  std::vector<leg_request> legs;
  std::vector<traveller> travellers;
  std::vector<passenger_choices> choices;  // one for each traveller
  std::optional<order_id> accompanies{};
  std::optional<std::string> quote{};
  std::optional<promo_claim> promo{};  // set by the caller
  std::string legs_meaning;            // canonical text, for the digest
};

// Refuses all that can be refused without knowing what is sold: invalid_field, too_many_passengers,
// age_does_not_fit, and as resolve_leg() does. The caller checks which fields the body may have.
result<new_order> read_new_order(request_context const&,
                                 json_fields const&,
                                 sale_limits::name_rule = sale_limits::name_rule::required);

// The text behind the idempotency digest. Passengers stand in it by their ids, so that the journal
// learns nothing about people.
std::string meaning_of(new_order const&, std::vector<known_traveller> const&);
std::string meaning_of(std::vector<passenger_ref> const&);

// With a new order id, but without the quoted cost and the waiting-room admission.
sales::order_request order_request_of(request_context const&,
                                      account_id buyer,
                                      new_order,
                                      std::vector<known_traveller> const&);

struct leg_names {
  std::string_view departure;
  std::string_view from;
  std::string_view to;
  std::string_view place_class;
};
// A leg with any seats. Refusals, with `prefix` before the field: unknown_departure,
// unknown_station, not_served, unknown_class.
result<leg_request> resolve_leg(timetable const&, leg_names const&, std::string const& prefix);

// The same for a command to the engine, which alone refuses a departure that no longer runs: the
// request may be the repeat of one that it accepted before the timetable changed.
result<leg_request> resolve_requested_leg(timetable const&,
                                          leg_names const&,
                                          std::string const& prefix);

// One of an order's `legs`, for so many passengers with seats, as resolve_requested_leg() reads it.
result<leg_request> read_leg(timetable const&,
                             boost::json::value const&,
                             std::string const& path,
                             std::size_t passengers);

std::vector<departure_id> departures_of(std::vector<leg_request> const&);

// The field `passengers` of a waitlist request for one of these legs, or of a watch job, which has
// none yet. Extras are for every leg. Refusals: invalid_field, age_does_not_fit, and those of
// identity for a document.
result<new_order> read_travellers(request_context const&,
                                  std::vector<leg_request> const&,
                                  std::vector<boost::json::value> const&);

// Whether their ages fit their types on that day. Refusal: age_does_not_fit.
result<void> check_ages(catalog_snapshot const&, new_order const&, service_day);

// Stores the travellers for the caller's account, which gives them their ids.
async_result<std::vector<passenger_ref>> store_travellers(request_context const&,
                                                          std::vector<traveller> const&,
                                                          std::vector<passenger_choices> = {});

}  // namespace chepiao::api::v1
