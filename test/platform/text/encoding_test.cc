#include "platform/text/encoding.h"

#include <gtest/gtest.h>

#include "platform/text/half_width.h"

namespace chepiao {
namespace {

using namespace std::string_view_literals;

std::string detected_as(std::string_view bytes) {
  auto const found = detect_encoding(bytes);
  return std::string{found.name} + (found.certain ? " " : "? ") + to_utf8(bytes, found.name);
}

TEST(encoding, detects_unicode_with_and_without_a_mark) {
  EXPECT_EQ(detected_as("abc"), "UTF-8 abc");
  EXPECT_EQ(detected_as("\uFEFF北京"), "UTF-8 北京");
  EXPECT_EQ(detected_as("Москва,Zürich"), "UTF-8 Москва,Zürich");
  EXPECT_EQ(detected_as("\xFF\xFE\x17\x53"), "UTF-16LE 北");
  EXPECT_EQ(detected_as("\xFE\xFF\x53\x17"), "UTF-16BE 北");
  EXPECT_EQ(detected_as("i\0d\0,\0\x17\x53"sv), "UTF-16LE id,北");
  EXPECT_EQ(detected_as("\0i\0d\0,\x53\x17"sv), "UTF-16BE id,北");
}

TEST(encoding, tells_chinese_from_western_code_pages) {
  EXPECT_EQ(detected_as("A,\xB6\xAB\xD5\xBE,1"), "GB18030 A,东站,1");
  EXPECT_EQ(detected_as("G1\xB4\xCE,\xB1\xB1\xBE\xA9\x95\x32\x82\x36"), "GB18030 G1次,北京𠀀");
  // Each of these is valid GB18030 too.
  EXPECT_EQ(detected_as("Z\xFCrich"), "Windows-1252 Zürich");
  EXPECT_EQ(detected_as("\xC9vry"), "Windows-1252 Évry");
  EXPECT_EQ(detected_as("Concei\xE7\xE3o"), "Windows-1252 Conceição");
  EXPECT_EQ(detected_as("Hyvink\xE4\xE4,1"), "Windows-1252 Hyvinkää,1");
  EXPECT_EQ(detected_as("Malm\xF6|1"), "Windows-1252 Malmö|1");
  EXPECT_EQ(detected_as("King\x92s Cross"), "Windows-1252 King’s Cross");
  EXPECT_EQ(detected_as("Malm\xF6,5 \x80"), "Windows-1252 Malmö,5 €");
}

TEST(encoding, says_when_two_readings_are_plausible) {
  EXPECT_EQ(detected_as("CRH\xD0\xCD"), "Windows-1252? CRHÐÍ");     // or CRH型
  EXPECT_EQ(detected_as("1,\xC2\xB3\xC9\xBD"), "GB18030? 1,鲁山");  // also valid UTF-8
  EXPECT_FALSE(detect_encoding("Z\xFCrich\nZürich\n").certain);     // two files joined
  EXPECT_FALSE(detect_encoding("\xB1\xB1\xBE\xA9\xC4\xCF\n上海\n").certain);
  EXPECT_FALSE(detect_encoding("\xA5\x78\xA5\x5F,\xB0\xAA\xB6\xAF").certain);  // Big5
}

TEST(encoding, a_damaged_byte_does_not_make_utf8_something_else) {
  EXPECT_EQ(detected_as("北京,上海\xFF"), "UTF-8 北京,上海\uFFFD");
}

TEST(encoding, decodes_characters_that_are_split_between_pieces) {
  for (auto const& [encoding, bytes] : {std::pair{kUtf16Le, "\x17\x53\x40\xD8\0\xDC\x17"sv},
                                        std::pair{kGb18030, "\xB1\xB1\x95\x32\x82\x36\xB1"sv}}) {
    auto decoder = text_decoder{encoding};
    auto out = std::string{};
    for (auto i = std::size_t{0}; i < bytes.size(); ++i) {
      decoder.decode(bytes.substr(i, 1), false, out);
    }
    decoder.decode({}, true, out);
    EXPECT_EQ(out, "北𠀀\uFFFD");
  }
}

TEST(encoding, knows_the_names_that_people_type) {
  EXPECT_EQ(encoding_named("gbk"), "GB18030");
  EXPECT_EQ(encoding_named("utf_8"), "UTF-8");
  EXPECT_EQ(encoding_named("CP1252"), "Windows-1252");
  EXPECT_EQ(to_utf8("\xA5\x78\xA5\x5F", encoding_named("big5").value()), "台北");
  EXPECT_EQ(encoding_named("klingon"), std::nullopt);
  EXPECT_EQ(encoding_named("../gbk"), std::nullopt);
}

TEST(half_width, maps_forms_and_keeps_the_rest) {
  EXPECT_EQ(half_width("Ｇ１２，８：０５\u3000北京、\u200B—\xFF"), "G12,8:05 北京,-\xFF");
}

}  // namespace
}  // namespace chepiao
