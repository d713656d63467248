#include "agency/service/signed_callbacks.h"

#include <algorithm>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/task_names.h"
#include "agency/service/disruption_message.h"
#include "agency/service/numbers.h"
#include "agency/service/outcome.h"
#include "agency/service/task_words.h"
#include "agency/signing/callback.h"

namespace chepiao::api::cloud {
namespace {

std::string callback_text(bureau::callback_note const& note) {
  if (note.disruption) return boost::json::serialize(agency::disruption_body(*note.disruption));
  auto const& task = note.task;
  // Part of a long one says nothing: whoever wants it asks for all of it.
  auto const result = note.is_whole ? result_in(note.result) : boost::json::value{};
  auto const how = outcome_of(task, result, note.error);
  auto out = boost::json::object{{"requestId", task.request_id},
                                 {"taskId", cloud::text_of(task.id)},
                                 {"type", offices::name_of(task.type)},
                                 {"status", status_of(task.state)},
                                 {"statusCode", code_of(task.state)},
                                 {"code", how.code},
                                 {"msg", how.msg},
                                 {"result", result}};
  if (task.terminal != agency::terminal_id{}) {
    out["terminalId"] = cloud::text_of(task.terminal);
  }
  if (task.office) {
    out["officeNo"] = task.office->text();
  }
  if (task.pnr) {
    out["pnr"] = task.pnr->text();
  }
  out["finishedAt"] = to_rfc3339_utc(task.ended_at.value_or(task.since));
  return boost::json::serialize(out);
}

// Above the number of the API key; 0 there is no tier.
constexpr auto kTierAt = 56;

}  // namespace

std::uint64_t callback_credential::number() const {
  return config | ((by ? std::uint64_t{std::to_underlying(*by)} + 1 : 0) << kTierAt);
}

callback_credential callback_credential::of(std::uint64_t number) {
  auto const tier = number >> kTierAt;
  return {.config = number & ((std::uint64_t{1} << kTierAt) - 1),
          .by = tier == 0 ? std::nullopt : std::optional{static_cast<signing::tier>(tier - 1)}};
}

result<outbound::call> signed_callbacks::sign(bureau::callback_note const& note, instant now) {
  return sign_body({.id = note.id, .url = note.url, .body = callback_text(note)},
                   callback_credential::of(note.credential), now);
}

result<outbound::call> signed_callbacks::sign_test(std::uint64_t key,
                                                   std::string_view url,
                                                   std::string_view id,
                                                   instant now) const {
  // No task has the number 0, so a receiver that ignores `test` cannot mistake it for a real one.
  auto const body = boost::json::object{{"test", true},
                                        {"requestId", id},
                                        {"taskId", cloud::text_of(agency::task_id{})},
                                        {"type", "test"},
                                        {"status", status_of(agency::task_state::done)},
                                        {"statusCode", code_of(agency::task_state::done)},
                                        {"code", 0},
                                        {"msg", "测试回调"},
                                        {"result", nullptr},
                                        {"finishedAt", to_rfc3339_utc(now)}};
  return sign_body({.id = id, .url = url, .body = boost::json::serialize(body)}, {.config = key},
                   now);
}

result<outbound::call> signed_callbacks::sign_body(signing::callback const& what,
                                                   callback_credential const& asked,
                                                   instant now) const {
  auto const secrets = back_.configs.callbacks_of(asked.config);
  auto const records = back_.now();
  auto const* const config = records->configs->find(asked.config);
  if (!secrets || config == nullptr) {
    return refuse(refusal_code::not_found);
  }
  auto made =
      TRY(signing::sign_callback(what,
                                 {.by = std::max(asked.by.value_or(secrets->by), secrets->by),
                                  .style = secrets->style,
                                  .key = config->key_prefix,
                                  .secret = secrets->secret,
                                  .webhook_secrets = secrets->webhook},
                                 now));
  constexpr auto kPatience = seconds{15};
  return outbound::call{.method = "POST",
                        .url = std::string{what.url},
                        .headers = std::move(made.headers),
                        .body = std::move(made.body),
                        .timeout = kPatience};
}

}  // namespace chepiao::api::cloud
