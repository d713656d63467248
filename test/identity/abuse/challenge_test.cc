#include <fstream>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "identity/abuse/challenge_desk.h"
#include "identity/abuse/letter_picture.h"
#include "identity/abuse/picture_challenge.h"
#include "identity/abuse/work_challenge.h"
#include "platform/crypto/hash.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"

namespace chepiao::test {
namespace {

constexpr auto kMe = std::uint64_t{7};
constexpr auto kLight = work_challenge::settings{.tasks = 3, .light_bits = 6, .firm_bits = 9};

// As a page does it: the salt is what the puzzle says.
std::string solved(std::string const& puzzle, int tasks, int bits) {
  auto const salt = puzzle.substr(puzzle.find("salt") + 7, 16);
  auto answer = std::string{};
  for (auto task = 0; task < tasks; ++task) {
    for (auto n = 0;; ++n) {
      auto const hash = sha256{}.update(fmt::format("{}.{}.{}", salt, task, n)).finish();
      auto const first = std::to_integer<int>(hash[0]) * 256 + std::to_integer<int>(hash[1]);
      if (first >> (16 - bits) == 0) {
        answer += (task == 0 ? "" : ".") + std::to_string(n);
        break;
      }
    }
  }
  return answer;
}

class desk_test : public testing::Test {
 protected:
  challenge_desk::kinds kinds() {
    auto all = challenge_desk::kinds{};
    all.push_back(std::make_unique<work_challenge>(kLight));
    all.push_back(std::make_unique<picture_challenge>(digest256{}, chance,
                                                      [this](std::move_only_function<void()> work) {
                                                        if (has_room)
                                                          elsewhere.push_back(std::move(work));
                                                        return has_room;
                                                      }));
    return all;
  }

  void run_elsewhere() {
    for (auto& work : std::exchange(elsewhere, {})) work();
  }

  std::optional<challenge_desk::issued> ask(std::string_view kind, proof strength = proof::light) {
    auto out = std::optional<challenge_desk::issued>{};
    desk.ask(kind, strength, kMe, time.now(), [&](result<challenge_desk::issued> made) {
      refused = made ? std::nullopt : std::optional{made.error().code};
      if (made) out = std::move(*made);
    });
    run_elsewhere();
    return out;
  }

  bool is_taken(std::string const& given, proof least = proof::light, std::uint64_t who = kMe) {
    auto taken = std::optional<bool>{};
    desk.check(given, least, who, time.now(), [&](result<void> r) { taken = r.has_value(); });
    return taken.value();
  }

