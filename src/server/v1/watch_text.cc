#include "server/v1/watch_text.h"

#include <string_view>
#include <utility>
#include <vector>

#include "catalog/timetable/place_index.h"
#include "platform/text/json_text.h"
#include "sales/read_model/order_view.h"
#include "server/common/all_refusals.h"

namespace chepiao::api::v1 {
namespace {

std::string_view word_for(watch_state state) {
  switch (state) {
    case watch_state::watching:
      return "WATCHING";
    case watch_state::ordered:
      return "ORDERED";
    case watch_state::told:
      return "TOLD";
    case watch_state::stopped:
      return "STOPPED";
    case watch_state::over:
      return "OVER";
  }
  std::unreachable();
}

std::string_view word_for(watch_news::step what) {
  switch (what) {
    case watch_news::step::begun:
      return "begun";
    case watch_news::step::refused:
      return "refused";
    case watch_news::step::ordered:
      return "ordered";
    case watch_news::step::told:
      return "told";
    case watch_news::step::stopped:
      return "stopped";
    case watch_news::step::over:
      return "over";
    case watch_news::step::superseded:
      return "superseded";
    case watch_news::step::joined:
      return "joined";
    case watch_news::step::waited:
      return "waited";
    case watch_news::step::left_waiting:
      return "left_waiting";
    case watch_news::step::tried:
      return "tried";
  }
  std::unreachable();
}

void append_clock(std::string& out, std::int32_t minute) {
  out += '"';
  for (auto const part : {minute / 60, minute % 60}) {
    out += out.back() == '"' ? "" : ":";
    out += static_cast<char>('0' + part / 10);
    out += static_cast<char>('0' + part % 10);
  }
  out += '"';
}

void append_texts(std::string& out, std::vector<std::string> const& all) {
  out += '[';
  for (auto const& each : all) {
    out += out.back() == '[' ? "" : ",";
    append_quoted(out, each);
  }
  out += ']';
}

// `end` is "from" or "to". A place that the timetable no longer has keeps the text that was typed.
void append_place_names(std::string& out,
                        timetable const& schedule,
                        std::string const& end,
                        std::string const& typed) {
  auto const place = place_index_of(schedule).resolve(typed);
  out += ",\"" + end + "_name\":";
  append_quoted(out, place ? place->name : typed);
  out += ",\"" + end + "_name_en\":";
  append_quoted(out, place ? place->name_en : typed);
}

void append_order(std::string& out, std::optional<order_id> order) {
  out += order ? '"' + to_text(*order) + '"' : "null";
}

void append_order_status(std::string& out, std::string_view name, std::optional<order_status> is) {
  if (is) {
    out += ',';
    append_quoted(out, name);
    out += ':';
    append_quoted(out, status_name(*is));
  }
}

void append_way(std::string& out, timetable const& schedule, watched_way const& way) {
  out += "{\"from\":";
  append_quoted(out, way.from);
  out += ",\"to\":";
  append_quoted(out, way.to);
  append_place_names(out, schedule, "from", way.from);
  append_place_names(out, schedule, "to", way.to);
  out += '}';
}

// By the operator's clock; null: at once.
void append_begin(std::string& out, timetable const& schedule, instant begins) {
  if (begins == instant{}) {
    out += "null";
  } else {
    append_time(out, begins, schedule.utc_offset(station_id{}, begins));
  }
}

void append_wish(std::string& out, timetable const& schedule, watch_wish const& wish) {
  out += "{\"dates\":[";
  for (auto const day : wish.days) {
    out += out.back() == '[' ? "" : ",";
    append_quoted(out, to_text(day));
  }
  out += "],\"ways\":[";
  for (auto const& way : wish.ways) {
    out += out.back() == '[' ? "" : ",";
    append_way(out, schedule, way);
  }
  out += "],\"classes\":";
  append_texts(out, wish.classes);
  out += ",\"services\":";
  append_texts(out, wish.services);
  out += ",\"not_services\":";
  append_texts(out, wish.not_services);
  out += ",\"standing\":";
  out += json_bool(wish.standing);
  out += ",\"only_tell\":";
  out += json_bool(wish.only_tell);
  out += ",\"relay\":";
  out += json_bool(wish.relay);
  out += ",\"longer\":";
  out += json_bool(wish.longer);
  out += ",\"changes\":";
  out += json_bool(wish.changes);
  out += ",\"waitlist\":";
  out += json_bool(wish.waitlist);
  out += ",\"dry\":";
  out += json_bool(wish.dry);
  out += ",\"seats\":";
  append_quoted(out, wish.seats);
  out += ",\"group\":";
  append_quoted(out, wish.group);
  out += ",\"begins_at\":";
  append_begin(out, schedule, wish.begins);
  out += ",\"leaves_from\":";
  append_clock(out, wish.leaves_from_minute);
  out += ",\"leaves_until\":";
  append_clock(out, wish.leaves_until_minute);
  out += ",\"duration_max_minutes\":";
  append_number(out, wish.minutes_max);
  out += ",\"price_max\":";
  append_number(out, count(wish.price_max));
  out += ",\"passengers\":";
  append_number(out, wish.passengers.size());
  out += ",\"fewest\":";
  append_number(out, std::size_t{wish.fewest});
  out += '}';
}

// In the words of the table of refusals, as it is now; null for no refusal, or none of today's.
void append_refusal(std::string& out, std::string_view code) {
  for (auto const known : all_refusals()) {
    if (auto const& row = row_of(known); row.wire_code == code) {
      out += "{\"code\":";
      append_quoted(out, code);
      out += ",\"zh\":";
      append_quoted(out, row.text_zh);
      out += ",\"en\":";
      append_quoted(out, row.text_en);
      out += '}';
      return;
    }
  }
  out += "null";
}

// By the operator's clock.
void append_news(std::string& out, timetable const& schedule, watch_news const& each) {
  out += "{\"at\":";
  append_time(out, each.at, schedule.utc_offset(station_id{}, each.at));
  out += ",\"what\":\"";
  out += word_for(each.what);
  out += "\",\"why\":";
  append_refusal(out, each.why);
  auto const* const run = each.departure ? schedule.find(each.departure->service) : nullptr;
  out += ",\"service\":";
  append_quoted(out, run != nullptr ? run->numbers.front() : "");
  out += ",\"date\":";
  append_quoted(out, each.departure ? to_text(each.departure->day) : "");
  out += ",\"class\":";
  append_quoted(out, each.place_class);
  out += '}';
}

}  // namespace

void append_watch_job(std::string& out,
                      timetable const& schedule,
                      watch_job const& job,
                      watch_order_states states) {
  out += "{\"watch_id\":\"" + to_text(job.id) + "\",\"status\":\"";
  out += word_for(job.state);
  out += "\",\"created_at\":";
  append_time(out, job.created_at, schedule.utc_offset(station_id{}, job.created_at));
  out += ",\"order_id\":";
  append_order(out, job.order);
  out += ",\"waitlist_order_id\":";
  append_order(out, job.waits.order);
  append_order_status(out, "order_status", states.order);
  append_order_status(out, "waitlist_order_status", states.waitlist);
  out += ",\"unmatched_services\":";
  append_texts(out, job.wish.unmatched_services);
  out += ",\"wish\":";
  append_wish(out, schedule, job.wish);
  out += ",\"news\":[";
  for (auto const& each : job.news) {
    out += out.back() == '[' ? "" : ",";
    append_news(out, schedule, each);
  }
  out += "]}";
}

}  // namespace chepiao::api::v1
