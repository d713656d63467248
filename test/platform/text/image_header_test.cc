#include "platform/text/image_header.h"

#include <cstddef>
#include <string_view>

#include <gtest/gtest.h>

namespace chepiao {
namespace {

using namespace std::string_view_literals;

constexpr auto kPngOfDesktop =
    "\x89PNG\r\n\x1A\n\0\0\0\rIHDR\0\0\x07\x80\0\0\x04\x38\x08\x02\0\0\0sum!"sv;
// A comment, a fill byte, then a progressive frame.
constexpr auto kJpegOfDesktop = "\xFF\xD8\xFF\xFE\0\x04hi\xFF\xFF\xC2\0\x11\x08\x04\x38\x07\x80"sv;
constexpr auto kLossyWebpOfDesktop = "RIFFsizeWEBPVP8 sizetag\x9D\x01\x2A\x80\x07\x38\x04"sv;
constexpr auto kLosslessWebpOfDesktop = "RIFFsizeWEBPVP8Lsize\x2F\x7F\xC7\x0D\x01pixel"sv;
constexpr auto kExtendedWebpOfDesktop = "RIFFsizeWEBPVP8Xsizeflag\x7F\x07\0\x37\x04\0"sv;

TEST(image_headers, give_format_and_size) {
  EXPECT_EQ(read_image_header(kPngOfDesktop), (image_header{image_format::png, 1920, 1080}));
  EXPECT_EQ(read_image_header(kJpegOfDesktop), (image_header{image_format::jpeg, 1920, 1080}));
  for (auto const file : {kLossyWebpOfDesktop, kLosslessWebpOfDesktop, kExtendedWebpOfDesktop}) {
    EXPECT_EQ(read_image_header(file), (image_header{image_format::webp, 1920, 1080}));
  }
}

TEST(image_headers, are_not_found_in_truncated_or_other_files) {
  for (auto const file :
       {kPngOfDesktop, kJpegOfDesktop, kLossyWebpOfDesktop, kExtendedWebpOfDesktop}) {
    for (auto size = std::size_t{0}; size < file.size(); ++size) {
      EXPECT_EQ(read_image_header(file.substr(0, size)), std::nullopt) << size;
    }
  }
  EXPECT_EQ(read_image_header("<svg xmlns='http://www.w3.org/2000/svg'/>"), std::nullopt);
  EXPECT_EQ(read_image_header("\xFF\xD8\xFF\xC0\0\x11\x08\0\0\x07\x80"sv), std::nullopt);
}

}  // namespace
}  // namespace chepiao
