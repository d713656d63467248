#include "server/console/reports/report_query.h"

#include <ranges>
#include <utility>

#include "back_office/reports/group_names.h"
#include "platform/text/ascii.h"
#include "platform/text/typed_text.h"
#include "platform/text/utf8.h"
#include "server/common/place_lookup.h"
#include "server/common/query.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kDefaultReportDays = 30;
constexpr auto kReportTrainBytesMax = std::size_t{64};

// An empty value counts as none, as a form sends it.
std::optional<std::string_view> given(http::request const& request, std::string_view name) {
  auto const value = request.query_value(name);
  return value && !value->empty() ? value : std::nullopt;
}

// Without dates, sales are those of the last days and load is that of the next.
result<reports::day_range> read_report_days(http::request const& request,
                                            reports::report_kind kind,
                                            service_day today) {
  auto const day = [&](std::string_view name, service_day otherwise) {
    return given(request, name) ? query_day(request, name) : result<service_day>{otherwise};
  };
  if (kind == reports::report_kind::segment_load) {
    auto const from = TRY(day("from", today));
    return reports::day_range{from, TRY(day("until", from + (kDefaultReportDays - 1)))};
  }
  auto const until = TRY(day("until", today));
  auto const from = TRY(day("from", std::max(until + (1 - kDefaultReportDays), service_day{})));
  return reports::day_range{from, until};
}

// "alipay,stripe".
template <typename Enum, typename Names>
result<std::vector<Enum>> read_name_list(http::request const& request,
                                         std::string_view name,
                                         Names const& names) {
  auto out = std::vector<Enum>{};
  for (auto const part : std::views::split(given(request, name).value_or(""), ',')) {
    auto const value = TRY(enum_named<Enum>(names, trim({part.begin(), part.end()}, " "), name,
                                            &reports::group_name::code));
    if (std::ranges::find(out, value) == out.end()) {
      out.push_back(value);
    }
  }
  return out;
}

result<void> read_report_filters(http::request const& request,
                                 timetable const& schedule,
                                 reports::report_request& out) {
  out.channels = TRY(read_name_list<sales_channel>(request, "channel", reports::kChannelNames));
  out.methods = TRY(read_name_list<payment_method>(request, "method", reports::kMethodNames));
  if (auto const code = given(request, "class")) {
    out.place_class = schedule.class_by_code(*code);
    if (!out.place_class) return refuse(refusal_code::invalid_field, "class");
  }
  if (auto const place = given(request, "origin")) {
    out.origins = TRY(stations_named(schedule, *place, "origin"));
  }
  if (auto const place = given(request, "destination")) {
    out.destinations = TRY(stations_named(schedule, *place, "destination"));
  }
  if (auto const train = given(request, "train")) {
    if (train->size() > kReportTrainBytesMax || !is_utf8(*train)) {
      return refuse(refusal_code::invalid_field, "train");
    }
    out.train = visible_text(*train);
  }
  if (auto const id = given(request, "departure")) {
    out.departure = parse_departure_id(*id);
    if (!out.departure) return refuse(refusal_code::invalid_field, "departure");
    out.days = {out.departure->day, out.departure->day};
  }
  if (auto const typed = given(request, "currency")) {
    auto const code = upper_case(*typed);
    auto& money = out.money.emplace();
    if (code.size() != money.code.size() || !std::ranges::all_of(code, is_upper)) {
      return refuse(refusal_code::invalid_field, "currency");
    }
    std::ranges::copy(code, money.code.begin());
  }
  return {};
}

}  // namespace

result<report_query> read_report_query(http::request const& request,
                                       reports::report_kind kind,
                                       timetable const& schedule,
                                       service_day today) {
  auto out = report_query{};
  auto& report = out.request;
  report.kind = kind;
  report.days = TRY(read_report_days(request, kind, today));
  report.period = TRY(enum_named<reports::period_length>(
      kReportPeriods, given(request, "period").value_or("day"), "period"));
  report.by = reports::definition_of(kind).groupings.front();
  if (auto const by = given(request, "by")) {
    report.by = TRY(enum_named<reports::grouping>(kReportGroupings, *by, "by"));
  }
  report.sort = given(request, "sort").value_or("");
  TRY(read_report_filters(request, schedule, report));

  out.language = TRY(enum_named<sheets::language>(kReportLanguages,
                                                  given(request, "lang").value_or("zh"), "lang"));
  if (auto const format = given(request, "format"); format && *format != "json") {
    out.format = sheets::format_named(*format);
    if (!out.format) return refuse(refusal_code::invalid_field, "format");
    return out;  // a file is not paged
  }
  report.offset = TRY(query_number(
      request, "cursor", {.least = 0, .most = reports::kReportRowsMax - 1, .otherwise = 0}));
  auto const limit =
      TRY(query_number(request, "limit", {.least = 1, .most = 1000, .otherwise = 50}));
  report.limit = std::min(limit, reports::kReportRowsMax - report.offset);
  return out;
}

}  // namespace chepiao::api::admin
