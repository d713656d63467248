#include "server/console/reports/report_text.h"

#include <utility>

#include "platform/text/json_text.h"
#include "server/console/reports/report_query.h"

namespace chepiao::api::admin {
namespace {

void append_report_cell(std::string& out,
                        reports::report_cell const& cell,
                        reports::field_type type,
                        currency money) {
  if (auto const* const number = std::get_if<std::int64_t>(&cell)) {
    type == reports::field_type::money ? append_money(out, minor_units{*number}, money)
                                       : append_number(out, *number);
  } else if (auto const* const text = std::get_if<std::string>(&cell)) {
    append_quoted(out, *text);
  } else if (auto const* const label = std::get_if<reports::report_label>(&cell)) {
    out += "{\"code\":";
    append_quoted(out, label->code);
    out += ",\"name\":";
    append_quoted(out, label->name_zh);
    out += ",\"name_en\":";
    append_quoted(out, label->name_en);
    out += '}';
  } else {
    out += "null";
  }
}

// The rows as objects, with commas between them.
void append_report_rows(std::string& out, reports::report_table const& table, currency money) {
  for (auto const& row : table.rows) {
    out += &row == table.rows.data() ? "{" : ",{";
    for (auto i = std::size_t{0}; i < row.size(); ++i) {
      out += i == 0 ? "" : ",";
      append_quoted(out, table.fields[i].name);
      out += ':';
      append_report_cell(out, row[i], table.fields[i].type, money);
    }
    out += '}';
  }
}

}  // namespace

std::string report_json(reports::report_request const& request,
                        reports::report const& report,
                        bool up_to_date) {
  auto out = fmt::format(
      R"({{"report":"{}","from":"{}","until":"{}","period":"{}","by":"{}","up_to_date":{},)"
      R"("currency":"{}","currencies":[)",
      reports::definition_of(request.kind).name, to_text(request.days.from),
      to_text(request.days.until), kReportPeriods.at(std::to_underlying(request.period)),
      kReportGroupings.at(std::to_underlying(request.by)), json_bool(up_to_date),
      report.money.text());
  for (auto const& money : report.currencies) {
    out += out.back() == '[' ? "" : ",";
    append_quoted(out, money.text());
  }
  out += ']';
  if (!report.subject.empty()) {
    out += ",\"subject\":";
    append_quoted(out, report.subject);
  }
  out += ",\"totals\":";
  append_report_rows(out, report.totals, report.money);
  out += ",\"series\":[";
  append_report_rows(out, report.series, report.money);
  out += "],\"columns\":[";
  for (auto const& field : report.page.fields) {
    out += out.back() == '[' ? "" : ",";
    append_quoted(out, field.name);
  }
  out += "],\"rows\":[";
  append_report_rows(out, report.page, report.money);
  auto const next = request.offset + request.limit;
  out += "],\"next_cursor\":";
  out += report.has_more && next < reports::kReportRowsMax ? fmt::format("\"{}\"", next) : "null";
  return out + '}';
}

}  // namespace chepiao::api::admin
