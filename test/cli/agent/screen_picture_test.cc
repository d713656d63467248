#include "cli/agent/screen_picture.h"

#include "test/cli/agent/terminal_story.h"

namespace chepiao::agent {
namespace {

constexpr auto kMost = std::size_t{16} << 10;

TEST(picture, shows_every_line_and_runs_nothing) {
  auto const picture = picture_of(">AV:BJPSHH\n1  G1 <script>&\n 张三\x1B[2J\n", kMost);
  EXPECT_TRUE(picture.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\""));
  EXPECT_TRUE(picture.ends_with("</text></svg>"));
  for (auto const* shown : {"&gt;AV:BJPSHH</tspan>", "1  G1 &lt;script&gt;&amp;</tspan>",
                            " 张三 [2J</tspan>", "y=\"54\""}) {
    EXPECT_NE(std::string::npos, picture.find(shown)) << shown << "\n" << picture;
  }
}

TEST(picture, grows_with_its_longest_line) {
  EXPECT_NE(std::string::npos, picture_of("", kMost).find("viewBox=\"0 0 738 450\""));
  auto wide = std::string{};
  for (auto i = 0; i < 50; ++i) {
    wide += "张";
  }
  EXPECT_NE(std::string::npos, picture_of(wide, kMost).find("viewBox=\"0 0 918 450\""));
}

TEST(picture, has_room_for_the_first_lines_of_a_long_screen) {
  auto screen = std::string{"first"};
  for (auto i = 0; i < 1'000; ++i) {
    screen += "\n" + std::string(40, '&');
  }
  auto const picture = picture_of(screen, kMost);
  EXPECT_LE(picture.size(), kMost);
  EXPECT_GT(picture.size(), kMost - 700);
  EXPECT_NE(std::string::npos, picture.find(">first<"));
  EXPECT_TRUE(picture.ends_with("</tspan></text></svg>"));
}

TEST(picture, is_sent_where_the_terminal_is_told_to) {
  auto story = test::terminal_story{};
  story.sends_pictures = true;
  story.server.wants_screen = true;
  story.server.publish("query_av", {{"from", "BJP"}, {"to", "SHH"}, {"date", "2026-11-25"}});
  story.run();
  ASSERT_FALSE(story.server.screens.empty());
  EXPECT_TRUE(story.server.screens.back().starts_with("<svg"));
}

}  // namespace
}  // namespace chepiao::agent
