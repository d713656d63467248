#include "agency/tasks/command_log.h"

#include <algorithm>
#include <array>
#include <span>
#include <string_view>
#include <tuple>

#include <boost/json.hpp>

#include "agency/tasks/papers.h"
#include "platform/text/ascii.h"
#include "platform/text/json_members.h"
#include "platform/text/utf8.h"

namespace chepiao::bureau {
namespace {

// The length of the blanks and prompt marks before a command.
std::size_t prompt_length(std::string_view line) {
  constexpr auto kMarks = std::to_array<std::string_view>({" ", "\t", "\u3000", ">", "▶", "►"});
  auto length = std::size_t{0};
  auto const is_next = [&](std::string_view mark) { return line.substr(length).starts_with(mark); };
  for (auto const* mark = std::ranges::find_if(kMarks, is_next); mark != kMarks.end();
       mark = std::ranges::find_if(kMarks, is_next)) {
    length += mark->size();
  }
  return length;
}

// SI:12345/secret/41 signs in and AN:old/new changes the password. Amadeus has AN for availability,
// without the colon. A screen may also show a name, such as SINGH/RAJ.
std::string masked_command(std::string_view command) {
  auto const start = prompt_length(command);
  auto const verb = upper_case(command.substr(start, 3));
  auto const is_sign_in = verb.starts_with("SI") && (verb.back() < 'A' || verb.back() > 'Z');
  auto const has_password = (is_sign_in || verb == "AN:") && command.contains('/');
  return has_password ? std::string{command.substr(0, start + 2)} + ":***" : std::string{command};
}

std::string without_passwords(std::string_view commands) {
  auto out = std::string{};
  while (!commands.empty()) {
    auto const end = std::min(commands.find_first_of("\r\n^|"), commands.size());
    out += masked_command(commands.substr(0, end));
    out += commands.substr(end, 1);
    commands.remove_prefix(std::min(end + 1, commands.size()));
  }
  return out;
}

// One line of JSON.
std::string encoded(log_entry const& entry) {
  auto out = boost::json::object{
      {"command", shortened(without_passwords(repaired_utf8(entry.command)), kLogCommandBytesMax)},
      {"screen", shortened(without_passwords(repaired_utf8(entry.screen)), kLogScreenBytesMax)}};
  if (entry.at) {
    out["at"] = entry.at->time_since_epoch().count();
  }
  return boost::json::serialize(out) + '\n';
}

std::vector<log_entry> decoded(std::string_view lines) {
  auto out = std::vector<log_entry>{};
  while (!lines.empty()) {
    auto const end = std::min(lines.find('\n'), lines.size());
    if (auto const fields = parse_object(lines.substr(0, end))) {
      auto const at = int64_at(*fields, "at");
      out.push_back({.at = at ? std::optional{instant{milliseconds{*at}}} : std::nullopt,
                     .command = std::string{string_at(*fields, "command")},
                     .screen = std::string{string_at(*fields, "screen")}});
    }
    lines.remove_prefix(std::min(end + 1, lines.size()));
  }
  return out;
}

}  // namespace

void append_host_command(papers& store,
                         agency::task_id task,
                         agency::lease_id lease,
                         log_entry const& entry) {
  auto const name = paper_name{task, paper_kind::host_log, lease};
  if (auto const size = store.size_of(name); size < kLogBytesPerAttempt) {
    std::ignore = store.append(name, size, encoded(entry));
  }
}

void keep_reported_log(papers& store,
                       agency::task_id task,
                       agency::lease_id lease,
                       std::vector<log_entry> const& entries) {
  auto const name = paper_name{task, paper_kind::reported_log, lease};
  if (entries.empty() || lease == agency::lease_id{} || store.has(name)) {
    return;
  }
  auto text = std::string{};
  for (auto const& entry : entries) {
    if (text.size() >= kLogBytesPerAttempt) {
      break;
    }
    text += encoded(entry);
  }
  store.put(name, text);
}

std::vector<attempt_log> read_command_log(papers const& store,
                                          agency::task_id task,
                                          std::vector<agency::lease_id> const& leases) {
  auto out = std::vector<attempt_log>{};
  for (auto const lease : std::span{leases}.last(std::min(leases.size(), kLogAttemptsShown))) {
    for (auto const kind : {paper_kind::host_log, paper_kind::reported_log}) {
      if (auto const text = store.read_if_whole({task, kind, lease})) {
        out.push_back({.lease = lease,
                       .is_reported = kind == paper_kind::reported_log,
                       .is_truncated = text->size() >= kLogBytesPerAttempt,
                       .entries = decoded(*text)});
      }
    }
  }
  return out;
}

}  // namespace chepiao::bureau
