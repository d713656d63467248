#include <future>
#include <string>

#include <gtest/gtest.h>

#include "test/server/api/shop.h"
#include "test/server/api/solved_work.h"

// People buy tickets; so do programs, which show what they are by how they do it.

namespace chepiao::test::warden_tests {
namespace {

using std::chrono::minutes;

struct guarded_house {
  explicit guarded_house(guard_rules rules = {}) : world{shop::generous(), shop_world(), rules} {}

  shop world;
  http_client client = world.connect();

  http_response look(std::string const& who) {
    return client.get("/api/v1/journeys?from=Aton&to=Cton&date=2026-11-23", as(who));
  }
  http_response order(std::string const& who,
                      std::string const& key,
                      std::string const& answer = {}) {
    auto headers = as(who, key);
    if (!answer.empty()) {
      headers.emplace_back("Challenge-Answer", answer);
    }
    return client.post("/api/v1/orders", order_body(departure()), headers);
  }
  std::string solve(header_list const& who) { return solved_work(client, who); }
};

TEST(warden, does_not_stand_in_the_way_of_people) {
  auto house = guarded_house{};
  auto const wei = house.world.sign_up("wei");
  house.world.advance(minutes{1});
  EXPECT_EQ(house.look(wei).status, 200);
  house.world.advance(minutes{1});
  EXPECT_EQ(house.order(wei, "one").status, 201);
}

TEST(warden, wants_work_of_who_orders_faster_than_anybody_can) {
  auto house = guarded_house{};
  auto const bot = house.world.sign_up("bot");  // all within one moment
  house.look(bot);
  auto const first = house.order(bot, "one");
  ASSERT_EQ(first.status, 403) << first.body;
  EXPECT_EQ(text_at(first, "/code"), "challenge_required");

  auto const held = house.order(bot, "one", house.solve(as(bot)));
  EXPECT_EQ(held.status, 201) << held.body;
}

TEST(warden, takes_each_answer_once_and_from_its_asker_only) {
  auto house = guarded_house{};
  auto const bot = house.world.sign_up("bot");
  auto const answer = house.solve(as(bot));
  EXPECT_EQ(text_at(house.order(bot, "one", answer + "1"), "/code"), "challenge_failed");
  EXPECT_EQ(text_at(house.order(bot, "one", answer), "/code"), "challenge_failed")
      << "one try each";
  auto const other = house.world.sign_up("other");
  EXPECT_EQ(text_at(house.order(other, "one", house.solve(as(bot))), "/code"), "challenge_failed")
      << "solved by somebody else";
}

TEST(warden, lets_who_looks_like_a_program_wait) {
  auto rules = guard_rules{};
  rules.risks.grades = {0, 1'000, 10, 1'000, 1'000};  // delayed, and nothing else
  auto house = guarded_house{rules};
  auto const bot = house.world.sign_up("bot");
  auto waiting = std::async(std::launch::async, [&] {
    return house.world.connect().post("/api/v1/orders", order_body(departure()), as(bot, "one"));
  });
  while (waiting.wait_for(std::chrono::milliseconds{5}) != std::future_status::ready) {
    house.world.advance(seconds{1});
  }
  EXPECT_EQ(waiting.get().status, 201);
}

TEST(warden, refuses_a_program_and_says_until_when) {
  auto rules = guard_rules{};
  rules.risks.grades = {0, 1'000, 1'000, 1'000, 10};
  auto house = guarded_house{rules};
  auto const bot = house.world.sign_up("bot");
  auto const refused = house.order(bot, "one");
  EXPECT_EQ(refused.status, 403);
  EXPECT_EQ(text_at(refused, "/code"), "automated_request");
  EXPECT_GT(std::stoi(refused.header("retry-after").value_or("0")), 60);

  auto const clerk = house.world.hire("clerk");
  auto const list = house.client.get("/api/v1/admin/watched", as(clerk));
  EXPECT_EQ(text_at(list, "/accounts/0/username"), "bot") << list.body;
  EXPECT_EQ(text_at(list, "/accounts/0/grade"), "refused");
  EXPECT_EQ(
      house.client
          .post("/api/v1/admin/watched/" + text_at(list, "/accounts/0/account_id") + "/excuse", "",
                as(clerk))
          .status,
      204);
  EXPECT_EQ(house.order(bot, "one").status, 201) << "staff knows better";
}

TEST(warden, holds_everybody_to_a_pace) {
  auto rules = guard_rules{};
  auto& browse = rules.rates.rows[static_cast<std::size_t>(errand::browse)];
  browse.limits = {pace_limit{3, seconds{10}}, pace_limit{}, pace_limit{5, seconds{10}}};
  auto house = guarded_house{rules};
  auto const wei = house.world.sign_up("wei");
  for (auto i = 0; i < 3; ++i) {
    EXPECT_EQ(house.look(wei).status, 200);
  }
  auto const much = house.look(wei);
  EXPECT_EQ(much.status, 429);
  EXPECT_EQ(text_at(much, "/code"), "rate_limited");
  EXPECT_EQ(text_at(much, "/field"), "account");
  EXPECT_EQ(much.header("retry-after").value_or(""), "10");
  house.world.advance(seconds{10});
  EXPECT_EQ(house.look(wei).status, 200);
  auto stranger = http_response{};
  for (auto i = 0; i < 6; ++i) {
    stranger = house.client.get("/api/v1/journeys?from=Aton&to=Cton&date=2026-11-23");
  }
  EXPECT_EQ(text_at(stranger, "/field"), "address");
}

TEST(warden, makes_guessing_passwords_costly) {
  auto rules = guard_rules{};
  rules.rates.rows[static_cast<std::size_t>(errand::failed_sign_in)].limits[2] = {3, minutes{1}};
  auto house = guarded_house{rules};
  house.world.sign_up("wei");
  auto const guess = [&](header_list const& headers = {}) {
    return house.client.post("/api/v1/sessions", R"({"username":"wei","password":"123456789"})",
                             headers);
  };
  for (auto i = 0; i < 3; ++i) {
    EXPECT_EQ(guess().status, 401);
  }
  EXPECT_EQ(text_at(guess(), "/code"), "challenge_required");
  EXPECT_EQ(guess({{"Challenge-Answer", house.solve({})}}).status, 401) << "costly, not forbidden";
}

TEST(warden, names_devices_that_it_knows_again) {
  auto rules = guard_rules{};
  auto& browse = rules.rates.rows[static_cast<std::size_t>(errand::browse)];
  browse.limits = {pace_limit{}, pace_limit{2, seconds{10}}, pace_limit{}};
  auto house = guarded_house{rules};
  auto const name = text_at(house.client.post("/api/v1/devices", ""), "/device_id");
  auto const look = [&](std::string const& device) {
    return house.client
        .get("/api/v1/journeys?from=Aton&to=Cton&date=2026-11-23", {{"Device-Id", device}})
        .status;
  };
  EXPECT_EQ(look(name), 200);
  EXPECT_EQ(look(name), 200);
  EXPECT_EQ(look(name), 429);
  EXPECT_EQ(look(text_at(house.client.post("/api/v1/devices", ""), "/device_id")), 200);
  EXPECT_EQ(look("00000000000000000000000000000000"), 200) << "no name of ours: no device";
}

}  // namespace
}  // namespace chepiao::test::warden_tests
