#include "cli/agent/agency_server.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "cli/agent/screen_picture.h"
#include "platform/crypto/hash.h"
#include "platform/text/hex.h"
#include "platform/text/json_members.h"
#include "platform/text/utf8.h"

namespace chepiao::agent {
namespace {

namespace json = boost::json;

constexpr auto kInlineMax = std::size_t{256} << 10;  // of a result; longer ones go in parts
constexpr auto kResultMax = std::size_t{16} << 20;
constexpr auto kErrorMax = std::size_t{4096};
constexpr auto kScreenMax = std::size_t{16} << 10;
constexpr auto kAfterWaiting = seconds{10};  // for the answer to arrive

server_signals signals_in(json::object const& answer) {
  auto const& given = object_at(answer, "signals");
  auto out = server_signals{.is_quiet = bool_at(given, "quiet"),
                            .wants_screen = bool_at(given, "screenshot"),
                            .configuration = int64_at(given, "configuration").value_or(0)};
  for (auto const& [lease, lasts] : object_at(given, "leases")) {
    if (lasts.is_int64()) {
      out.leases.emplace(std::string{lease}, milliseconds{lasts.get_int64()});
    }
  }
  for (auto const& each : array_at(given, "cancel")) {
    if (each.is_string()) {
      out.cancel.emplace_back(each.get_string());
    }
  }
  return out;
}

std::string_view word_for(outcome::standing standing) {
  switch (standing) {
    case outcome::standing::done:
      return "DONE";
    case outcome::standing::failed:
      return "FAILED";
    case outcome::standing::try_later:
      return "TRY_LATER";
    case outcome::standing::not_done:
      return "NOT_DONE";
    case outcome::standing::unknown:
    case outcome::standing::left:
      break;
  }
  return "UNKNOWN";
}

std::string digest_of(std::string_view text) {
  return to_hex(sha256{}.update(text).finish());
}

json::object report_of(handed_task const& task, outcome const& what) {
  auto out =
      json::object{{"task_id", task.id}, {"leaseId", task.lease}, {"status", word_for(what.is)}};
  if (!what.error.empty()) {
    out["error_message"] = utf8_prefix(what.error, kErrorMax);
  }
  if (!what.pnr.empty()) {
    out["pnr"] = what.pnr;
  }
  if (what.tickets > 0) {
    out["tickets"] = what.tickets;
  }
  if (!what.fare.empty()) {
    out["fare"] = what.fare;
  }
  return out;
}

}  // namespace

agency_server::told<terminal_terms> agency_server::sign_on(program const& with) {
  constexpr auto kVersionMax = std::size_t{32};
  constexpr auto kSystemMax = std::size_t{64};
  auto body = json::object{{"version", utf8_prefix(with.version, kVersionMax)},
                           {"system", utf8_prefix(with.system, kSystemMax)},
                           {"commands", with.commands}};
  if (!with.features.empty()) {
    body["features"] = json::array(with.features.begin(), with.features.end());
  }
  auto const ask = [&] {
    return line_.ask(
        {.target = "/api/v1/agent/register", .body = json::serialize(body), .may_be_left = true});
  };
  auto answer = ask();
  // An older server refuses the field, and has no tasks that need it.
  if (!answer && answer.error().why == server_no::kind::wrong && body.erase("features") > 0) {
    answer = ask();
  }
  if (!answer) return std::unexpected{answer.error()};
  auto const& terms = object_at(*answer, "data");
  auto out = terminal_terms{.office = std::string{string_at(terms, "officeNo")}};
  if (auto const lease = int64_at(terms, "leaseSeconds").value_or(0); lease > 0) {
    out.lease = seconds{lease};
  }
  return out;
}

agency_server::told<poll_answer> agency_server::poll(seconds wait) {
  auto const body =
      json::object{{"terminal_id", own_}, {"wait", wait.count()}, {"leases", json::array{}}};
  auto const answer = line_.ask({.target = "/api/get_task",
                                 .body = json::serialize(body),
                                 .timeout = wait + kAfterWaiting,
                                 .may_be_left = true});
  if (!answer) return std::unexpected{answer.error()};
  auto out = poll_answer{.signals = signals_in(*answer),
                         .next = milliseconds{int64_at(*answer, "nextPollMs").value_or(0)}};
  if (auto const* const data = answer->if_contains("data")) {
    out.task = task_in(*data);
  }
  return out;
}

agency_server::told<server_signals> agency_server::beat(heartbeat const& with) {
  auto leases = json::array{};
  if (!with.lease.empty()) {
    leases.push_back(json::value(with.lease));
  }
  auto body = json::object{{"leases", std::move(leases)}, {"commands", with.commands}};
  if (with.machine) {
    body["cpu"] = with.machine->cpu;
    body["memory"] = with.machine->memory;
    body["disk"] = with.machine->disk;
  }
  if (with.screen) {
    body["screen"] =
        sends_pictures_
            ? json::object{{"kind", "svg"}, {"body", picture_of(*with.screen, kScreenMax)}}
            : json::object{{"kind", "text"}, {"body", utf8_prefix(*with.screen, kScreenMax)}};
  }
  auto const answer =
      line_.ask({.target = "/api/v1/agent/heartbeat", .body = json::serialize(body)});
  if (!answer) return std::unexpected{answer.error()};
  return signals_in(*answer);
}

// Goes on where the server says that it has got to, also after an interruption.
agency_server::told<std::string> agency_server::send_parts(handed_task const& task,
                                                           std::string const& result,
                                                           pastime const& meanwhile) {
  auto sent = std::size_t{0};
  for (auto tries = result.size() / kInlineMax + 8; sent < result.size() && tries > 0; --tries) {
    auto const next = std::string_view{result}.substr(sent, kInlineMax);
    auto const answer = line_.ask(
        {.method = "PUT",
         .target = fmt::format("/api/v1/agent/tasks/{}/result?lease={}&offset={}&sha256={}",
                               task.id, task.lease, sent, digest_of(next)),
         .body = std::string{next},
         .type = "application/octet-stream",
         .timeout = seconds{60}},
        meanwhile);
    if (!answer) return std::unexpected{answer.error()};
    auto const there = int64_at(object_at(*answer, "data"), "bytes").value_or(0);
    sent = std::min(static_cast<std::size_t>(std::max<std::int64_t>(there, 0)), result.size());
  }
  if (sent < result.size()) {
    return std::unexpected{server_no{.why = server_no::kind::wrong, .text = "result"}};
  }
  return digest_of(result);
}

agency_server::told<std::string> agency_server::report(handed_task const& task,
                                                       outcome const& what,
                                                       pastime const& meanwhile) {
  auto body = report_of(task, what);
  body["terminal_id"] = own_;
  if (!what.result.is_null()) {
    auto const result = json::serialize(what.result);
    if (result.size() <= kInlineMax) {
      body["result"] = what.result;
    } else if (result.size() <= kResultMax) {
      auto const digest = send_parts(task, result, meanwhile);
      if (!digest) return std::unexpected{digest.error()};
      body["upload"] = json::object{{"bytes", result.size()}, {"sha256", *digest}};
    } else {
      body["error_message"] = "the result is too long";
    }
  }
  auto const answer =
      line_.ask({.target = "/api/report_result", .body = json::serialize(body)}, meanwhile);
  if (!answer) return std::unexpected{answer.error()};
  return std::string{string_at(object_at(*answer, "data"), "standing")};
}

}  // namespace chepiao::agent
