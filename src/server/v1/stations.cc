#include "catalog/timetable/english_name.h"
#include "catalog/timetable/place_index.h"
#include "catalog/timetable/search.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/place_lookup.h"
#include "server/common/query.h"
#include "server/v1/metadata_routes.h"

namespace chepiao::api::v1 {
namespace {

void append_station(std::string& out, timetable const& schedule, station_id id) {
  auto const& s = *schedule.find(id);
  out += "{\"code\":";
  append_quoted(out, s.code);
  out += ",\"name\":";
  append_quoted(out, s.name);
  out += ",\"name_en\":";
  append_quoted(out, english_name(s));
  out += ",\"pinyin\":";
  append_quoted(out, s.pinyin);
  out += ",\"initials\":";
  append_quoted(out, s.initials);
  out += ",\"city\":";
  append_quoted(out, s.city);
  out += ",\"city_en\":";
  append_quoted(out, place_index_of(schedule).city_en(id));
  out += ",\"code_assumed\":";
  out += json_bool(s.code_assumed);
  out += '}';
}

// What the text would mean as the `from` or `to` of a search.
void append_meaning(std::string& out,
                    timetable const& schedule,
                    std::string_view text,
                    bool has_stations) {
  auto const named = place_index_of(schedule).named(text);
  auto const is_ambiguous = named.size() > 1;
  out += ",\"match\":";
  if (named.size() == 1) {
    append_place(out, named.front());
  } else {
    out += "null";
  }
  out += ",\"ambiguous\":";
  out += json_bool(is_ambiguous);
  out += ",\"suggestions\":";
  if (is_ambiguous || (named.empty() && !has_stations)) {
    append_suggestions(out, schedule, text);
  } else {
    out += "[]";
  }
}

}  // namespace

outcome find_stations_endpoint::operator()(http::request const& request) const {
  auto const text = request.query_value("q").value_or("");
  if (text.size() > place_index::kTextBytesMax) {
    return refuse(refusal_code::invalid_field, "q");
  }
  auto const limit = TRY(query_number(request, "limit", {.least = 1, .most = 50, .otherwise = 20}));
  auto out = std::string{"{\"stations\":["};
  auto found = text.empty() ? busiest_stations(schedule, limit + 1)
                            : find_stations(schedule, text, limit + 1);
  auto const more = found.size() > limit;
  if (more) {
    found.pop_back();
  }
  for (auto const id : found) {
    out += out.back() == '[' ? "" : ",";
    append_station(out, schedule, id);
  }
  out += "],\"more\":";
  out += json_bool(more);
  append_meaning(out, schedule, text, !found.empty());
  out += '}';
  return shared_answer(request, "application/json", std::move(out));
}

}  // namespace chepiao::api::v1
