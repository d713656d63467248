#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>

// AES-GCM with the tag after the ciphertext. Any thread.

namespace chepiao::aes_gcm {

constexpr auto kNonceSize = std::size_t{12};
constexpr auto kTagSize = std::size_t{16};

struct parameters {
  std::span<std::byte const> key;  // 16 or 32 bytes
  std::span<std::byte const> nonce;
  std::span<std::byte const> associated_data{};
};

// `out` is kTagSize bytes longer than `plain`.
void encrypt(parameters const&, std::string_view plain, std::span<std::byte> out);
// Nothing if the input is shorter than a tag or does not authenticate.
std::optional<std::string> decrypt(parameters const&, std::span<std::byte const> input);

}  // namespace chepiao::aes_gcm
