#include "server/common/signed_digits.h"

#include <algorithm>
#include <cstdint>
#include <span>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/crypto/hash.h"

namespace chepiao::api {
namespace {

// Over both, of which the digits have a length that is known.
std::string signature_of(keyed_hash const& key, std::string_view subject, std::string_view digits) {
  auto signed_text = std::string{digits};
  signed_text += subject;
  auto const digest = key.of(std::as_bytes(std::span{signed_text.data(), signed_text.size()}));
  auto in = byte_reader{std::span<std::byte const>{digest}};
  auto out = std::string{};
  append_hex(out, in.get<std::uint64_t>());
  append_hex(out, in.get<std::uint64_t>());
  return out;
}

// However much of it is right takes the same time.
bool same(std::string_view a, std::string_view b) {
  auto different = a.size() ^ b.size();
  for (auto i = std::size_t{0}; i < std::min(a.size(), b.size()); ++i) {
    different |= static_cast<std::size_t>(static_cast<unsigned char>(a[i] ^ b[i]));
  }
  return different == 0;
}

}  // namespace

std::string signed_digits(keyed_hash const& key,
                          std::string_view subject,
                          std::string_view digits) {
  return std::string{digits} + signature_of(key, subject, digits);
}

std::optional<std::string_view> digits_in(keyed_hash const& key,
                                          std::string_view subject,
                                          std::string_view text,
                                          std::size_t size) {
  if (text.size() < size) {
    return std::nullopt;
  }
  auto const digits = text.substr(0, size);
  return same(text.substr(size), signature_of(key, subject, digits)) ? std::optional{digits}
                                                                     : std::nullopt;
}

}  // namespace chepiao::api
