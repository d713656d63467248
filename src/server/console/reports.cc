#include <algorithm>
#include <array>
#include <optional>
#include <ranges>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "back_office/reports/group_names.h"
#include "back_office/reports/refusals.h"
#include "back_office/reports/report_file.h"
#include "back_office/reports/report_service.h"
#include "contract/reports.h"
#include "contract/schemas/ReportLabel.h"
#include "platform/base/enum_table.h"
#include "platform/text/ascii.h"
#include "platform/text/typed_text.h"
#include "platform/text/utf8.h"
#include "server/common/place_lookup.h"
#include "server/console/endpoints.h"
#include "server/contract/money.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

constexpr auto kDefaultReportDays = 30;

// In the order of their enums.
constexpr auto kReportPeriods = std::to_array<std::string_view>({"day", "week", "month"});
constexpr auto kReportGroupings = std::to_array<std::string_view>(
    {"period", "channel", "method", "class", "cause", "train", "pair", "departure", "product",
     "passenger_type", "tender", "employee", "line", "carrier"});

// Without dates, sales are those of the last days and load is that of the next.
reports::day_range report_days(contract::ReportQuery const& query,
                               reports::report_kind kind,
                               service_day today) {
  if (kind == reports::report_kind::segment_load) {
    auto const from = query.from.value_or(today);
    return {from, query.until.value_or(from + (kDefaultReportDays - 1))};
  }
  auto const until = query.until.value_or(today);
  return {query.from.value_or(std::max(until + (1 - kDefaultReportDays), service_day{})), until};
}

// "alipay,stripe".
template <typename Enum>
result<std::vector<Enum>> report_groups(auto const& names,
                                        std::string_view list,
                                        char const* field) {
  auto const parse = enum_parser<Enum>(names, &reports::group_name::code);
  auto out = std::vector<Enum>{};
  for (auto const part : std::views::split(list, ',')) {
    auto const value = TRY(parsed(trim({part.begin(), part.end()}, " "), parse, field));
    if (std::ranges::find(out, value) == out.end()) out.push_back(value);
  }
  return out;
}

std::optional<currency> report_currency(std::string_view typed) {
  auto const code = upper_case(typed);
  auto out = currency{};
  if (code.size() != out.code.size() || !std::ranges::all_of(code, is_upper)) return std::nullopt;
  std::ranges::copy(code, out.code.begin());
  return out;
}

result<reports::report_request> report_request_of(request_context const& c,
                                                  contract::ReportQuery const& query) {
  auto const definitions = reports::report_definitions();
  auto const& definition =
      *std::ranges::find(definitions, c.operation.id, &reports::report_definition::permission);
  auto out = reports::report_request{};
  out.kind = definition.kind;
  out.days = report_days(query, out.kind, c.schedule.today(c.time.now()));
  out.period =
      TRY(parsed(query.period, enum_parser<reports::period_length>(kReportPeriods), "period"));
  out.by = TRY(parsed_if(query.by, enum_parser<reports::grouping>(kReportGroupings), "by"))
               .value_or(definition.groupings.front());
  out.sort = query.sort.value_or("");
  out.channels = TRY(
      report_groups<sales_channel>(reports::kChannelNames, query.channel.value_or(""), "channel"));
  out.methods = TRY(
      report_groups<payment_method>(reports::kMethodNames, query.method.value_or(""), "method"));
  auto const class_of = [&](std::string_view code) { return c.schedule.class_by_code(code); };
  out.place_class = TRY(parsed_if(query.class_, class_of, "class"));
  if (query.origin) out.origins = TRY(stations_named(c.schedule, *query.origin, "origin"));
  if (query.destination) {
    out.destinations = TRY(stations_named(c.schedule, *query.destination, "destination"));
  }
  if (!is_utf8(query.train.value_or(""))) return refuse(refusal_code::invalid_field, "train");
  out.train = visible_text(query.train.value_or(""));
  out.departure = TRY(parsed_if(query.departure, parse_departure_id, "departure"));
  if (out.departure) out.days = {out.departure->day, out.departure->day};
  out.money = TRY(parsed_if(query.currency, report_currency, "currency"));
  if (query.format != "json") return out;  // a file is not paged

  auto const offset = TRY(number_parameter(query.cursor, "cursor", 0, reports::kReportRowsMax - 1));
  auto const limit = TRY(number_parameter(query.limit, "limit", 1, 1000)).value_or(50);
  out.offset = static_cast<std::size_t>(offset.value_or(0));
  out.limit = std::min(static_cast<std::size_t>(limit), reports::kReportRowsMax - out.offset);
  return out;
}

