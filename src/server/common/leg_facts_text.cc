#include "server/common/leg_facts_text.h"

#include "platform/text/json_text.h"

namespace chepiao::api {

void append_station(std::string& out, wire_names const& names, station_facts const& station) {
  out += "{\"code\":";
  append_quoted(out, station.code);
  out += ",\"name\":";
  append_quoted(out, station.name);
  out += ",\"name_en\":";
  append_quoted(out, station.name_en);
  out += names.station_details(station.id);
  out += '}';
}

void append_leg_facts(std::string& out, wire_names const& names, leg_facts const& leg) {
  out += ",\"service\":";
  if (leg.numbers.size() == 1) {
    append_quoted(out, leg.numbers.front());
  } else {
    append_quoted(out, train_title(leg.numbers));
  }
  names.append_mode_and_line(out, leg.departure.service);
  out += ",\"from\":";
  append_station(out, names, leg.from.station);
  out += ",\"to\":";
  append_station(out, names, leg.to.station);
  out += ",\"departs_at\":";
  append_time(out, leg.from.at, leg.from.utc_offset);
  out += ",\"arrives_at\":";
  append_time(out, leg.to.at, leg.to.utc_offset);
}

void append_scheduled_leg(std::string& out, wire_names const& names, leg_facts const& leg) {
  out += "{\"departure_id\":\"";
  append_text(out, leg.departure);
  out += '"';
  append_leg_facts(out, names, leg);
  out += '}';
}

}  // namespace chepiao::api
