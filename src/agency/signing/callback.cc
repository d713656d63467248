#include "agency/signing/callback.h"

#include <chrono>
#include <optional>
#include <vector>

#include <boost/url/parse.hpp>
#include <boost/url/url_view.hpp>

#include "agency/signing/json_reader.h"
#include "agency/signing/json_string.h"
#include "agency/signing/parameters.h"
#include "platform/crypto/hash.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"

namespace chepiao::signing {
namespace {

constexpr auto kWrittenKey = std::string_view{"whsec_"};

std::optional<std::string> target_in(std::string_view url) {
  auto const read = boost::urls::parse_uri({url.data(), url.size()});
  if (!read || (read->scheme() != "http" && read->scheme() != "https")) {
    return std::nullopt;
  }
  auto const target = read->encoded_target();
  auto const is_rooted = !target.empty() && target.front() == '/';
  return std::string{is_rooted ? "" : "/"}.append(target.data(), target.size());
}

std::optional<std::vector<std::byte>> key_in(std::string_view secret) {
  if (secret.starts_with(kWrittenKey)) {
    return from_base64(secret.substr(kWrittenKey.size()));
  }
  auto const bytes = bytes_of(secret);
  return std::vector<std::byte>{bytes.begin(), bytes.end()};
}

// "v1,<base64> v1,<base64>", one for each secret; nothing when one of them is none.
std::optional<std::string> webhook_signatures(std::string_view text,
                                              std::vector<std::string> const& secrets) {
  auto out = std::string{};
  for (auto const& each : secrets) {
    auto const key = key_in(each);
    if (!key || key->empty()) {
      return std::nullopt;
    }
    out += (out.empty() ? "v1," : " v1,") + to_base64(hmac_sha256(*key, bytes_of(text)));
  }
  return out.empty() ? std::nullopt : std::optional{out};
}

// The members that say when and how it is signed, the signature among them.
parameters signed_members(parameters given, callback_terms const& with, std::string const& time) {
  auto out = parameters{{"timestamp", time}};
  if (with.by == tier::raw) {
    return out;
  }
  out["sign_type"] = with.by == tier::md5 ? "MD5" : "HMAC-SHA256";
  given.insert(out.begin(), out.end());
  auto const style = with.by == tier::md5 ? with.style : sign_style::kv_key;
  out["sign"] = signature_of(string_to_sign(given, style), with.secret, with.by, style);
  return out;
}

std::string with_members(std::string_view object, parameters const& more) {
  auto out = std::string{object.substr(0, object.rfind('}'))};
  out.resize(out.find_last_not_of(" \t\r\n") + 1);
  for (auto const& [name, value] : more) {
    out += out.back() == '{' ? "" : ",";
    out += json_string(name) + ":" + json_string(value);
  }
  return out + "}";
}

}  // namespace

result<signed_callback> sign_callback(callback const& what,
                                      callback_terms const& with,
                                      instant now) {
  // A task's result may be deeper than a request.
  constexpr auto kCallbackDepthMax = std::size_t{40};
  auto const given = TRY(read_json_of_depth(what.body, kCallbackDepthMax));
  for (auto const* ours : {"timestamp", "sign_type", "sign"}) {
    if (given.contains(ours)) {
      return refuse(refusal_code::invalid_field, ours);
    }
  }
  auto const target = target_in(what.url);
  if (!target) {
    return refuse(refusal_code::invalid_field, "url");
  }
  auto const time = std::to_string(std::chrono::floor<seconds>(now).time_since_epoch().count());
  auto out = signed_callback{.headers = {},
                             .body = with_members(what.body, signed_members(given, with, time))};
  if (with.by == tier::raw) {
    auto const sent =
        outgoing_call{.target = *target, .body = out.body, .key = with.key, .nonce = what.id};
    out.headers = signed_headers(sent, with.secret, now);
  }
  auto const signatures =
      webhook_signatures(std::string{what.id} + "." + time + "." + out.body, with.webhook_secrets);
  if (!signatures) {
    return refuse(refusal_code::invalid_field, "webhook_secrets");
  }
  out.headers.insert(out.headers.end(), {{"Content-Type", "application/json"},
                                         {"webhook-id", std::string{what.id}},
                                         {"webhook-timestamp", time},
                                         {"webhook-signature", *signatures}});
  return out;
}

}  // namespace chepiao::signing
