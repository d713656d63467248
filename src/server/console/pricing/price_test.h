#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include <boost/json/object.hpp>

#include "catalog/bundle/catalog_bundle.h"
#include "planning/catalog_drafts/field_reader.h"

// The price tester: what a ticket costs in a catalog, why, and what its refund or change costs.

namespace chepiao::api::admin {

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

// Throws draft_error invalid_field.
price_test_request read_price_test(field_reader const&);

// The schema PriceTestResult. `other` is the catalog it is compared with: a service that only that
// one has under the requested key is found by its id.
boost::json::object test_price(catalog_bundle const&,
                               catalog_bundle const& other,
                               price_test_request const&,
                               instant now);

}  // namespace chepiao::api::admin