  seeded_rng chance{4};
  manual_clock time;
  bool has_room = true;
  std::vector<std::move_only_function<void()>> elsewhere;
  std::optional<refusal_id> refused;
  challenge_desk desk{kinds(), digest256{std::byte{9}}, chance};
};

TEST_F(desk_test, takes_work_once_from_whom_it_was_asked) {
  auto const asked = ask("work");
  ASSERT_TRUE(asked);
  EXPECT_EQ(asked->expires_at, time.now() + std::chrono::minutes{5});
  auto const given = asked->token + " " + solved(asked->puzzle, 3, 6);
  EXPECT_FALSE(is_taken(given, proof::light, kMe + 1)) << "somebody else's";
  EXPECT_FALSE(is_taken(given, proof::firm)) << "too little";
  EXPECT_TRUE(is_taken(given));
  EXPECT_FALSE(is_taken(given)) << "twice";
  auto const firm = ask("work", proof::firm);
  EXPECT_TRUE(is_taken(firm->token + " " + solved(firm->puzzle, 3, 9), proof::firm));
}

TEST_F(desk_test, takes_no_work_that_was_not_done) {
  for (auto const* bad : {"", "1", "1.2", "1.2.3", "1.2.3.4", "a.b.c", "-1.0.0", "..", "0.0.0 "}) {
    auto const asked = ask("work", proof::firm);
    EXPECT_FALSE(is_taken(asked->token + " " + bad)) << bad;
  }
  auto const asked = ask("work");
  EXPECT_FALSE(is_taken(asked->token + " 0.0.0"));
  EXPECT_FALSE(is_taken(asked->token + " " + solved(asked->puzzle, 3, 6))) << "one try each";
}

TEST_F(desk_test, takes_nothing_that_is_too_old_or_was_changed) {
  auto const old = ask("work");
  auto const answer = solved(old->puzzle, 3, 6);
  time.advance(challenge_desk::kLifetime);
  EXPECT_FALSE(is_taken(old->token + " " + answer));
  auto const asked = ask("work");
  auto const right = solved(asked->puzzle, 3, 6);
  for (auto i = std::size_t{0}; i < asked->token.size(); ++i) {
    auto changed = asked->token;
    changed[i] = changed[i] == 'A' ? 'B' : 'A';
    EXPECT_FALSE(is_taken(changed + " " + right)) << i;
  }
  EXPECT_FALSE(is_taken(""));
  EXPECT_FALSE(is_taken(" "));
  EXPECT_FALSE(is_taken(asked->token));
  EXPECT_FALSE(is_taken(std::string(100'000, 'A') + " " + right));
  EXPECT_TRUE(is_taken(asked->token + " " + right));
}

TEST_F(desk_test, knows_the_letters_of_its_pictures_only_by_their_seal) {
  auto const asked = ask("picture", proof::firm);
  ASSERT_TRUE(asked);
  EXPECT_EQ(asked->puzzle.find(R"({"image":"data:image/png;base64,iVBORw0KGgo)"), 0U);
  EXPECT_FALSE(is_taken(asked->token + " AAAAA", proof::firm));
  has_room = false;
  EXPECT_TRUE(ask("picture")) << "some were drawn ahead";
  EXPECT_TRUE(ask("picture"));
  EXPECT_FALSE(ask("picture"));
  EXPECT_EQ(refused, refusal_code::overloaded);
  EXPECT_FALSE(ask("riddle"));
  EXPECT_EQ(refused, refusal_code::not_found);
}

TEST(picture_challenge, takes_the_letters_in_any_case) {
  auto chance = seeded_rng{8};
  auto pictures = picture_challenge{digest256{}, chance, [](std::move_only_function<void()> work) {
                                      work();
                                      return true;
                                    }};
  auto memo = std::string{};
  pictures.ask(5, proof::firm, [&](auto drawn) { memo = drawn.value().memo; });
  auto again = seeded_rng{8};
  auto text = new_picture_text(again);
  auto const takes = [&](std::string const& answer) {
    auto taken = false;
    pictures.check({.number = 5, .strength = proof::firm, .memo = memo}, answer,
                   [&](bool solved) { taken = solved; });
    return taken;
  };
  EXPECT_TRUE(takes(text));
  EXPECT_FALSE(takes(text + "A"));
  for (auto& c : text) c = c >= 'A' ? static_cast<char>(c + 32) : c;
  EXPECT_TRUE(takes(text));
}

TEST(letter_picture, is_another_one_each_time) {
  auto chance = seeded_rng{3};
  auto const one = draw_letters("ACEFH", chance);
  auto const two = draw_letters("ACEFH", chance);
  EXPECT_EQ(one.substr(1, 3), "PNG");
  EXPECT_LT(one.size(), 16'384U);
  EXPECT_NE(one, two);
  if (auto const* folder = std::getenv("PICTURES")) {  // to be looked at by people
    for (auto i = 0; i < 6; ++i) {
      auto const text = new_picture_text(chance);
      std::ofstream{fmt::format("{}/{}.png", folder, text)} << draw_letters(text, chance);
    }
  }
}

TEST(spent_numbers, are_remembered_for_their_lifetime_and_never_too_many) {
  auto spent = spent_numbers{seconds{10}, 100};
  auto time = manual_clock{};
  EXPECT_TRUE(spent.spend(1, time.now()));
  for (auto i = 0; i < 9; ++i) {
    EXPECT_FALSE(spent.spend(1, time.now()));
    time.advance(seconds{1});
  }
  for (auto n = std::uint64_t{2}; n <= 100; ++n) EXPECT_TRUE(spent.spend(n, time.now()));
  EXPECT_FALSE(spent.spend(101, time.now())) << "nothing is used that is not remembered";
  time.advance(seconds{9});
  EXPECT_FALSE(spent.spend(100, time.now()));
  EXPECT_TRUE(spent.spend(101, time.now()));
}

}  // namespace
}  // namespace chepiao::test
