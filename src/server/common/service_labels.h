#pragma once

#include <optional>
#include <string>

#include "catalog/timetable/lines.h"
#include "contract/schemas/Carrier.h"
#include "contract/schemas/Line.h"

namespace chepiao::api {

// The fields `title`, `line` and `carrier` of a leg or departure.
struct service_labels {
  std::optional<std::string> title{};
  std::optional<contract::Line> line{};
  std::optional<contract::Carrier> carrier{};
};

inline service_labels service_labels_of(timetable const& schedule, service_id id) {
  auto out = service_labels{};
  if (auto const* const line = line_of(schedule, id)) {
    out.line = {.id = line->line, .name = *line_name_of(schedule, id)};
    if (auto title = passenger_title(schedule, id, std::string{}); !title.empty()) {
      out.title = std::move(title);
    }
  }
  if (auto const* const carrier = carrier_of(schedule, id)) {
    out.carrier = {.id = schedule.services[std::to_underlying(id)].carrier, .name = carrier->name};
    if (is_web_address(carrier->url)) out.carrier->url = carrier->url;
  }
  return out;
}

}  // namespace chepiao::api
