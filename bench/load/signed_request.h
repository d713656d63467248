#pragma once

#include <string>
#include <string_view>

namespace chepiao::load {

struct api_secret {
  std::string key;
  std::string secret;
};

// A POST of JSON, signed in the way C of docs/agencies/api-and-signing.md. `nonce`: another one
// each time.
std::string signed_post(api_secret const& by,
                        std::string_view path,
                        std::string_view body,
                        std::string_view nonce);

}  // namespace chepiao::load
