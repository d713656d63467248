#include <memory>
#include <string>
#include <utility>

#include "catalog/timetable/search.h"
#include "platform/http_server/gzip.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/journeys_text.h"
#include "server/v1/journey_wish.h"
#include "server/v1/search_routes.h"

namespace chepiao::api::v1 {
namespace {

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

}  // namespace

outcome find_journeys::operator()(http::request const& request) const {
  auto const now = time.now();
  auto const accepts_gzip = http::accepts_gzip(request);
  auto question = question_of(request, accepts_gzip);
  auto const text = journeys_text{schedule, prices, limits, names, sales.seats(), quotas};
  auto found = answers.find_unchecked(question, now);
  if (!found || !found->has_current_delays(sales.seats())) {
    auto const places = TRY(read_places(schedule, limits, request, now));
    auto made =
        text(journeys_to_catch(schedule, places.from, places.to, places.day, now), places.day, now);
    found = answers.keep(std::move(question),
                         accepts_gzip ? with_compressed_body(std::move(made)) : std::move(made));
  } else if (!found->has_current_counts(sales.seats())) {
    found = answers.keep(std::move(question), with_current_counts(text, *found, now));
  }
  auto response = tagged_answer(request, found->tag, found->body);
  response.headers.emplace_back("Vary", "Accept-Encoding");
  if (found->plain_size && response.shared_body) {
    response.headers.emplace_back("Content-Encoding", "gzip");
  }
  return response;
}

}  // namespace chepiao::api::v1
