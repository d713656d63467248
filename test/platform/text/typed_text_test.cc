#include "platform/text/typed_text.h"

#include <gtest/gtest.h>

namespace chepiao::typed_text_tests {
namespace {

TEST(compact_number, drops_grouping_and_folds_digits) {
  for (auto const* typed : {"e1234", " e 12-34\t", "ｅ１２\u3000３４", "e12\u00A0\u201334",
                            "e12ー34", "\u200Ee1234\uFEFF", "e١٢٣٤", "e१२३४"}) {
    EXPECT_EQ(compact_number(typed), "e1234") << typed;
  }
  EXPECT_EQ(compact_number("E1é?"), "E1é?");
  EXPECT_EQ(compact_number("E 1\xFF"), "E 1\xFF");
}

TEST(visible_text, keeps_real_names_as_they_are) {
  for (auto const* name :
       {"古丽·买买提", "山田\u3000太郎", "علی\u200Cرضا", "ශ්\u200Dරී", "നായര്\u200D", "葛\U000E0100城",
        "O'Neil  Jr.", "Jose\u0301", "王\uE863"}) {
    EXPECT_EQ(visible_text(name), name);
  }
}

TEST(visible_text, removes_what_has_no_effect) {
  EXPECT_EQ(visible_text("\u00A0张\u200B三\u200E\u3000\t"), "张三");
  EXPECT_EQ(visible_text("Ann\u00ADe \u2060"), "Anne");
  EXPECT_EQ(visible_text(" Ann\r\n"), "Ann");
}

TEST(visible_text, is_empty_when_nothing_shows) {
  for (auto const* text : {"", " ", "\u200B", "\u200D\u200C", "\u3164", "\uFFA0", "\u2800",
                           "\u00A0", "\uFE0F", "\u0301", "\uFEFF", "\u2003\U000E0041"}) {
    EXPECT_EQ(visible_text(text), "") << text;
  }
}

TEST(character_count, counts_code_points) {
  EXPECT_EQ(character_count("aé王\U00020000"), 4U);
}

}  // namespace
}  // namespace chepiao::typed_text_tests
