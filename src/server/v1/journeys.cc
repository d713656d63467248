#include <algorithm>
#include <limits>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "catalog/timetable/search.h"
#include "contract/search.h"
#include "platform/http_server/gzip.h"
#include "platform/text/json_text.h"
#include "server/common/journey_offers.h"
#include "server/common/journeys_text.h"
#include "server/common/planned_text.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/endpoints.h"
#include "server/v1/journey_finder.h"
#include "server/v1/journey_wish.h"

namespace chepiao::api::v1 {
namespace {

constexpr std::size_t kShownMax = 50;

// The same text is the same question: places are not looked up for what was answered before. A date
// has one spelling.
std::string question_of(http::request const& request, bool accepts_gzip) {
  auto const from = request.query_value("from").value_or("");
  auto out = std::string{accepts_gzip ? "gzip " : "plain "};
  out += request.query_value("date").value_or("");
  out += ' ';
  append_number(out, from.size());
  out += ' ';
  out += from;
  out += request.query_value("to").value_or("");
  return out;
}

// Only the compressed body is kept, so the cache holds many times more answers.
search_answer with_compressed_body(search_answer answer) {
  constexpr auto kCompressedSizeMin = std::size_t{1024};  // less fits in one packet
  if (answer.body->size() >= kCompressedSizeMin) {
    answer.plain_size = answer.body->size();
    answer.body = std::make_shared<std::string const>(http::gzip(*answer.body));
  }
  return answer;
}

search_answer with_current_counts(journeys_text const& text,
                                  search_answer const& old,
                                  instant now) {
  if (!old.plain_size) {
    return text.patched(old, now);
  }
  auto const plain = std::make_shared<std::string const>(http::gunzip(*old.body, *old.plain_size));
  auto answer = old;
  answer.body = plain;
  answer.plain_size.reset();
  answer = text.patched(std::move(answer), now);
  if (answer.body != plain) {
    return with_compressed_body(std::move(answer));
  }
  answer.body = old.body;
  answer.plain_size = old.plain_size;
  return answer;
}

result<http::response> direct_search_response(public_context const& c) {
  auto& answers = c.version.searches;
  auto const now = c.time.now();
  auto const accepts_gzip = http::accepts_gzip(c.request);
  auto question = question_of(c.request, accepts_gzip);
  auto const text = journeys_text{c.catalog, c.version.names, c.inventory.seats()};
  auto found = answers.find_unchecked(question, now);
  if (!found || !found->has_current_delays(c.inventory.seats())) {
    auto const places = TRY(read_journey_places(c, now));
    auto made = text(journeys_to_catch(c.schedule, places.from, places.to, places.day, now),
                     places.day, now);
    found = answers.keep(std::move(question),
                         accepts_gzip ? with_compressed_body(std::move(made)) : std::move(made));
  } else if (!found->has_current_counts(c.inventory.seats())) {
    found = answers.keep(std::move(question), with_current_counts(text, *found, now));
  }
  auto response = tagged_answer(c.request, found->tag, found->body);
  response.headers.emplace_back("Vary", "Accept-Encoding");
  if (found->plain_size && response.shared_body) {
    response.headers.emplace_back("Content-Encoding", "gzip");
  }
  return response;
}

void sort_offers(std::vector<journey_offer>& all, journey_order order) {
  auto const rank = [order](journey_offer const& j) -> std::int64_t {
    auto const departs = j.way.departs() + j.legs.front().status.leg.departure_delay;
    auto const arrives = j.way.arrives() + j.legs.back().status.leg.arrival_delay;
    switch (order) {
      case journey_order::departure:
        return j.way.departs().time_since_epoch().count();
      case journey_order::arrival:
        return arrives.time_since_epoch().count();
      case journey_order::duration:
        return (arrives - departs).count();
      case journey_order::price:
        return j.price ? count(*j.price) : std::numeric_limits<std::int64_t>::max();
      case journey_order::changes:
        return static_cast<std::int64_t>(j.way.changes());
    }
    return 0;
  };
  std::ranges::stable_sort(all, {}, rank);
}

// Of too many journeys, somebody who must arrive by a time wants the last ones.
std::span<journey_offer const> shown_part(std::span<journey_offer const> all,
                                          journey_wish const& wish) {
  auto const most = wish.changes_max == 0 ? kDirectJourneysShownMax : kShownMax;
  if (all.size() <= most) {
    return all;
  }
  auto const is_by_time =
      wish.order == journey_order::departure || wish.order == journey_order::arrival;
  return wish.arrive_by && is_by_time ? all.last(most) : all.first(most);
}

// Never cached: what is left out because it is sold out may be free again with the next order.
result<http::response> planned_search_response(public_context const& c, journey_wish const& wish) {
  auto finder = journey_finder{c, wish, c.time.now()};
  auto const day = wish.places.day;
  auto offers = finder.offers(wish.changes_max == 0 ? finder.direct(day) : finder.best(day));
  sort_offers(offers, wish.order);
  auto const shown = shown_part(offers, wish);
  auto const more = shown.size() < offers.size();
  auto const text = planned_text{.schedule = c.schedule,
                                 .names = c.version.names,
                                 .start = finder.start(),
                                 .fares_assumed = c.catalog.prices().assumed,
                                 .has_fare_choice = finder.fares().has_choice()};
  return private_json(200, text(shown, day, more));
}

void find_journeys(public_context const& c, reply_to reply) {
  if (!wishes_more(c.request)) {
    auto found = direct_search_response(c);
    return reply->respond(found ? *std::move(found) : search_error(c, found.error()).response());
  }
  auto criteria = read_wish(c, c.time.now());
  if (!criteria) return reply->respond(search_error(c, criteria.error()).response());
  auto search = [&c, wanted = *std::move(criteria)] { return planned_search_response(c, wanted); };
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
