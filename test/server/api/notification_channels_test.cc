#include <gtest/gtest.h>

#include "test/server/api/shop.h"

// How people are told, besides by mail.

namespace chepiao::test::notification_channels_tests {
namespace {

constexpr auto kChannels = "/api/v1/me/notification-channels";
constexpr auto kHook = R"({"name":"my program","kind":"webhook","language":"en",
    "events":["ordered"],"settings":{"url":"https://lina.example/hook?key=K-71","secret":"a secret of 16 bytes"}})";

TEST(notification_channels, keep_their_language) {
  auto world = shop{};
  auto const lina = as(world.sign_up("lina"));
  auto client = world.connect();
  auto body = boost::json::parse(kHook).as_object();
  body["language"] = "de";
  ASSERT_EQ(client.post(kChannels, boost::json::serialize(body), lina).status, 201);
  EXPECT_EQ(text_at(client.get(kChannels, lina), "/channels/0/language"), "de");
}

TEST(notification_channels, are_added_tried_and_removed) {
  auto world = shop{};
  auto const lina = as(world.sign_up("lina"));
  auto client = world.connect();
  auto const added = client.post(kChannels, kHook, lina);
  ASSERT_EQ(added.status, 201) << added.body;
  auto const path = std::string{kChannels} + "/" + text_at(added, "/id");

  auto const all = client.get(kChannels, lina);
  EXPECT_EQ(text_at(all, "/channels/0/name"), "my program");
  EXPECT_EQ(text_at(all, "/channels/0/events/0"), "ordered");
  EXPECT_EQ(all.body.find("K-71"), std::string::npos) << "keys are not shown again";

  auto const tried = client.post(path + "/test", "", lina);
  EXPECT_EQ(text_at(tried, "/outcome"), "taken") << tried.body;
  auto const sent = world.outside.next();
  ASSERT_TRUE(sent);
  EXPECT_EQ(sent->url, "https://lina.example/hook?key=K-71");

  EXPECT_EQ(client.request("DELETE", path, "", lina).status, 204);
  EXPECT_EQ(client.post(path + "/test", "", lina).status, 404);
  EXPECT_EQ(parsed(client.get(kChannels, lina)).at("channels").as_array().size(), 0U);
}

TEST(notification_channels, of_a_browser_are_removed_when_its_subscription_has_ended) {
  constexpr auto kBrowser = R"({"name":"phone","kind":"web_push","settings":{
      "endpoint":"https://push.example/1","auth":"BTBZMqHH6r4Tts7J_aSIgg",
      "p256dh":"BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"}})";
  auto world = shop{};
  auto const lina = as(world.sign_up("lina"));
  auto client = world.connect();
  for (auto const status : {404, 410, 403}) {
    world.outside.status = status;
    auto const added = client.post(kChannels, kBrowser, lina);
    ASSERT_EQ(added.status, 201) << added.body;
    client.post(std::string{kChannels} + "/" + text_at(added, "/id") + "/test", "", lina);
    EXPECT_EQ(parsed(client.get(kChannels, lina)).at("channels").as_array().size(),
              status == 403 ? 1U : 0U);
  }
}

TEST(notification_channels, of_somebody_else_are_not_there) {
  auto world = shop{};
  auto client = world.connect();
  auto const added = client.post(kChannels, kHook, as(world.sign_up("lina")));
  auto const path = std::string{kChannels} + "/" + text_at(added, "/id");
  auto const bob = as(world.sign_up("bob"));
  EXPECT_EQ(client.post(path + "/test", "", bob).status, 404);
  EXPECT_EQ(client.request("DELETE", path, "", bob).status, 404);
}

TEST(notification_channels, name_the_setting_that_is_missing) {
  auto world = shop{};
  auto client = world.connect();
  auto const told = client.post(kChannels, R"({"name":"phone","kind":"ntfy","settings":{}})",
                                as(world.sign_up("lina")));
  EXPECT_EQ(told.status, 422);
  EXPECT_EQ(text_at(told, "/field"), "settings.topic");
}

}  // namespace
}  // namespace chepiao::test::notification_channels_tests
