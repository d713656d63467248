#include "server/common/wire_names.h"

#include <algorithm>
#include <utility>

#include "catalog/timetable/english_name.h"
#include "catalog/timetable/service_mode.h"
#include "platform/text/json_text.h"
#include "server/common/service_labels.h"

namespace chepiao::api {
namespace {

constexpr auto kNowhere = std::string_view{R"({"code":"","name":"","name_en":""})"};

std::string joined(std::vector<std::string> const& numbers) {
  auto text = std::string{};
  for (auto const& number : numbers) {
    text += text.empty() ? "" : "/";
    text += number;
  }
  return text;
}

std::string in_quotes(std::string_view text) {
  auto out = std::string{};
  append_quoted(out, text);
  return out;
}

std::string service_piece(service const& s, std::string_view title) {
  auto out = std::string{"\"service\":"};
  out += title;
  out += ",\"numbers\":[";
  for (auto const& number : s.numbers) {
    out += &number == s.numbers.data() ? "" : ",";
    append_quoted(out, number);
  }
  out += "],\"kind\":";
  append_quoted(out, s.kind);
  return out;
}

std::string optional_member(std::string const& name, std::string_view text) {
  return text.empty() ? std::string{} : ",\"" + name + "\":" + in_quotes(text);
}

std::string line_piece(timetable const& schedule, service const& s) {
  auto const labels = service_labels_of(schedule, s.id);
  auto out = optional_member("title", labels.title.value_or(""));
  if (labels.line) out += ",\"line\":" + contract::to_json(*labels.line);
  if (labels.carrier) out += ",\"carrier\":" + contract::to_json(*labels.carrier);
  return out;
}

std::string_view at(std::vector<std::string> const& pieces,
                    std::size_t index,
                    std::string_view missing) {
  return index < pieces.size() ? std::string_view{pieces[index]} : missing;
}

}  // namespace

wire_names::wire_names(timetable const& schedule) {
  stations_.reserve(schedule.stations.size());
  for (auto const& s : schedule.stations) {
    station_details_.push_back(optional_member("address", s.address) +
                               optional_member("directions", s.directions));
    stations_.push_back("{\"code\":" + in_quotes(s.code) + ",\"name\":" + in_quotes(s.name) +
                        ",\"name_en\":" + in_quotes(english_name(s)) + station_details_.back() +
                        "}");
  }
  for (auto const& c : schedule.place_classes) {
    classes_.push_back("\"class\":" + in_quotes(c.code) + ",\"name\":" + in_quotes(c.name_zh) +
                       ",\"name_en\":" + in_quotes(c.name_en));
  }
  services_.reserve(schedule.services.size());
  titles_.reserve(schedule.services.size());
  for (auto const& s : schedule.services) {
    titles_.push_back(in_quotes(s.numbers.empty() ? s.key : joined(s.numbers)));
    services_.push_back(service_piece(s, titles_.back()));
    modes_.push_back(mode_of(schedule, s));
    lines_.push_back(line_piece(schedule, s));
    append_mode_and_line(services_.back(), s.id);
  }
  modes_.push_back(mode_of(schedule, static_cast<service_id>(schedule.services.size())));
}

std::string_view wire_names::station(station_id id) const {
  return at(stations_, std::to_underlying(id), kNowhere);
}

std::string_view wire_names::place_class(place_class_id id) const {
  return at(classes_, std::to_underlying(id), R"("class":"","name":"","name_en":"")");
}

std::string_view wire_names::service(service_id id) const {
  return at(services_, std::to_underlying(id), R"("service":"","numbers":[],"kind":"")");
}

std::string_view wire_names::service_title(service_id id) const {
  return at(titles_, std::to_underlying(id), R"("")");
}

std::string_view wire_names::station_details(station_id id) const {
  return at(station_details_, std::to_underlying(id), "");
}

void wire_names::append_mode_and_line(std::string& out, service_id id) const {
  out += R"(,"mode":")";
  out += name_of(modes_[std::min<std::size_t>(std::to_underlying(id), modes_.size() - 1)]);
  out += '"';
  out += at(lines_, std::to_underlying(id), "");
}

}  // namespace chepiao::api
