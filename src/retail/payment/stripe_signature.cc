#include "retail/payment/stripe_signature.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <vector>

#include "platform/crypto/hash.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"
#include "retail/payment/stripe_objects.h"

namespace chepiao::payment {
namespace {

constexpr auto kTolerance = std::int64_t{300};

std::vector<std::string_view> values_of(std::string_view header, std::string_view name) {
  auto out = std::vector<std::string_view>{};
  while (!header.empty()) {
    auto const end = std::min(header.find(','), header.size());
    if (header.starts_with(name)) {
      out.push_back(header.substr(name.size(), end - name.size()));
    }
    header.remove_prefix(std::min(end + 1, header.size()));
  }
  return out;
}

std::string mac_of(std::string_view time, std::string_view body, std::string_view secret) {
  auto text = std::string{time};
  text += '.';
  text += body;
  return to_hex(hmac_sha256(bytes_of(secret), bytes_of(text)));
}

}  // namespace

bool stripe_signature_holds(std::string_view header,
                            std::string_view body,
                            std::string_view secret,
                            instant now) {
  auto const time = values_of(header, "t=");
  auto sent = std::int64_t{0};
  if (time.size() != 1 ||
      std::from_chars(time[0].data(), time[0].data() + time[0].size(), sent).ptr !=
          time[0].data() + time[0].size()) {
    return false;
  }
  auto const age = stripe_time(now) - sent;
  if (time[0].empty() || age > kTolerance || age < -kTolerance) {
    return false;
  }
  auto const expected = mac_of(time[0], body, secret);
  return std::ranges::any_of(values_of(header, "v1="), [&](std::string_view given) {
    return equal_in_constant_time(bytes_of(given), bytes_of(expected));
  });
}

}  // namespace chepiao::payment
