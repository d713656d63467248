#include <algorithm>
#include <limits>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "catalog/timetable/search.h"
#include "contract/search.h"
#include "platform/http_server/patchable_body.h"
#include "server/common/journeys_text.h"
#include "server/common/planned_text.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/cached_search.h"
#include "server/v1/endpoints.h"

// The search for journeys. A basic search has only `from`, `to` and `date`; its response is shorter
// and has an ETag.

namespace chepiao::api::v1 {
namespace {

constexpr std::size_t kShownMax = 50;

std::int64_t rank_in(journey_order order, journey_offer const& j) {
  auto const departs = j.way.departs() + j.legs.front().status.leg.departure_shift();
  auto const arrives = j.way.arrives() + j.legs.back().status.leg.arrival_delay;
  switch (order) {
    case journey_order::departure:
      return j.way.departs().time_since_epoch().count();
    case journey_order::arrival:
      return arrives.time_since_epoch().count();
    case journey_order::duration:
      return (arrives - departs).count();
    case journey_order::price:
      return j.price ? count(j.total.value_or(*j.price)) : std::numeric_limits<std::int64_t>::max();
    case journey_order::changes:
      return static_cast<std::int64_t>(j.way.changes());
  }
  return 0;
}

journeys_text basic_writer(journey_finder const& finder) {
  auto const& c = finder.context();
  return {.names = c.version.names,
          .seats = c.inventory.seats(),
          .start = finder.start(),
          .places = finder.observer().places,
          .fares = finder.fares()};
}

planned_text detailed_writer(journey_finder const& finder) {
  auto const& c = finder.context();
  return {.schedule = c.schedule,
          .names = c.version.names,
          .start = finder.start(),
          .fares_assumed = c.catalog.prices().assumed,
          .has_fare_choice = finder.fares().has_choice()};
}

}  // namespace

// The cached response to a search. Item n + 1 of its body is journey n, with the comma before it.
class cached_journeys final : public cached_search {
 public:
  struct listing {
    bool is_basic = false;
    std::vector<planned_journey> journeys{};  // those that are shown come first
    std::size_t shown = 0;
    std::vector<std::int64_t> ranks{};  // of each, unless the search is basic
    http::text_items text{};
  };

  cached_journeys(journey_finder& finder, listing found)
      : cached_search{finder, found.journeys},
        is_basic_{found.is_basic},
        shown_{found.shown},
        ranks_{std::move(found.ranks)},
        body_{found.text, http::accepts_gzip(finder.context().request)},
        tag_{finder.context().version.searches.new_tag()} {
    expire_after(finder.fares().terms_until());
  }

  std::optional<http::response> current(public_context const& c,
                                        instant now,
                                        update_budget budget) {
    return read_current(c, now, budget, [&] { return response(c.request); });
  }

  // Once it is shared, only through current().
  http::response response(http::request const& request) const {
    auto out = is_basic_ ? tagged_answer(request, tag_, body_.content()) : private_json(200, {});
    if (!is_basic_) out.shared_body = body_.content();
    out.headers.emplace_back("Vary", "Accept-Encoding");
    if (body_.is_compressed() && out.shared_body)
      out.headers.emplace_back("Content-Encoding", "gzip");
    return out;
  }

  std::size_t bytes() const {
    return base_bytes() + body_.bytes() + (ranks_.capacity() * sizeof(std::int64_t));
  }

 private:
  bool reprice(journey_finder const& finder,
               std::span<std::size_t const> positions,
               std::vector<planned_journey> journeys) override {
    auto items = std::vector<std::size_t>{};
    for (auto const position : positions) {
      if (position < shown_) items.push_back(position + 1);
    }
    auto text = http::text_items{};
    if (positions.front() > 0) text.text = ",";
    if (is_basic_) {
      basic_writer(finder).append(text, journeys);
    } else {
      auto const offers = finder.offers(std::move(journeys));
      for (auto i = std::size_t{0}; i < offers.size(); ++i) {
        if (rank_in(criteria().order, offers[i]) != ranks_[positions[i]]) return false;
      }
      detailed_writer(finder).append(text, std::span{offers}.first(items.size()));
    }
    if (body_.replace(items, text)) tag_ = finder.context().version.searches.new_tag();
    return true;
  }

