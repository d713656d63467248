#include "notify/push/aliyun_rpc.h"

#include <array>
#include <chrono>

#include <fmt/chrono.h>

#include "platform/crypto/legacy_hash.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/form.h"
#include "platform/text/hex.h"

namespace chepiao::channels {

outbound::call aliyun_rpc_call(aliyun_account const& account,
                               std::map<std::string, std::string> fields,
                               instant now,
                               rng& random) {
  auto nonce = std::array<std::byte, 16>{};
  random.fill(nonce);
  fields.insert(
      {{"Version", "2017-05-25"},
       {"RegionId", "cn-hangzhou"},
       {"Format", "JSON"},
       {"AccessKeyId", account.access_key_id},
       {"SignatureMethod", "HMAC-SHA1"},
       {"SignatureVersion", "1.0"},
       {"SignatureNonce", to_hex(nonce)},
       {"Timestamp", fmt::format("{:%Y-%m-%dT%H:%M:%SZ}", std::chrono::floor<seconds>(now))}});
  // Sorted by name, as it is signed and sent.
  auto const form = [&] { return to_form({fields.begin(), fields.end()}); };
  auto signature = to_base64(hmac_sha1(bytes_of(account.access_key_secret + "&"),
                                       bytes_of("POST&%2F&" + escaped(form()))));
  fields["Signature"] = std::move(signature);
  return {.method = "POST",
          .url = account.url + "/",
          .headers = {{"Content-Type", "application/x-www-form-urlencoded"}},
          .body = form()};
}

}  // namespace chepiao::channels
