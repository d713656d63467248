#include <array>

#include <fmt/format.h>

#include "notify/push/kind.h"
#include "platform/crypto/hash.h"
#include "platform/text/hex.h"
#include "platform/text/utf8.h"

// https://core.telegram.org/bots/api#sendmessage and #sendphoto. Limits there are in UTF-16, which
// has never more units than UTF-8 has bytes.

namespace chepiao::channels {
namespace {

constexpr auto kTelegramTextMax = std::size_t{4096};
constexpr auto kTelegramCaptionMax = std::size_t{1024};

std::string method_url(values const& with, std::string_view method) {
  return fmt::format("{}/bot{}/{}", base_url(with, "https://api.telegram.org"), with.at("token"),
                     method);
}

std::string form_field(std::string_view boundary, std::string_view name, std::string_view value) {
  return fmt::format("--{}\r\nContent-Disposition: form-data; name=\"{}\"\r\n\r\n{}\r\n", boundary,
                     name, value);
}

// RFC 7578
outbound::call photo(message const& m, values const& with, tools const& by) {
  auto bytes = std::array<std::byte, 16>{};
  by.chance.fill(bytes);
  auto const boundary = to_hex(bytes);
  auto body = form_field(boundary, "chat_id", with.at("chat")) +
              form_field(boundary, "caption", shortened(title_and_text(m), kTelegramCaptionMax)) +
              fmt::format(
                  "--{}\r\nContent-Disposition: form-data; name=\"photo\"; "
                  "filename=\"code.png\"\r\nContent-Type: image/png\r\n\r\n",
                  boundary);
  body.append(reinterpret_cast<char const*>(m.picture.data()), m.picture.size());
  body += fmt::format("\r\n--{}--\r\n", boundary);
  return {.method = "POST",
          .url = method_url(with, "sendPhoto"),
          .headers = {{"Content-Type", "multipart/form-data; boundary=" + boundary}},
          .body = std::move(body)};
}

std::vector<outbound::call> to_telegram(message const& m, values const& with, tools const& by) {
  if (!m.picture.empty()) {
    return {photo(m, with, by)};
  }
  return {json_call(
      method_url(with, "sendMessage"),
      {{"chat_id", with.at("chat")}, {"text", shortened(title_and_text(m), kTelegramTextMax)}})};
}

}  // namespace

kind telegram() {
  return {.name = "telegram",
          .settings = {{.name = "token", .is_required = true, .is_secret = true},
                       {.name = "chat", .is_required = true},
                       {.name = "url", .is_url = true}},
          .replies = {.code = "ok", .fine = "true", .words = "description"},
          .calls = to_telegram,
          .shows_pictures = true};
}

}  // namespace chepiao::channels
