#include "platform/text/markup_text.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(markup_text, escapes_the_chosen_quotes) {
  EXPECT_EQ(markup_text("<&>\"'"), "&lt;&amp;&gt;&quot;'");
  EXPECT_EQ(markup_text("<\"'", escape_quotes::none), "&lt;\"'");
  EXPECT_EQ(markup_text("<\"'", escape_quotes::both), "&lt;&quot;&#39;");
}

}  // namespace
}  // namespace chepiao
