#include "retail/order_notices/watch_letter.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "catalog/timetable/place_index.h"
#include "retail/order_notices/order_words.h"

namespace chepiao {

outbound::letter letter_about(timetable const& schedule,
                              watch_find const& found,
                              recipient const& to) {
  auto const& way = found.way;
  auto journey = journey_of(schedule, way.departure, way.from, way.to, to.speaks);
  if (found.then) {
    journey += "; " + journey_of(schedule, found.then->departure, found.then->from, found.then->to,
                                 to.speaks);
  }
  return {.to = to.address,
          .in = to.speaks,
          .kind = outbound::letter_kind::seats_seen,
          .facts = {{"journey", std::move(journey)}}};
}

outbound::letter letter_about(timetable const& schedule,
                              watch_failure const& failure,
                              recipient const& to) {
  auto const is_chinese = to.speaks == outbound::language::zh;
  auto const name = [&](std::string const& typed) {
    auto const place = place_index_of(schedule).resolve(typed);
    return !place ? typed : is_chinese ? place->name : place->name_en;
  };
  auto const& route = failure.wish.ways.front();
  auto const& why = row_of(failure.why);
  return {.to = to.address,
          .in = to.speaks,
          .kind = outbound::letter_kind::watch_stopped,
          .facts = {{"journey", fmt::format("{} – {}, {}", name(route.from), name(route.to),
                                            to_text(std::ranges::min(failure.wish.days)))},
                    {"why", std::string{is_chinese ? why.text_zh : why.text_en}}}};
}

}  // namespace chepiao
