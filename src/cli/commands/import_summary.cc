#include "cli/commands/import_summary.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <ranges>
#include <set>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "catalog/feed/finding_text.h"
#include "catalog/feed/remedies.h"
#include "planning/catalog_versions/import_report_json.h"
#include "platform/render/cell_text.h"
#include "platform/text/encoding.h"

namespace chepiao::app {
namespace {

using finding_list = std::vector<import_report::finding>;

constexpr auto kFindingsShown = std::size_t{20};

std::string finding_lines(finding_list const& findings, std::uint64_t total) {
  auto text = std::string{};
  auto const sample = sample_of_findings(findings, kFindingsShown);
  for (auto const* const finding : sample) {
    text += fmt::format("  {}\n", finding_text(*finding));
  }
  if (findings.size() > sample.size()) {
    text += fmt::format("  ... {} of {} findings are in import-report.csv in the data folder\n",
                        findings.size(), total);
  }
  return text;
}

std::string count_lines(std::map<std::string, std::uint64_t> const& reasons) {
  auto text = std::string{};
  for (auto const& [reason, rows] : reasons) {
    text += fmt::format("  {:8} {}\n", rows, reason);
  }
  return text;
}

std::string encoding_lines(import_report const& report) {
  auto files = std::map<std::string_view, std::vector<std::string_view>>{};
  for (auto const& [file, encoding] : report.encodings) {
    if (encoding != kUtf8) {
      files[encoding].push_back(file);
    }
  }
  auto text = std::string{};
  for (auto const& [encoding, names] : files) {
    text += fmt::format("Read as {}: {}\n", encoding, fmt::join(names, ", "));
  }
  return text;
}

std::string remedy_section(import_report const& report) {
  auto reasons = std::set<std::string_view>{};
  for (auto const& reason : std::views::keys(report.reasons)) {
    reasons.insert(reason);
  }
  for (auto const& note : report.notes) {
    reasons.insert(note.reason);
  }
  auto text = std::string{};
  for (auto const reason : reasons) {
    if (auto const meaning = meaning_of(reason)) {
      text += fmt::format("  {}: {} {}{}\n", reason, meaning->en, meaning->zh,
                          remedy_lines(reason, "    "));
    }
  }
  return text.empty() ? text : "What to do\n" + text;
}

std::string csv_quoted(std::string_view text) {
  auto out = std::string{"\""};
  for (auto const c : sheets::harmless(std::string{text})) {
    out.append(c == '"' ? 2 : 1, c);
  }
  return out + '"';
}

}  // namespace

std::string summary_text(import_report const& report, int presale_days) {
  auto text = fmt::format(
      "{} services ({} runs), {} stations, {} stops, {} departures in the presale window of {} "
      "days\n",
      report.services, report.runs, report.stops, report.stop_times, report.departures,
      presale_days);
  text += encoding_lines(report);
  if (report.formations_assumed) {
    text += "The feed names no coaches: formations are assumed by kind of service.\n";
  }
  if (report.fares_assumed) {
    text += "The feed has no usable fares: prices per kilometre are assumed.\n";
  }
  text += fmt::format("{} rows rejected, {} repaired\n", report.rejected, report.repaired);
  text += count_lines(report.reasons);
  text += finding_lines(report.findings, report.rejected + report.repaired);
  if (report.ignored > 0) {
    text += fmt::format("{} rows ignored\n{}", report.ignored, count_lines(report.ignored_reasons));
  }
  if (!report.notes.empty()) {
    text += "Notes\n" + finding_lines(report.notes, report.notes.size());
  }
  return text + remedy_section(report);
}

std::string preset_notice(std::string_view preset) {
  return fmt::format(
      "A new installation with this feed starts with the preset \"{0}\". For China Railway's "
      "limits and refund rules, the default up to release 0.2.0, import into a new data folder "
      "with --preset china-railway "
      "(首次导入采用预设 {0}；如需原先的中国铁路规则，请加 --preset china-railway "
      "导入到新的数据目录)",
      preset);
}

std::string findings_csv(import_report const& report) {
  auto csv = std::string{"file,line,reason,detail\n"};
  auto listed = std::uint64_t{0};
  for (auto const* list : {&report.findings, &report.notes, &report.ignored_rows}) {
    for (auto const& f : *list) {
      csv +=
          fmt::format("{},{},{},{}\n", csv_quoted(f.file), f.line, f.reason, csv_quoted(f.detail));
    }
    listed += list->size();
  }
  auto const total = report.rejected + report.repaired + report.notes.size() + report.ignored;
  if (total > listed) {
    csv += fmt::format("\"\",0,findings_omitted,\"{} more findings are not listed\"\n",
                       total - listed);
  }
  return csv;
}

}  // namespace chepiao::app
