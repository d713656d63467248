#pragma once

#include <string>
#include <string_view>

namespace chepiao::api::wire12306 {

// What somebody typed as a password: newer clients send '@' and base64 of SM4-ECB with a key that
// everybody knows, older ones the password. Anything else is what was typed.
std::string typed_password(std::string_view sent);

}  // namespace chepiao::api::wire12306
