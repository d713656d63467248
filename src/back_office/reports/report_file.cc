#include "back_office/reports/report_file.h"

#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "back_office/reports/group_names.h"
#include "back_office/reports/report_fields.h"
#include "platform/base/currency_digits.h"
#include "platform/base/enum_table.h"
#include "platform/render/column_width.h"
#include "platform/text/typed_text.h"

namespace chepiao::reports {
namespace {

constexpr auto kLabelWidth = std::uint8_t{28};  // in digits

// Amounts name their currency in the heading, because a CSV file has no title.
sheets::column sheet_column(report_field const& field, currency money, bool is_chinese) {
  auto out = sheets::column{.name = std::string{is_chinese ? field.title_zh : field.title_en},
                            .is_summed = field.is_summed};
  switch (field.type) {
    case field_type::text:
      break;
    case field_type::label:
      out.width = kLabelWidth;
      break;
    case field_type::count:
      out.is = sheets::kind::count;
      break;
    case field_type::money:
      out.name += fmt::format(" ({})", money.text());
      out.is = sheets::kind::money;
      out.decimals = static_cast<std::uint8_t>(minor_digits(money));
      break;
    case field_type::permille:
      out.is = sheets::kind::percent;
      out.decimals = 1;
      break;
  }
  // Room for the heading: a Chinese character has three bytes, and is as wide as two digits.
  auto const heading = static_cast<int>((out.name.size() + character_count(out.name)) / 2);
  out.width = static_cast<std::uint8_t>(std::max(width_of(out), heading + 1));
  return out;
}

sheets::cell sheet_cell(report_cell const& cell, bool is_chinese) {
  if (auto const* const number = std::get_if<std::int64_t>(&cell)) {
    return *number;
  }
  if (auto const* const label = std::get_if<report_label>(&cell)) {
    return is_chinese ? label->name_zh : label->name_en;
  }
  auto const* const text = std::get_if<std::string>(&cell);
  return text != nullptr ? sheets::cell{*text} : sheets::cell{};
}

// What the totals have beyond the rows of the page.
report_row remainder_row(report const& of) {
  auto out = report_row(of.page.fields.size());
  out.front() = report_label{"", "其余（未列出）", "All others (not listed)"};
  for (auto i = std::size_t{1}; i < out.size(); ++i) {
    auto const& totals = of.totals.fields;
    auto const total = std::ranges::find(totals, of.page.fields[i].name, &report_field::name);
    if (of.page.fields[i].is_summed && total != totals.end()) {
      auto left = std::get<std::int64_t>(
          of.totals.rows.front()[static_cast<std::size_t>(total - totals.begin())]);
      for (auto const& row : of.page.rows) {
        left -= std::get<std::int64_t>(row[i]);
      }
      out[i] = left;
    }
  }
  return out;
}

// Whoever gets a filtered report on paper must be able to tell.
std::string subtitle(report_request const& request, report const& of, bool is_chinese) {
  auto out = of.subject.empty() ? range_text(request.days) : of.subject;
  auto const add = [&](group_name const& name) {
    out += fmt::format(" · {}", is_chinese ? name.zh : name.en);
  };
  for (auto const channel : request.channels) {
    add(enum_entry(kChannelNames, channel));
  }
  for (auto const method : request.methods) {
    add(kMethodNames.at(std::to_underlying(method)));
  }
  if (request.place_class || !request.origins.empty() || !request.destinations.empty() ||
      !request.train.empty()) {
    add({"", "已筛选", "Filtered"});
  }
  return out;
}

}  // namespace

std::string_view report_title(report_kind kind, sheets::language language) {
  auto const& definition = definition_of(kind);
  return language == sheets::language::zh ? definition.title_zh : definition.title_en;
}

std::string_view format_name(sheets::format format) {
  constexpr auto kNames = std::to_array<std::string_view>({"csv", "xlsx", "pdf"});
  return enum_entry(kNames, format);
}

result<report_file> render_report(report_request const& request,
                                  report const& content,
                                  file_options const& options) {
  auto const is_chinese = options.language == sheets::language::zh;
  auto table = sheets::table{.title = std::string{report_title(request.kind, options.language)},
                             .period = subtitle(request, content, is_chinese),
                             .utc_offset = options.utc_offset,
                             .speaks = options.language};
  for (auto const& field : content.page.fields) {
    table.columns.push_back(sheet_column(field, content.money, is_chinese));
    if (options.has_stable_headings && options.format == sheets::format::csv &&
        field.name == fields::kTrain.name) {
      table.columns.back().name = is_chinese ? "车次" : "Train";
    }
  }
  auto const& rows = content.page.rows;
  auto const remainder = content.has_more ? remainder_row(content) : report_row{};
  auto next = std::size_t{0};
  table.next = [&](sheets::row& out) {
    if (next == rows.size() + (content.has_more ? 1 : 0)) {
      return false;
    }
    for (auto const& cell : next < rows.size() ? rows[next] : remainder) {
      out.push_back(sheet_cell(cell, is_chinese));
    }
    ++next;
    return true;
  };
  std::filesystem::create_directories(options.scratch);
  auto bytes = TRY(sheets::table_bytes(table, options.format, options.scratch));
  return report_file{.name = fmt::format("{}_{}_{}.{}", definition_of(request.kind).name,
                                         to_text(request.days.from), to_text(request.days.until),
                                         format_name(options.format)),
                     .bytes = std::move(bytes)};
}

}  // namespace chepiao::reports
