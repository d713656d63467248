#pragma once

#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <string_view>

#include "back_office/reports/report.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "platform/render/write_table.h"

namespace chepiao::api::admin {

// The names of enum values in requests and responses, each in the order of its enum.
inline constexpr auto kReportPeriods = std::to_array<std::string_view>({"day", "week", "month"});
inline constexpr auto kReportLanguages = std::to_array<std::string_view>({"zh", "en"});
inline constexpr auto kReportGroupings = std::to_array<std::string_view>(
    {"period", "channel", "method", "class", "cause", "train", "pair", "departure"});

// Refusal: invalid_field.
template <typename Enum, typename Names, typename Projection = std::identity>
result<Enum> enum_named(Names const& names,
                        std::string_view text,
                        std::string_view field,
                        Projection name_of = {}) {
  auto const found = std::ranges::find(names, text, name_of);
  if (found == names.end()) return refuse(refusal_code::invalid_field, std::string{field});
  return static_cast<Enum>(found - names.begin());
}

struct report_query {
  reports::report_request request;
  std::optional<sheets::format> format;  // none: JSON
  sheets::language language{};
};

// Reads a report's query string. Refusals, naming the parameter: invalid_field, unknown_station,
// ambiguous_station.
result<report_query> read_report_query(http::request const&,
                                       reports::report_kind,
                                       timetable const&,
                                       service_day today);

}  // namespace chepiao::api::admin
