#include "agency/signing/text.h"

#include <openssl/evp.h>

namespace chepiao::signing {
namespace {

constexpr auto kHexDigits = std::string_view{"0123456789abcdef"};

void append_escaped(std::string& out, char c) {
  constexpr auto kShort = std::string_view{"\"\\\b\f\n\r\t"};
  constexpr auto kLetters = std::string_view{"\"\\bfnrt"};
  if (auto const known = kShort.find(c); known != std::string_view::npos) {
    out += '\\';
    out += kLetters[known];
    return;
  }
  auto const code = static_cast<unsigned char>(c);
  if (code >= 0x20) {
    out += c;
    return;
  }
  out += "\\u00";
  out += kHexDigits[code >> 4U];
  out += kHexDigits[code & 15U];
}

}  // namespace

std::string lower_case(std::string_view text) {
  auto out = std::string{text};
  for (auto& c : out) {
    c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return out;
}

std::string to_base64(std::span<std::byte const> bytes) {
  auto out = std::string(4 * ((bytes.size() + 2) / 3) + 1, '\0');  // with room for the NUL
  auto const size = EVP_EncodeBlock(reinterpret_cast<unsigned char*>(out.data()),
                                    reinterpret_cast<unsigned char const*>(bytes.data()),
                                    static_cast<int>(bytes.size()));
  out.resize(static_cast<std::size_t>(size));
  return out;
}

std::optional<std::vector<std::byte>> from_base64(std::string_view text) {
  auto out = std::vector<std::byte>(text.size() / 4 * 3 + 3);
  auto const size = EVP_DecodeBlock(reinterpret_cast<unsigned char*>(out.data()),
                                    reinterpret_cast<unsigned char const*>(text.data()),
                                    static_cast<int>(text.size()));
  if (size < 0) {
    return std::nullopt;
  }
  auto const padding = text.size() - (text.find_last_not_of('=') + 1);
  if (padding > 2) {
    return std::nullopt;
  }
  out.resize(static_cast<std::size_t>(size) - padding);
  // OpenSSL passes over blanks and bits that say nothing.
  return to_base64(out) == text ? std::optional{std::move(out)} : std::nullopt;
}

std::string json_string(std::string_view text) {
  auto out = std::string{'"'};
  out.reserve(text.size() + 2);
  for (auto const c : text) {
    append_escaped(out, c);
  }
  out += '"';
  return out;
}

}  // namespace chepiao::signing
