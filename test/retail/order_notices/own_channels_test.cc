#include <future>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "identity/accounts/identity.h"
#include "retail/order_notices/own_channels.h"
#include "test/notify/push/world.h"

// Somebody's watch job holds seats for a few minutes: their phone is to ring.

namespace chepiao::test {
namespace {

using channels::test::some_ntfy;
using outbound::letter_kind;
using outbound::receipt;

constexpr auto kLina = account_id{7};
constexpr auto kBo = account_id{8};

class own_channels_of_people : public testing::Test {
 protected:
  result<std::uint64_t> add(account_id who, channels::channel_settings what) {
    auto told = std::promise<result<std::uint64_t>>{};
    ways.add(who, std::move(what), [&](auto id) { told.set_value(std::move(id)); });
    return told.get_future().get();
  }
  result<void> remove(account_id who, std::uint64_t id) {
    auto told = std::promise<result<void>>{};
    ways.remove(who, id, [&](auto done) { told.set_value(std::move(done)); });
    return told.get_future().get();
  }
  result<receipt> try_out(account_id who, std::uint64_t id) {
    auto out = std::optional<result<receipt>>{};
    ways.test(who, id, [&](auto got) { out = std::move(got); });
    return out.value();  // the services of this world answer at once
  }
  receipt carry(std::string to, letter_kind about = letter_kind::seats_held) {
    auto out = std::optional<receipt>{};
    ways.carry({.from = {},
                .to = std::move(to),
                .message = {},
                .id = "a1",
                .about = {.to = {},
                          .kind = about,
                          .facts = {{"journey", "G1 北京南 – 上海虹桥"}, {"until", "21:10"}}}},
               [&](receipt got) { out = std::move(got); });
    return out.value();
  }
  std::string refused_field(channels::channel_settings what) {
    auto const id = add(kLina, std::move(what));
    return id ? "" : id.error().field;
  }

  channels::test::world here{};
  identity people{here.folder.path(), here.files, here.time, here.chance, {}};
  own_channels ways{{.kept = people.notifications(),
                     .calls = here.calls,
                     .post = nullptr,
                     .folder = here.folder.path(),
                     .site = "https://tickets.example",
                     .files = here.files,
                     .time = here.time,
                     .chance = here.chance}};
};

TEST_F(own_channels_of_people, ring_when_seats_are_held) {
  here.calls.answer_with({channels::test::ntfy_takes_it()});
  ASSERT_TRUE(add(kLina, some_ntfy()));
  auto const to = ways.recipients(kLina, letter_kind::seats_held);
  ASSERT_EQ(to.size(), 1U);
  EXPECT_EQ(carry(to.front().address).is, receipt::outcome::taken);
  ASSERT_EQ(here.calls.calls.size(), 1U);
  auto const& said = here.calls.calls.front().body;
  EXPECT_NE(said.find("G1 北京南 – 上海虹桥"), std::string::npos) << said;
  EXPECT_NE(said.find("请在 21:10 前到 https://tickets.example 支付"), std::string::npos) << said;
}

TEST_F(own_channels_of_people, say_how_a_booked_train_has_changed) {
  here.calls.answer_with({channels::test::ntfy_takes_it()});
  ASSERT_TRUE(add(kLina, some_ntfy()));
  auto const to = ways.recipients(kLina, letter_kind::connection_missed);
  ASSERT_EQ(to.size(), 1U);
  carry(to.front().address, letter_kind::connection_missed);
  auto const& said = here.calls.calls.at(0).body;
  EXPECT_TRUE(said.contains("您将赶不上换乘：G1 北京南 – 上海虹桥")) << said;
  EXPECT_FALSE(said.contains("免费"));
}

TEST_F(own_channels_of_people, are_left_in_peace_otherwise) {
  auto only_places_in_line = some_ntfy("line");
  only_places_in_line.events = {channels::event::waiting};
  ASSERT_TRUE(add(kLina, only_places_in_line));
  EXPECT_TRUE(ways.recipients(kLina, letter_kind::seats_held).empty());
  EXPECT_EQ(ways.recipients(kLina, letter_kind::waitlist_joined).size(), 1U);
  EXPECT_TRUE(ways.recipients(kLina, letter_kind::order_ticketed).empty()) << "mail does for that";
  EXPECT_TRUE(ways.recipients(kBo, letter_kind::waitlist_joined).empty());
}

TEST_F(own_channels_of_people, belong_to_one_person) {
  auto const id = add(kLina, some_ntfy());
  ASSERT_TRUE(id);
  EXPECT_EQ(try_out(kBo, *id).error().code, refusal_code::not_found);
  EXPECT_EQ(remove(kBo, *id).error().code, refusal_code::not_found);
  here.calls.answer_with({channels::test::saying("no such topic", 404)});
  EXPECT_EQ(try_out(kLina, *id)->is, receipt::outcome::refused);
  auto const address = ways.recipients(kLina, letter_kind::seats_held).at(0).address;
  ASSERT_TRUE(remove(kLina, *id));
  EXPECT_TRUE(ways.of(kLina).empty());
  EXPECT_EQ(carry(address).said, "the channel was removed");
}

TEST_F(own_channels_of_people, say_which_setting_is_wrong) {
  EXPECT_EQ(refused_field({.name = "a", .kind = "pigeon"}), "kind");
  EXPECT_EQ(refused_field({.name = "a", .kind = "mail"}), "kind") << "that is the account's own";
  EXPECT_EQ(refused_field({.name = "", .kind = "ntfy", .with = {{"topic", "t"}}}), "name");
  EXPECT_EQ(refused_field({.name = "a", .kind = "ntfy"}), "settings.topic");
  EXPECT_EQ(refused_field({.name = "a", .kind = "ntfy", .with = {{"topic", "t"}, {"x", "y"}}}),
            "settings");
  for (auto i = std::size_t{0}; i < notification_book::kPerAccountMax; ++i) {
    ASSERT_TRUE(add(kLina, some_ntfy()));
  }
  EXPECT_EQ(refused_field(some_ntfy()), "settings") << "there are enough";
}

TEST_F(own_channels_of_people, do_not_take_mail_where_there_is_no_mail_server) {
  EXPECT_EQ(carry("lina@example.org").said, "there is no mail server");
}

}  // namespace
}  // namespace chepiao::test
