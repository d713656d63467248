#include "platform/text/settings_text.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

std::string settings_error(std::string_view bytes) {
  try {
    settings_text(bytes, "a.toml");
  } catch (unreadable_settings const& error) {
    return error.what();
  }
  return {};
}

TEST(settings_text, gives_utf8_with_line_feeds) {
  EXPECT_EQ(settings_text("\uFEFFa = '北京'\r\nb = 1\r", "f"), "a = '北京'\nb = 1\n");
  EXPECT_EQ(settings_text("a = '\xB1\xB1\xBE\xA9'", "f"), "a = '北京'");
  EXPECT_EQ(settings_text(std::string_view{"a\0=\0b\0\r\0\n\0", 10}, "f"), "a=b\n");
}

TEST(settings_text, refuses_a_doubtful_value_but_not_a_doubtful_comment) {
  EXPECT_EQ(settings_error("a = 1 # CRH\xD0\xCD\n"), "");
  EXPECT_EQ(settings_error("a = 1\nb = '#CRH\xD0\xCD'\n"),
            "a.toml: line 2: the encoding cannot be detected reliably; save the file as UTF-8");
  EXPECT_TRUE(settings_error("\uFEFFa = '\xFF'").starts_with("a.toml: line 1: some bytes are not"));
}

TEST(settings_text, finds_the_comment_of_a_line) {
  EXPECT_EQ(without_comment("a = \"x # y\" # z"), "a = \"x # y\" ");
  EXPECT_EQ(without_comment("a = O'Hare # it's"), "a = O'Hare ");
  EXPECT_EQ(without_comment(" ; a = 1"), "");
}

TEST(settings_text, refuses_a_file_that_is_missing_or_endless) {
  EXPECT_THROW(read_settings_text("no-such-file.toml"), unreadable_settings);
  EXPECT_THROW(read_settings_text("/dev/zero"), unreadable_settings);
}

}  // namespace
}  // namespace chepiao
