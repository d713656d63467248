#include "server/agency/command_log_json.h"

#include <string>
#include <utility>

#include <boost/json.hpp>

#include "platform/text/json_fields.h"
#include "platform/text/json_members.h"

namespace chepiao::api::cloud {
namespace {

// More than fit into an attempt's log, so that a log cut here is stored as a truncated one.
constexpr auto kReportedEntriesMax = std::size_t{4096};

result<std::string> read_log_text(boost::json::value const& entry,
                                  json_fields const& fields,
                                  std::string_view name) {
  auto const* const text = member_at(entry, name);
  if (text == nullptr || text->is_null()) return std::string{};
  if (!text->is_string()) return refuse(refusal_code::invalid_field, fields.path_of(name));
  return std::string{text->get_string()};
}

result<bureau::log_entry> read_log_entry(boost::json::value const& entry, std::string path) {
  if (entry.is_string()) {
    return bureau::log_entry{.screen = std::string{entry.get_string()}};
  }
  auto const fields = TRY(json_fields::of(entry, std::move(path)));
  TRY(fields.only({"command", "screen", "at"}));
  auto out = bureau::log_entry{};
  out.command = TRY(read_log_text(entry, fields, "command"));
  out.screen = TRY(read_log_text(entry, fields, "screen"));
  if (auto const at = TRY(read_log_text(entry, fields, "at")); !at.empty()) {
    out.at = parse_rfc3339(at);
    if (!out.at) return refuse(refusal_code::invalid_field, fields.path_of("at"));
  }
  return out;
}

}  // namespace

result<std::vector<bureau::log_entry>> read_reported_log(boost::json::object const& report) {
  auto out = std::vector<bureau::log_entry>{};
  auto const* const log = report.if_contains("log");
  if (log == nullptr || log->is_null()) {
    return out;
  }
  if (log->is_string()) {
    if (!log->get_string().empty()) {
      out.push_back({.screen = std::string{log->get_string()}});
    }
    return out;
  }
  if (!log->is_array()) return refuse(refusal_code::invalid_field, "log");
  for (auto const& entry : log->get_array()) {
    if (out.size() == kReportedEntriesMax) {
      break;
    }
    out.push_back(TRY(read_log_entry(entry, path_in("log", out.size()))));
  }
  return out;
}

}  // namespace chepiao::api::cloud
