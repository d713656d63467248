#include <chrono>
#include <optional>

#include <fmt/format.h>

#include "notify/push/kind.h"
#include "notify/push/plain_text.h"
#include "notify/push/utf16_length.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/form.h"
#include "platform/text/utf8.h"

// Apps and services that exist to push messages to a phone.

namespace chepiao::channels {
namespace {

namespace json = boost::json;

constexpr auto kServerchanTitleMax = std::size_t{32};
constexpr auto kServerchanPreviewMax = std::size_t{64};  // characters
constexpr auto kServerchanTextMax = std::size_t{32'000};
constexpr auto kPushdeerTextMax = std::size_t{4000};
constexpr auto kBarkTextMax = std::size_t{2500};  // Apple takes 4 KB with all around it
constexpr auto kNtfyTextMax = std::size_t{4000};  // of 4096; a longer one becomes a file

// Keys of ServerChan 3 are called sctp<number>t..., and the number is in the name of its host.
std::optional<std::string_view> serverchan_number(std::string_view key) {
  constexpr auto kPrefix = std::string_view{"sctp"};
  if (!key.starts_with(kPrefix)) {
    return std::nullopt;
  }
  key.remove_prefix(kPrefix.size());
  auto const end = key.find_first_not_of("0123456789");
  return end != 0 && end != std::string_view::npos && key[end] == 't'
             ? std::optional{key.substr(0, end)}
             : std::nullopt;
}

std::string serverchan_fault(values const& with) {
  auto const& key = with.at("key");
  return key.starts_with("SCT") || serverchan_number(key)
             ? ""
             : "key is not a SendKey: those begin with SCT, or with sctp and a number";
}

// https://sct.ftqq.com/sendkey (Turbo) and https://doc2.ft07.com/en/serverchan3/server/sdk (3)
std::vector<outbound::call> to_serverchan(message const& m, values const& with, tools const&) {
  auto const& key = with.at("key");
  auto const number = serverchan_number(key);
  auto const url =
      number ? fmt::format("{}/send/{}.send",
                           base_url(with, fmt::format("https://{}.push.ft07.com", *number)), key)
             : fmt::format("{}/{}.send", base_url(with, "https://sctapi.ftqq.com"), key);
  // Without `short`, the preview is the start of the Markdown source, backslashes included.
  return {json_call(url,
                    {{"title", shortened(m.says.title, kServerchanTitleMax)},
                     {"short", shortened_utf16(blank_controls(m.says.text), kServerchanPreviewMax)},
                     {"desp", plain_in_markdown(shortened(m.says.text, kServerchanTextMax / 2))}})};
}

// https://github.com/easychen/pushdeer, api/.../PushDeerMessageController.php: also a key that
// nobody has is answered with 0, and then nothing is in `result`.
bool has_pushdeer_device(json::object const& said) {
  auto const* const content = said.if_contains("content");
  auto const* const object = content == nullptr ? nullptr : content->if_object();
  auto const* const result = object == nullptr ? nullptr : object->if_contains("result");
  return result != nullptr && result->is_array() && !result->get_array().empty();
}

std::vector<outbound::call> to_pushdeer(message const& m, values const& with, tools const&) {
  return {json_call(base_url(with, "https://api2.pushdeer.com") + "/message/push",
                    {{"pushkey", with.at("key")},
                     {"text", shortened(title_and_text(m), kPushdeerTextMax)},
                     {"type", "text"}})};
}

// https://github.com/Finb/bark-server/blob/master/docs/API_V2.md
std::vector<outbound::call> to_bark(message const& m, values const& with, tools const&) {
  return {json_call(base_url(with, "https://api.day.app") + "/push",
                    {{"device_key", with.at("key")},
                     {"title", m.says.title},
                     {"body", shortened(m.says.text, kBarkTextMax)},
                     {"level", "timeSensitive"},
                     {"group", "chepiao"}})};
}

// RFC 2047, but in one word of any length: ntfy takes that, and a header cannot have line breaks.
std::string ntfy_header(std::string_view text) {
  return fmt::format("=?UTF-8?B?{}?=", to_base64(bytes_of(text)));
}

// https://docs.ntfy.sh/publish/#publish-as-json, and #attach-local-file for a picture.
std::vector<outbound::call> to_ntfy(message const& m, values const& with, tools const&) {
  constexpr auto kHigh = 4;
  auto const url = base_url(with, "https://ntfy.sh");
  auto const text = shortened(m.says.text, kNtfyTextMax);
  auto out = json_call(url + "/", {{"topic", with.at("topic")},
                                   {"title", m.says.title},
                                   {"message", text},
                                   {"priority", kHigh}});
  if (!m.picture.empty()) {
    // The text goes in headers, because proxies log the query string.
    out = {.method = "PUT",
           .url = url + "/" + escaped(with.at("topic")),
           .headers = {{"Content-Type", "image/png"},
                       {"X-Title", ntfy_header(m.says.title)},
                       {"X-Message", ntfy_header(text)},
                       {"X-Priority", std::to_string(kHigh)},
                       {"X-Filename", "code.png"}},
           .body = std::string{chars_of(m.picture)}};
  }
  if (auto const token = value_or(with, "token", ""); !token.empty()) {
    out.headers.emplace_back("Authorization", "Bearer " + token);
  }
  return {std::move(out)};
}

constexpr auto kPermanent = outbound::receipt::outcome::refused;
constexpr auto kKey = setting{.name = "key", .is_required = true, .is_secret = true};
constexpr auto kServer = setting{.name = "url", .is_url = true};

}  // namespace

kind serverchan() {
  return {
      .name = "serverchan",
      .settings = {kKey, kServer},
      // A used-up quota has the same status and code as a wrong key; only the message differs.
      .replies = {.code = "code",
                  .fine = "0",
                  .words = "message",
                  .rules = {{.text = "当天的发送次数限制", .retry_after = std::chrono::hours{1}},
                            {.text = "发送次数限制"}}},
      .calls = to_serverchan,
      .fault = serverchan_fault};
}

kind pushdeer() {
  return {.name = "pushdeer",
          .settings = {kKey, kServer},
          .replies = {.code = "code",
                      .fine = "0",
                      .words = "error",
                      .has_arrived = has_pushdeer_device},
          .calls = to_pushdeer};
}

kind bark() {
  return {.name = "bark",
          .settings = {kKey, kServer},
          // Bark passes on every error of Apple's push service with status 500, permanent ones too.
          .replies = {.code = "code",
                      .fine = "200",
                      .words = "message",
                      .rules = {{.text = "BadDeviceToken", .outcome = kPermanent},
                                {.text = "Unregistered", .outcome = kPermanent},
                                {.text = "PayloadTooLarge", .outcome = kPermanent}}},
          .calls = to_bark};
}

kind ntfy() {
  return {.name = "ntfy",
          .settings = {{.name = "topic", .is_required = true, .is_secret = true},
                       {.name = "token", .is_secret = true},
                       kServer},
          // An answer to a message is the message; an error is {"code": 40301, "error": ...}.
          // The bandwidth limit (429) concerns only attachments, so the text is sent without one.
          .replies = {.code = "event",
                      .fine = "message",
                      .words = "error",
                      .rules = {{.text = "bandwidth", .outcome = kPermanent}}},
          .calls = to_ntfy,
          .shows_pictures = true};
}

}  // namespace chepiao::channels
