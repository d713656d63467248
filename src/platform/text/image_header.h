#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace chepiao {

enum class image_format : std::uint8_t { png, jpeg, webp };

struct image_header {
  image_format format{};
  std::uint32_t width = 0;
  std::uint32_t height = 0;
  friend bool operator==(image_header const&, image_header const&) = default;
};

// Format and size of a PNG, JPEG or WebP file, read without decoding it. Nothing for any other
// bytes, and for a picture without pixels.
std::optional<image_header> read_image_header(std::string_view file);

}  // namespace chepiao
