#include "planning/catalog_versions/import_report_json.h"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include <boost/json.hpp>

#include "catalog/feed/remedies.h"

namespace chepiao {
namespace {

using finding_list = std::vector<import_report::finding>;

template <typename Value>
boost::json::object object_from(std::map<std::string, Value> const& values) {
  auto object = boost::json::object{};
  for (auto const& [name, value] : values) {
    object[name] = value;
  }
  return object;
}

boost::json::array findings_json(finding_list const& findings, std::size_t first) {
  auto list = boost::json::array{};
  for (auto const* const finding : sample_of_findings(findings, first)) {
    auto item = boost::json::object{{"file", finding->file},
                                    {"line", finding->line},
                                    {"reason", finding->reason},
                                    {"detail", finding->detail}};
    if (auto const meaning = meaning_of(finding->reason)) {
      item["meaning"] = meaning->en;
      item["meaning_zh"] = meaning->zh;
    }
    if (auto const remedy = remedy_for(finding->reason)) {
      item["remedy"] = remedy->en;
      item["remedy_zh"] = remedy->zh;
    }
    list.push_back(std::move(item));
  }
  return list;
}

}  // namespace

std::vector<import_report::finding const*> sample_of_findings(finding_list const& findings,
                                                              std::size_t first) {
  auto sample = std::vector<import_report::finding const*>{};
  auto reasons = std::set<std::string_view>{};
  for (auto const& finding : findings) {
    if (reasons.insert(finding.reason).second || sample.size() < first) {
      sample.push_back(&finding);
    }
  }
  return sample;
}

boost::json::object import_report_json(import_report const& report, std::size_t first) {
  return {{"services", report.services},
          {"runs", report.runs},
          {"stops", report.stops},
          {"stop_times", report.stop_times},
          {"departures", report.departures},
          {"rejected", report.rejected},
          {"repaired", report.repaired},
          {"reasons", object_from(report.reasons)},
          {"rows_read", object_from(report.rows_read)},
          {"formations_assumed", report.formations_assumed},
          {"fares_assumed", report.fares_assumed},
          {"ignored", report.ignored},
          {"ignored_reasons", object_from(report.ignored_reasons)},
          {"encodings", object_from(report.encodings)},
          {"findings", findings_json(report.findings, first)},
          {"notes", findings_json(report.notes, first)},
          {"ignored_rows", findings_json(report.ignored_rows, first)}};
}

}  // namespace chepiao
