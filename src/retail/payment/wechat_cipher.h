#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <boost/json.hpp>

namespace chepiao::payment {

// AEAD_AES_256_GCM with the merchant's "APIv3 key" of 32 bytes, as WeChat Pay seals what it sends
// (https://pay.weixin.qq.com/doc/v3/merchant/4012071382): {algorithm, ciphertext, associated_data,
// nonce}, the ciphertext in base64 with the tag of 16 bytes at its end. Nothing when it does not
// open.
std::optional<std::string> open_resource(std::string_view api_key, boost::json::object const&);

}  // namespace chepiao::payment
