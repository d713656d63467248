#include "cli/watch/host_line.h"

#include <gtest/gtest.h>

#include "test/cli/watch/wire_host.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"

namespace chepiao::upstream {
namespace {

constexpr auto kMachines = 20;

// A service of many machines, all of which answer in turn as `answers` says.
struct many_machines : testing::Test, outbound::caller {
  many_machines() {
    auto hosts = std::vector<std::string>{};
    for (auto i = 1; i <= kMachines; ++i) {
      hosts.push_back("https://kyfw.12306.cn@10.0.0." + std::to_string(i));
    }
    line.emplace(*this, time, chance, std::move(hosts));
  }

  void send(outbound::call, on_answer tell) override {
    ++asked;
    if (is_well(asked)) {
      return tell(outbound::answer{.status = 200, .headers = {}, .body = R"({"status":true})"});
    }
    ++failed;
    tell(std::unexpected{outbound::no_answer::timed_out});
  }

  // As a watch job does: again and again.
  void look_on_for(seconds how_long) {
    for (auto const end = time.now() + how_long; time.now() < end;) {
      (void)line->ask({.path = "/", .why = wire_request::errand::search}, cookies, waiting);
    }
  }

  test::manual_clock time;
  test::seeded_rng chance{7};
  test::quick_patience waiting{time};
  cookie_jar cookies;
  std::function<bool(int)> is_well = [](int) { return false; };
  int asked = 0;
  int failed = 0;
  std::optional<host_line> line;
};

TEST_F(many_machines, are_not_asked_one_after_the_other_when_all_are_down) {
  look_on_for(std::chrono::hours{1});
  EXPECT_GE(asked, 60);
  EXPECT_LE(asked, 72) << "ten in a row, then one a minute";
}

TEST_F(many_machines, are_spared_while_every_other_answer_is_missing) {
  is_well = [](int nth) { return nth % 2 == 0; };
  look_on_for(std::chrono::hours{1});
  EXPECT_LE(failed, 85) << "a tenth of what went well comes on top";
}

TEST_F(many_machines, are_asked_as_always_as_soon_as_one_is_well) {
  look_on_for(std::chrono::minutes{10});
  is_well = [](int) { return true; };
  look_on_for(std::chrono::minutes{1});
  asked = 0;
  look_on_for(std::chrono::minutes{1});
  EXPECT_EQ(asked, 60);
}

}  // namespace
}  // namespace chepiao::upstream
