#include "server/common/place_lookup.h"

#include <utility>

#include "catalog/timetable/search.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/refusals.h"

namespace chepiao::api {

result<std::vector<station_id>> stations_named(timetable const& schedule,
                                               std::string_view text,
                                               std::string field) {
  auto found = resolve_place(schedule, text);
  if (!found.empty()) {
    return found;
  }
  auto const is_unknown = place_index_of(schedule).named(text).empty();
  return refuse(is_unknown ? refusal_code::unknown_station : refusal_code::ambiguous_station,
                std::move(field));
}

http::response refused_with_suggestions(timetable const& schedule,
                                        refusal const& why,
                                        std::string_view text) {
  auto out = refused(why);
  if (why.code == refusal_code::unknown_station || why.code == refusal_code::ambiguous_station) {
    out.body.pop_back();  // reopens the object
    out.body += ",\"suggestions\":";
    append_suggestions(out.body, schedule, text);
    out.body += '}';
  }
  return out;
}

void append_place(std::string& out, place_match const& place) {
  out += "{\"code\":";
  append_quoted(out, place.code);
  out += ",\"name\":";
  append_quoted(out, place.name);
  out += ",\"name_en\":";
  append_quoted(out, place.name_en);
  out += place.is_city ? R"(,"kind":"city"})" : R"(,"kind":"station"})";
}

void append_suggestions(std::string& out, timetable const& schedule, std::string_view text) {
  out += '[';
  for (auto const& place : place_index_of(schedule).suggest(text)) {
    out += out.back() == '[' ? "" : ",";
    append_place(out, place);
  }
  out += ']';
}

}  // namespace chepiao::api
