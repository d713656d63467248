#include "platform/text/image_header.h"

#include <cstddef>

namespace chepiao {
namespace {

using namespace std::string_view_literals;

// The signature, then the length and type of the first chunk, which starts with width and height.
constexpr auto kPngStart = "\x89PNG\r\n\x1A\n\0\0\0\rIHDR"sv;
constexpr auto kJpegStart = "\xFF\xD8"sv;

std::uint32_t big_endian_at(std::string_view bytes, std::size_t start, std::size_t size) {
  auto out = std::uint32_t{0};
  for (auto const byte : bytes.substr(start, size)) {
    out = (out << 8U) | static_cast<unsigned char>(byte);
  }
  return out;
}

std::uint32_t little_endian_at(std::string_view bytes, std::size_t start, std::size_t size) {
  auto out = std::uint32_t{0};
  for (auto i = size; i > 0; --i) {
    out = (out << 8U) | static_cast<unsigned char>(bytes[start + i - 1]);
  }
  return out;
}

std::optional<image_header> read_png_header(std::string_view chunk) {
  constexpr auto kChunkBytes = std::size_t{17};  // with its checksum
  if (chunk.size() < kChunkBytes) {
    return std::nullopt;
  }
  return image_header{image_format::png, big_endian_at(chunk, 0, 4), big_endian_at(chunk, 4, 4)};
}

// Each segment is 0xFF, a marker and a length that counts itself. A frame header goes on with
// precision, height and width.
std::optional<image_header> read_jpeg_header(std::string_view rest) {
  constexpr auto kFrameBytes = std::size_t{9};
  constexpr auto kFill = 0xFFU;
  constexpr auto kBaselineFrame = 0xC0U;
  constexpr auto kProgressiveFrame = 0xC2U;
  constexpr auto kStartOfScan = 0xDAU;
  while (rest.size() >= kFrameBytes && big_endian_at(rest, 0, 1) == kFill) {
    auto const marker = big_endian_at(rest, 1, 1);
    if (marker >= kBaselineFrame && marker <= kProgressiveFrame) {
      return image_header{image_format::jpeg, big_endian_at(rest, 7, 2), big_endian_at(rest, 5, 2)};
    }
    auto const size = marker == kFill ? 1 : 2 + std::size_t{big_endian_at(rest, 2, 2)};
    if (marker == kStartOfScan || size > rest.size()) {
      break;
    }
    rest.remove_prefix(size);
  }
  return std::nullopt;
}

// RFC 9649: the first chunk is a lossy frame, a lossless one, or the header of an extended file.
std::optional<image_header> read_webp_header(std::string_view file) {
  constexpr auto kHeaderBytes = std::size_t{30};
  constexpr auto k14Bits = 0x3FFFU;
  if (file.size() < kHeaderBytes) {
    return std::nullopt;
  }
  auto const kind = file.substr(8, 8);
  if (kind == "WEBPVP8 " && file.substr(23, 3) == "\x9D\x01\x2A") {
    return image_header{image_format::webp, little_endian_at(file, 26, 2) & k14Bits,
                        little_endian_at(file, 28, 2) & k14Bits};
  }
  if (kind == "WEBPVP8L" && file[20] == '\x2F') {
    auto const bits = little_endian_at(file, 21, 4);
    return image_header{image_format::webp, (bits & k14Bits) + 1, ((bits >> 14U) & k14Bits) + 1};
  }
  if (kind == "WEBPVP8X") {
    return image_header{image_format::webp, little_endian_at(file, 24, 3) + 1,
                        little_endian_at(file, 27, 3) + 1};
  }
  return std::nullopt;
}

}  // namespace

std::optional<image_header> read_image_header(std::string_view file) {
  auto out = std::optional<image_header>{};
  if (file.starts_with(kPngStart)) {
    out = read_png_header(file.substr(kPngStart.size()));
  } else if (file.starts_with(kJpegStart)) {
    out = read_jpeg_header(file.substr(kJpegStart.size()));
  } else if (file.starts_with("RIFF")) {
    out = read_webp_header(file);
  }
  return out && out->width > 0 && out->height > 0 ? out : std::nullopt;
}

}  // namespace chepiao
