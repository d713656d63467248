#include "server/offsite/destination.h"

#include <algorithm>
#include <set>
#include <stdexcept>
#include <utility>

#include "platform/crypto/hash.h"
#include "platform/text/ascii.h"
#include "platform/text/byte_view.h"
#include "platform/text/half_width.h"
#include "server/offsite/folder_store.h"

namespace chepiao::app::offsite {

digest256 parse_recovery_key(std::string_view typed) {
  constexpr auto kDigitsMin = std::size_t{32};
  constexpr auto kDifferentDigitsMin = std::size_t{6};
  constexpr auto kByteOrderMark = std::string_view{"\xEF\xBB\xBF"};
  if (typed.starts_with(kByteOrderMark)) typed.remove_prefix(kByteOrderMark.size());
  auto digits = lower_case(half_width(typed));
  std::erase_if(digits, [](char c) { return c == '-' || kWhitespace.contains(c); });
  if (digits.size() < kDigitsMin || digits.find_first_not_of("0123456789abcdef") != digits.npos ||
      std::set(digits.begin(), digits.end()).size() < kDifferentDigitsMin) {
    throw std::invalid_argument{"recovery_key must be at least 32 random hexadecimal digits"};
  }
  return sha256_of(bytes_of(digits));
}

std::unique_ptr<object_store> open_store(destination const& to,
                                         outbound::caller& client,
                                         std::stop_token stop) {
  if (auto const* const bucket = std::get_if<s3_address>(&to.place)) {
    return std::make_unique<s3_store>(*bucket, client, std::move(stop));
  }
  return std::make_unique<folder_store>(std::get<std::filesystem::path>(to.place), std::move(stop));
}

}  // namespace chepiao::app::offsite
