#include <array>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "contract/search.h"
#include "platform/base/enum_table.h"
#include "platform/text/append_all.h"
#include "platform/text/json_text.h"
#include "server/common/query.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/cached_lowest_fare.h"
#include "server/v1/endpoints.h"
#include "server/v1/journey_wish.h"

// The lowest bookable price on each day of a range, from the journeys that a search with the same
// criteria finds.

namespace chepiao::api::v1 {
namespace {

// Each day with changes costs a run of the planner.
constexpr auto kFareDays = number_range{.least = 1, .most = 42, .otherwise = 7};
constexpr auto kFareDaysWithChanges = number_range{.least = 1, .most = 7, .otherwise = 7};

constexpr auto kFareStatusNames = std::to_array<std::string_view>(
    {"no_service", "not_bookable", "sold_out", "not_on_sale_yet", "available"});

// The fares of a request's days, as far as they are known.
struct fare_calendar {
  journey_wish criteria;
  std::string key;
  std::vector<std::optional<lowest_fare>> days;

  service_day date(std::size_t position) const {
    return criteria.places.day + static_cast<int>(position);
  }

  // Without a finder it reads only the cache. False if a day remains unknown.
  bool complete(public_context const& c, update_budget budget, journey_finder* finder) {
    for (auto i = std::size_t{0}; i < days.size(); ++i) {
      if (days[i]) continue;
      days[i] = look_up(c, date(i), fare_search::usual, budget, finder);
      if (days[i] && days[i]->status == fare_status::no_service && criteria.changes_max > 0) {
        days[i] = look_up(c, date(i), fare_search::sold_out, budget, finder);
      }
      if (!days[i]) return false;
    }
    return true;
  }

  std::optional<lowest_fare> look_up(public_context const& c,
                                     service_day day,
                                     fare_search kind,
                                     update_budget& budget,
                                     journey_finder* finder) const {
    auto name = std::string{};
    append_all(name, key, day.days, " ", int{std::to_underlying(kind)});
    auto entry = c.version.lowest_fares.find(name);
    auto fare = entry ? entry->current(c, criteria, budget) : std::nullopt;
    if (fare || finder == nullptr) return fare;
    entry = std::make_shared<cached_lowest_fare>(*finder, day, kind);
    fare = entry->lowest(criteria);
    c.version.lowest_fares.put(std::move(name), entry, entry->bytes());
    return fare;
  }

  void search_missing(public_context const& c) {
    auto whole_days = criteria;
    whole_days.depart_after.reset();
    whole_days.not_before = {};
    auto finder = journey_finder{c, whole_days, c.time.now()};
    complete(c, {}, &finder);
  }

  http::response response(currency const& money) const {
    auto out = std::string{R"({"days":[)"};
    out.reserve(128 * days.size());
    for (auto i = std::size_t{0}; i < days.size(); ++i) {
      auto const& fare = days[i].value();
      append_all(out, R"({"date":")", to_text(date(i)), R"(","status":")",
                 enum_entry(kFareStatusNames, fare.status), R"(","price":)");
      if (fare.price) {
        append_money(out, *fare.price, money);
      } else {
        out += "null";
      }
      append_total(out, fare.total, money);
      if (fare.fare != nullptr) {
        out += R"(,"product":)";
        append_quoted(out, fare.fare->name.code);
      }
      out += i + 1 < days.size() ? "}," : "}]}";
    }
    return private_json(200, std::move(out));
  }
};

void get_lowest_fares(public_context const& c, reply_to reply) {
  auto criteria = read_wish(c, c.time.now());
  if (!criteria) return reply->respond(search_error(c, criteria.error()).response());
  auto const days =
      query_number(c.request, "days", criteria->changes_max > 0 ? kFareDaysWithChanges : kFareDays);
  if (!days) return reply->respond(refused(days.error()));
  auto key = criteria_key(c.request) + outward_key(c, *criteria);
  auto fares = fare_calendar{.criteria = *std::move(criteria), .key = std::move(key), .days = {}};
  fares.days.resize(*days);
  if (fares.complete(c, kHttpThreadBudget, nullptr)) {
    return reply->respond(fares.response(c.schedule.money));
  }
  auto search = [&c, rest = std::move(fares)]() mutable -> result<http::response> {
    rest.search_missing(c);
    return rest.response(c.schedule.money);
  };
  respond_when_done(c, c.run_on(pool_name::planners, std::move(search)), std::move(reply));
}

}  // namespace

void add_lowest_fare_endpoints(endpoint_table& table) {
  table.add_callback<op::getLowestFares>(get_lowest_fares);
}

}  // namespace chepiao::api::v1
