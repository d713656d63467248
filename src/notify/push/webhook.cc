#include <chrono>
#include <optional>

#include <fmt/format.h>

#include "notify/push/kind.h"
#include "platform/crypto/hash.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"

// For programs of one's own, signed as https://www.standardwebhooks.com says, so that its libraries
// can check it:
//   webhook-id: the same when the message comes again
//   webhook-timestamp: seconds since 1970
//   webhook-signature: v1,BASE64(HMAC-SHA256(key, ID.TIMESTAMP.BODY))
// The key is the secret's text; or the bytes that it gives, when it is written whsec_BASE64.

namespace chepiao::channels {
namespace {

namespace json = boost::json;

constexpr auto kWrittenKey = std::string_view{"whsec_"};

std::optional<std::vector<std::byte>> key_in(std::string_view secret) {
  if (secret.starts_with(kWrittenKey)) {
    return from_base64(secret.substr(kWrittenKey.size()));
  }
  auto const bytes = bytes_of(secret);
  return std::vector<std::byte>{bytes.begin(), bytes.end()};
}

std::string webhook_fault(values const& with) {
  return key_in(with.at("secret")) ? "" : "secret begins with whsec_ but is no base64 after that";
}

std::string body_of(message const& m, instant now) {
  auto facts = json::object{};
  for (auto const& [name, fact] : m.facts) {
    facts[name] = fact;
  }
  auto data =
      json::object{{"title", m.says.title}, {"text", m.says.text}, {"facts", std::move(facts)}};
  if (!m.picture.empty()) {
    data["picture"] = "data:image/png;base64," + to_base64(m.picture);
  }
  return json::serialize(json::object{{"type", fmt::format("watch.{}", name_of(m.what))},
                                      {"timestamp", to_rfc3339_utc(now)},
                                      {"data", std::move(data)}});
}

std::vector<outbound::call> to_webhook(message const& m, values const& with, tools const& by) {
  auto const now = by.time.now();
  auto const stamp = std::to_string(std::chrono::floor<seconds>(now).time_since_epoch().count());
  auto body = body_of(m, now);
  auto const signature = hmac_sha256(key_in(with.at("secret")).value(),
                                     bytes_of(fmt::format("{}.{}.{}", m.id, stamp, body)));
  return {{.method = "POST",
           .url = with.at("url"),
           .headers = {{"Content-Type", "application/json"},
                       {"webhook-id", m.id},
                       {"webhook-timestamp", stamp},
                       {"webhook-signature", "v1," + to_base64(signature)}},
           .body = std::move(body)}};
}

}  // namespace

kind webhook() {
  return {.name = "webhook",
          .settings = {{.name = "url", .is_required = true, .is_url = true},
                       {.name = "secret", .is_required = true, .is_secret = true}},
          .calls = to_webhook,
          .fault = webhook_fault,
          .shows_pictures = true};
}

}  // namespace chepiao::channels
