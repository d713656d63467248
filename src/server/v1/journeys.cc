#include <string>
#include <utility>

#include "catalog/timetable/search.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/journeys_text.h"
#include "server/v1/journey_wish.h"
#include "server/v1/search_routes.h"

namespace chepiao::api::v1 {
namespace {

// The same text is the same question: places are not looked up for what was answered before. A date
// has one spelling.
std::string question_of(http::request const& request) {
  auto const from = request.query_value("from").value_or("");
  auto out = std::string{request.query_value("date").value_or("")};
  out += ' ';
  append_number(out, from.size());
  out += ' ';
  out += from;
  out += request.query_value("to").value_or("");
  return out;
}

}  // namespace

outcome find_journeys::operator()(http::request const& request) const {
  auto const now = time.now();
  auto question = question_of(request);
  if (auto const known = answers.find(question, now, sales.seats())) {
    return tagged_answer(request, known->tag, known->body);
  }
  auto const places = TRY(read_places(schedule, limits, request, now));
  auto const text = journeys_text{schedule, prices, limits, names, sales.seats(), quotas};
  auto const made = answers.keep(
      std::move(question),
      text(direct_journeys(schedule, places.from, places.to, places.day), places.day, now));
  return tagged_answer(request, made->tag, made->body);
}

}  // namespace chepiao::api::v1
