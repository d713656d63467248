#include <chrono>
#include <optional>

#include <fmt/format.h>

#include "notify/push/kind.h"
#include "platform/crypto/hash.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"

// For programs of one's own, signed as https://www.standardwebhooks.com says, so that its libraries
// can check it:
//   webhook-id: the same when the message comes again
//   webhook-timestamp: seconds since 1970
//   webhook-signature: v1,BASE64(HMAC-SHA256(key, ID.TIMESTAMP.BODY))
// The key is the secret's text; or the bytes that it gives, when it is written whsec_BASE64.
// The libraries decode base64 even without that prefix, so a text that is valid base64 has two
// readings. The header then has a signature for each, separated by a space.

namespace chepiao::channels {
namespace {

namespace json = boost::json;

constexpr auto kWrittenKey = std::string_view{"whsec_"};

using webhook_key = std::vector<std::byte>;

// As tolerant as the libraries, which between them take blanks around it and missing padding.
std::optional<webhook_key> decode_webhook_key(std::string_view text) {
  auto padded = std::string{trim(text, kWhitespace)};
  padded.append((4 - padded.size() % 4) % 4, '=');
  return from_base64_lenient(padded);
}

// Empty if the secret is malformed.
std::vector<webhook_key> webhook_keys(std::string_view secret) {
  auto keys = std::vector<webhook_key>{};
  if (secret.starts_with(kWrittenKey)) {
    secret.remove_prefix(kWrittenKey.size());
  } else {
    auto const bytes = bytes_of(secret);
    keys.emplace_back(bytes.begin(), bytes.end());
  }
  // Anybody could compute the signature of an empty key, so it is never added as a second one.
  if (auto decoded = decode_webhook_key(secret); decoded && (keys.empty() || !decoded->empty())) {
    keys.push_back(*std::move(decoded));
  }
  return keys;
}

std::string webhook_fault(values const& with) {
  return webhook_keys(with.at("secret")).empty()
             ? "secret begins with whsec_, but the rest is not base64"
             : "";
}

// Release 0.1.0 signed with the text alone. A receiver written against it may compare the whole
// header with that one signature, and reject or throw when there are two.
std::optional<values> with_single_signature(values const& with, outbound::answer const& got) {
  auto const keys = webhook_keys(with.at("secret"));
  auto const may_be_the_signature =
      got.status == 500 || (got.status / 100 == 4 && got.status != 429);
  if (keys.size() == 1 || !may_be_the_signature) {
    return std::nullopt;
  }
  auto out = with;
  out["secret"] = std::string{kWrittenKey} + to_base64(keys.front());
  return out;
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
  auto const content = fmt::format("{}.{}.{}", m.id, stamp, body);
  auto signatures = std::string{};
  for (auto const& key : webhook_keys(with.at("secret"))) {
    signatures += signatures.empty() ? "v1," : " v1,";
    signatures += to_base64(hmac_sha256(key, bytes_of(content)));
  }
  return {{.method = "POST",
           .url = with.at("url"),
           .headers = {{"Content-Type", "application/json"},
                       {"webhook-id", m.id},
                       {"webhook-timestamp", stamp},
                       {"webhook-signature", signatures}},
           .body = std::move(body)}};
}

}  // namespace

kind webhook() {
  return {.name = "webhook",
          .settings = {{.name = "url", .is_required = true, .is_url = true},
                       {.name = "secret", .is_required = true, .is_secret = true}},
          .calls = to_webhook,
          .fault = webhook_fault,
          .shows_pictures = true,
          .fallback = with_single_signature};
}

}  // namespace chepiao::channels