using report_figure = std::optional<
    std::variant<contract::integer, contract::text, contract::Money, contract::ReportLabel>>;

report_figure report_cell_json(reports::report_cell const& cell,
                               reports::field_type type,
                               currency money) {
  if (auto const* const number = std::get_if<std::int64_t>(&cell)) {
    if (type == reports::field_type::money) return contract::money(minor_units{*number}, money);
    return contract::integer{*number};
  }
  if (auto const* const text = std::get_if<std::string>(&cell)) return contract::text{*text};
  if (auto const* const label = std::get_if<reports::report_label>(&cell)) {
    return contract::ReportLabel{label->code, label->name_zh, label->name_en};
  }
  return std::nullopt;
}

auto report_rows_json(reports::report_table const& table, currency money) {
  return contract::list_of(table.rows, [&](reports::report_row const& row) {
    auto out = contract::dictionary<report_figure>{};
    out.reserve(row.size());
    for (auto i = std::size_t{0}; i < row.size(); ++i) {
      out.emplace_back(table.fields[i].name, report_cell_json(row[i], table.fields[i].type, money));
    }
    return contract::rendered_json{contract::to_json(out)};
  });
}

result<http::response> get_report(request_context const& c, contract::ReportQuery const& query) {
  auto const request = TRY(report_request_of(c, query));
  auto const format = sheets::format_named(query.format);
  auto const up_to_date = c.reports.builder.catch_up(request.kind);
  // A file cannot say that it is incomplete.
  if (format && !up_to_date) return refuse(refusal_code::report_not_ready);
  auto const report = TRY(c.reports.builder.build(request, c.catalog));
  if (format) {
    auto const language = language_from_code<sheets::language>(query.lang);
    auto const offset = c.schedule.operator_offset(c.time.now());
    auto file = TRY(reports::render_report(
        request, report,
        {*format, language, offset, c.reports.scratch, query.headings != "display"}));
    return file_response(std::move(file.bytes), sheets::content_type_of(*format), file.name);
  }
  auto const next = request.offset + request.limit;
  return json_response(contract::Report{
      .report = reports::definition_of(request.kind).name,
      .from = request.days.from,
      .until = request.days.until,
      .period = query.period,
      .by = enum_entry(kReportGroupings, request.by),
      .up_to_date = up_to_date,
      .currency = report.money.text(),
      .currencies = contract::list_of(report.currencies, &currency::text),
      .subject = contract::unless_empty(report.subject),
      .totals = report_rows_json(report.totals, report.money).at(0),
      .series = report_rows_json(report.series, report.money),
      .columns = contract::list_of(report.page.fields, &reports::report_field::name),
      .rows = report_rows_json(report.page, report.money),
      .next_cursor = contract::only_if(report.has_more && next < reports::kReportRowsMax,
                                       std::to_string(next))});
}

// What was read or exported, for the audit log: an export's file name, or a report's range.
std::string report_audit_summary(http::response const& response) {
  for (auto const& [name, value] : response.headers) {
    if (name == "Content-Disposition") {
      return value;
    }
  }
  auto const body = boost::json::parse(response.content());
  auto range = boost::json::object{};
  for (auto const* const name : {"report", "from", "until", "period", "by"}) {
    range[name] = body.at(name);
  }
  return boost::json::serialize(range);
}

}  // namespace

void add_report_endpoints(endpoint_table& table) {
  auto const audit = audit_hooks{.summary = report_audit_summary};
  table.add<op::getSalesReport>(get_report, audit);
  table.add<op::getRevenueReport>(get_report, audit);
  table.add<op::getRefundsReport>(get_report, audit);
  table.add<op::getSegmentLoadReport>(get_report, audit);
  table.add<op::getOriginDestinationReport>(get_report, audit);
  table.add<op::getChannelsReport>(get_report, audit);
  table.add<op::getUnmetDemandReport>(get_report, audit);
  table.add<op::getTaxReport>(get_report, audit);
  table.add<op::getProductsReport>(get_report, audit);
  table.add<op::getVouchersReport>(get_report, audit);
  table.add<op::getTendersReport>(get_report, audit);
  table.add<op::getStaffReport>(get_report, audit);
}

}  // namespace chepiao::api::console