  bool const is_basic_;
  std::size_t const shown_;
  std::vector<std::int64_t> const ranks_;
  http::patchable_body body_;
  std::string tag_;
};

namespace {

void list_basic(journey_finder& finder, cached_journeys::listing& out) {
  auto const& places = finder.criteria().places;
  auto trains = journeys_to_catch(finder.context().schedule, places.from, places.to, places.day,
                                  finder.now());
  auto const is_cut = cut_direct_journeys(trains, finder.now());
  out.journeys = finder.still_to_leave(trains);
  out.shown = out.journeys.size();
  basic_writer(finder).append(out.text, out.journeys);
  out.text.text += is_cut ? R"(],"more":true})" : "]}";
}

void list_detailed(journey_finder& finder, cached_journeys::listing& out) {
  auto const& wanted = finder.criteria();
  auto const is_direct = wanted.changes_max == 0;
  auto offers = finder.offers(is_direct ? finder.direct(wanted.places.day, wanted.only_available)
                                        : finder.best(wanted.places.day, wanted.only_available));
  auto const rank = [&](journey_offer const& each) { return rank_in(wanted.order, each); };
  std::ranges::stable_sort(offers, {}, rank);
  out.shown = std::min(offers.size(), is_direct ? kDirectJourneysShownMax : kShownMax);
  // Of too many journeys, somebody who must arrive by a time wants the last ones.
  if (wanted.arrive_by &&
      (wanted.order == journey_order::departure || wanted.order == journey_order::arrival)) {
    std::ranges::rotate(offers, offers.end() - static_cast<std::ptrdiff_t>(out.shown));
  }
  detailed_writer(finder).append(out.text, std::span{offers}.first(out.shown));
  out.text.text += out.shown < offers.size() ? R"(],"more":true})" : R"(],"more":false})";
  for (auto& each : offers) {
    out.ranks.push_back(rank(each));
    out.journeys.push_back(std::move(each.way));
  }
}

std::optional<http::response> cached_search_response(public_context const& c,
                                                     std::string const& key,
                                                     update_budget budget) {
  auto const entry = c.version.journeys.find(key);
  return entry ? entry->current(c, c.time.now(), budget) : std::nullopt;
}

// Reads the criteria itself, so that the entry and the check of its date are of one moment.
http::response new_search_response(public_context const& c, std::string key) {
  auto const now = c.time.now();
  auto const criteria = read_wish(c, now);
  if (!criteria) return search_error(c, criteria.error()).response();
  auto finder = journey_finder{c, *criteria, now};
  auto found = cached_journeys::listing{.is_basic = !wishes_more(c.request)};
  found.text.text = R"({"date":")" + to_text(criteria->places.day) + R"(","journeys":[)";
  found.text.end_item();
  (found.is_basic ? list_basic : list_detailed)(finder, found);
  found.text.end_item();
  auto const entry = std::make_shared<cached_journeys>(finder, std::move(found));
  auto response = entry->response(c.request);
  c.version.journeys.put(std::move(key), entry, entry->bytes());
  return response;
}

void find_journeys(public_context const& c, reply_to reply) {
  auto key = criteria_key(c.request);
  if (c.request.query_value("not_before") || c.request.query_value("depart_after") ||
      c.request.query_value("outward")) {
    auto const criteria = read_wish(c, c.time.now());
    if (!criteria) return reply->respond(search_error(c, criteria.error()).response());
    key += outward_key(c, *criteria) + earliest_times_key(c, *criteria);
  }
  key += http::accepts_gzip(c.request) ? "gzip " : "plain ";
  key += c.request.query_value("date").value_or("");
  if (auto cached = cached_search_response(c, key, kHttpThreadBudget))
    return reply->respond(*std::move(cached));
  auto search = [&c, name = std::move(key)]() -> result<http::response> {
    auto cached = cached_search_response(c, name, {});
    return cached ? *std::move(cached) : new_search_response(c, name);
  };
  if (!wishes_more(c.request)) return reply->respond(search().value());
  respond_when_done(c, c.run_on(pool_name::planners, std::move(search)), std::move(reply));
}

}  // namespace

void add_search_endpoints(endpoint_table& table) {
  table.add_callback<op::findJourneys>(find_journeys);
  add_lowest_fare_endpoints(table);
  add_metadata_endpoints(table);
  add_departure_endpoints(table);
  add_availability_endpoints(table);
  add_terms_endpoints(table);
  add_product_endpoints(table);
}

}  // namespace chepiao::api::v1
