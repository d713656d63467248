#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>

// SM4 in ECB mode with PKCS #7 padding, which the 12306 protocol uses to obscure passwords. It
// authenticates nothing. The key has 16 bytes.

namespace chepiao {

std::string sm4_ecb_encrypt(std::string_view key, std::string_view plain);
// Nothing if the length or the padding is wrong.
std::optional<std::string> sm4_ecb_decrypt(std::string_view key, std::span<std::byte const>);

}  // namespace chepiao
