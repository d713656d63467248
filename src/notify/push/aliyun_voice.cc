#include <array>
#include <chrono>

#include <fmt/chrono.h>
#include <fmt/format.h>

#include "notify/push/kind.h"
#include "platform/crypto/legacy_hash.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/form.h"
#include "platform/text/hex.h"
#include "platform/text/utf8.h"

// A call that reads a template aloud: https://help.aliyun.com/zh/vms/developer-reference/
// api-dyvmsapi-2017-05-25-singlecallbytts. Signed as RPC requests are:
// https://help.aliyun.com/zh/sdk/product-overview/rpc-mechanism

namespace chepiao::channels {
namespace {

constexpr auto kSpokenBytesMax = std::size_t{60};

// Sorted by name, as it is signed and sent.
std::string form_of(values const& fields) {
  return to_form({fields.begin(), fields.end()});
}

// What the owner's template wants: "journey, until".
std::string spoken(message const& m, std::string_view names) {
  auto out = boost::json::object{};
  while (!names.empty()) {
    names.remove_prefix(std::min(names.find_first_not_of(", "), names.size()));
    auto const end = std::min(names.find_first_of(", "), names.size());
    auto const name = std::string{names.substr(0, end)};
    names.remove_prefix(end);
    if (!name.empty()) {
      auto const fact = name == "title" ? m.says.title : value_or(m.facts, name, "");
      out[name] = shortened(fact, kSpokenBytesMax);
    }
  }
  return boost::json::serialize(out);
}

std::string nonce(rng& chance) {
  auto bytes = std::array<std::byte, 16>{};
  chance.fill(bytes);
  return to_hex(bytes);
}

std::vector<outbound::call> to_aliyun_voice(message const& m, values const& with, tools const& by) {
  auto fields = values{{"Action", "SingleCallByTts"},
                       {"Version", "2017-05-25"},
                       {"RegionId", "cn-hangzhou"},
                       {"Format", "JSON"},
                       {"AccessKeyId", with.at("access_key_id")},
                       {"SignatureMethod", "HMAC-SHA1"},
                       {"SignatureVersion", "1.0"},
                       {"SignatureNonce", nonce(by.chance)},
                       {"Timestamp", fmt::format("{:%Y-%m-%dT%H:%M:%SZ}",
                                                 std::chrono::floor<seconds>(by.time.now()))},
                       {"CalledNumber", with.at("phone")},
                       {"TtsCode", with.at("template")}};
  if (auto const names = value_or(with, "parameters", ""); !names.empty()) {
    fields["TtsParam"] = spoken(m, names);
  }
  if (auto const shown = value_or(with, "shown", ""); !shown.empty()) {
    fields["CalledShowNumber"] = shown;
  }
  fields["Signature"] = to_base64(hmac_sha1(bytes_of(with.at("access_key_secret") + "&"),
                                            bytes_of("POST&%2F&" + escaped(form_of(fields)))));
  return {{.method = "POST",
           .url = base_url(with, "https://dyvmsapi.aliyuncs.com") + "/",
           .headers = {{"Content-Type", "application/x-www-form-urlencoded"}},
           .body = form_of(fields)}};
}

}  // namespace

kind aliyun_voice() {
  return {.name = "aliyun_voice",
          .settings = {{.name = "access_key_id", .is_required = true, .is_secret = true},
                       {.name = "access_key_secret", .is_required = true, .is_secret = true},
                       {.name = "phone", .is_required = true, .is_secret = true},
                       {.name = "template", .is_required = true},
                       {.name = "parameters"},
                       {.name = "shown", .is_secret = true},
                       {.name = "url", .is_url = true}},
          .replies = {.code = "Code",
                      .fine = "OK",
                      .words = "Message",
                      .busy = {"isp.SYSTEM_ERROR", "isv.BUSINESS_LIMIT_CONTROL", "Throttling",
                               "Throttling.User", "ServiceUnavailable", "InternalError"}},
          .calls = to_aliyun_voice};
}

}  // namespace chepiao::channels
