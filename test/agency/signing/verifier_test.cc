#include "agency/signing/verifier.h"

#include <array>
#include <string>

#include <gtest/gtest.h>

#include "test/agency/signing/request_text.h"

namespace chepiao::signing::test {
namespace {

auto const kTerminal = credential{.secret = "terminal secret", .weakest = tier::raw};

claim polled(instant at, std::string_view nonce, std::string_view key = "T1") {
  constexpr auto kTarget = std::string_view{"/api/get_task"};
  auto headers = signed_headers({.target = kTarget, .body = "{}", .key = key, .nonce = nonce},
                                kTerminal.secret, at);
  for (auto& [name, value] : headers) {
    std::ranges::transform(name, name.begin(), [](unsigned char c) { return std::tolower(c); });
  }
  return read_claim({.method = "POST",
                     .target = kTarget,
                     .headers = headers,
                     .body = "{}",
                     .peer = "192.0.2.1"})
      .value();
}

TEST(verifier, takes_a_nonce_once) {
  auto checks = verifier{{}};
  auto const call = polled(kNow, "nonce-01");
  EXPECT_EQ(checks.check(call, &kTerminal, call_kind::once, kNow), std::nullopt);
  EXPECT_EQ(checks.check(call, &kTerminal, call_kind::once, kNow), fault::replayed);
  EXPECT_EQ(checks.check(polled(kNow, "nonce-02"), &kTerminal, call_kind::once, kNow),
            std::nullopt);
  EXPECT_EQ(checks.check(polled(kNow, "nonce-01", "T2"), &kTerminal, call_kind::once, kNow),
            std::nullopt);
}

TEST(verifier, knows_a_nonce_for_as_long_as_its_time_is_good) {
  auto checks = verifier{{}};
  auto const call = polled(kNow + seconds{10}, "nonce-01");
  ASSERT_EQ(checks.check(call, &kTerminal, call_kind::once, kNow), std::nullopt);
  for (auto later = seconds{1}; later <= seconds{310}; ++later) {
    ASSERT_EQ(checks.check(call, &kTerminal, call_kind::once, kNow + later), fault::replayed)
        << later.count();
  }
  EXPECT_EQ(checks.check(call, &kTerminal, call_kind::once, kNow + seconds{311}), fault::stale);
}

// Whatever a process answered before it died, the next one refuses, at any moment.
TEST(verifier, refuses_a_replay_after_a_restart) {
  for (auto ahead = seconds{-300}; ahead <= seconds{10}; ahead += seconds{10}) {
    auto const call = polled(kNow + ahead, "nonce-01");
    ASSERT_EQ((verifier{{}}.check(call, &kTerminal, call_kind::once, kNow)), std::nullopt);
    auto const started = kNow + milliseconds{1};
    auto next = verifier{{.remembers_from = started}};
    for (auto later = seconds{0}; later <= seconds{700}; later += seconds{5}) {
      ASSERT_NE(next.check(call, &kTerminal, call_kind::once, started + later), std::nullopt);
    }
  }
}

TEST(verifier, serves_soon_after_a_restart) {
  auto next = verifier{{.remembers_from = kNow}};
  EXPECT_EQ(next.check(polled(kNow + seconds{1}, "nonce-01"), &kTerminal, call_kind::once,
                       kNow + seconds{1}),
            fault::perhaps_used);
  EXPECT_EQ(next.check(polled(kNow + seconds{10}, "nonce-02"), &kTerminal, call_kind::once,
                       kNow + seconds{10}),
            std::nullopt);
  // One that cannot wait signs with a later time.
  EXPECT_EQ(next.check(polled(kNow + seconds{11}, "nonce-03"), &kTerminal, call_kind::once,
                       kNow + seconds{1}),
            std::nullopt);
}

// What was answered under one window is never answered again under another, whatever comes between.
TEST(verifier, refuses_a_replay_after_the_window_changed) {
  constexpr auto kWindows = std::array{seconds{30}, seconds{300}, seconds{600}};
  for (auto const first : kWindows) {
    for (auto const second : kWindows) {
      for (auto const third : kWindows) {
        auto checks = verifier{{.window = first}};
        auto const call = polled(kNow, "nonce-01");
        ASSERT_EQ(checks.check(call, &kTerminal, call_kind::once, kNow), std::nullopt);
        for (auto past = seconds{5}; past <= seconds{1300}; past += seconds{5}) {
          if (past == seconds{first.count() / 2}) checks.set_window(second, kNow + past);
          if (past == first + second) checks.set_window(third, kNow + past);
          auto const other = polled(kNow + past, "another-" + std::to_string(past.count()));
          ASSERT_EQ(checks.check(other, &kTerminal, call_kind::once, kNow + past), std::nullopt);
          ASSERT_NE(checks.check(call, &kTerminal, call_kind::once, kNow + past), std::nullopt)
              << first.count() << ' ' << second.count() << ' ' << third.count() << ' '
              << past.count();
        }
      }
    }
  }
}

TEST(verifier, takes_the_new_window_at_once) {
  auto checks = verifier{{.window = seconds{30}}};
  auto const old = polled(kNow - seconds{50}, "nonce-01");
  EXPECT_EQ(checks.check(old, &kTerminal, call_kind::once, kNow), fault::stale);
  checks.set_window(seconds{60}, kNow + seconds{1});
  // It may have been answered more than a minute ago; nobody remembers.
  EXPECT_EQ(checks.check(old, &kTerminal, call_kind::once, kNow + seconds{1}), fault::perhaps_used);
  EXPECT_EQ(checks.check(polled(kNow - seconds{40}, "nonce-02"), &kTerminal, call_kind::once,
                         kNow + seconds{1}),
            std::nullopt);
  checks.set_window(seconds{30}, kNow + seconds{2});
  EXPECT_EQ(checks.check(polled(kNow - seconds{40}, "nonce-03"), &kTerminal, call_kind::once,
                         kNow + seconds{2}),
            fault::stale);
}

TEST(verifier, asks_for_room_only_for_calls_that_are_believed) {
  auto checks = verifier{{}};
  auto asked = 0;
  auto const no_room = [&] { return ++asked < 0; };
  auto const call = polled(kNow, "nonce-01");
  auto forged = call;
  forged.signature = "forged";
  EXPECT_EQ(checks.check(forged, &kTerminal, call_kind::once, kNow, no_room),
            fault::wrong_signature);
  EXPECT_EQ(asked, 0);
  EXPECT_EQ(checks.check(call, &kTerminal, call_kind::once, kNow, no_room), fault::too_many_calls);
  EXPECT_EQ(asked, 1);
  EXPECT_EQ(checks.check(call, &kTerminal, call_kind::once, kNow), std::nullopt) << "not used up";
}

TEST(verifier, leaves_the_request_ids_of_tasks_to_the_caller) {
  auto checks = verifier{{.remembers_from = kNow}};
  auto const call = polled(kNow, "nonce-01");
  EXPECT_EQ(checks.check(call, &kTerminal, call_kind::task, kNow), std::nullopt);
  EXPECT_EQ(checks.check(call, &kTerminal, call_kind::task, kNow), std::nullopt);
}

TEST(verifier, uses_up_nothing_for_a_refused_call) {
  auto checks = verifier{{}};
  auto forged = polled(kNow, "nonce-01");
  forged.signature = "forged";
  EXPECT_EQ(checks.check(forged, &kTerminal, call_kind::once, kNow), fault::wrong_signature);
  EXPECT_EQ(checks.check(polled(kNow, "nonce-01"), &kTerminal, call_kind::once, kNow),
            std::nullopt);
}

TEST(verifier, has_bounded_memory_and_nobody_fills_it_alone) {
  auto checks = verifier{{.nonces_max = 32}};
  auto const taken = [&](std::string const& key, instant now) {
    auto count = 0;
    for (auto i = 1000; i < 1040; ++i) {
      auto const call = polled(now, "nonce-" + std::to_string(i), key);
      count += checks.check(call, &kTerminal, call_kind::once, now) ? 0 : 1;
    }
    return count;
  };
  for (auto i = 0; i < 16; ++i) {
    EXPECT_EQ(taken("T" + std::to_string(i), kNow), 2);
  }
  EXPECT_EQ(taken("T16", kNow), 0);
  EXPECT_EQ(taken("T16", kNow + seconds{751}), 2);
}

TEST(key, holds_in_both_spellings_while_it_is_replaced) {
  auto const text = signed_text(
      "GET "
      "/api/"
      "task_status?username=a&api_key=ak_1&requestId=12345678&sign_type=HMAC-SHA256&timestamp="
      "1795190400&sign=SIGN",
      "old secret");
  auto owner = credential{.username = "a", .secret = "old secret"};
  EXPECT_EQ(verdict_on(request_text{text}, &owner), "holds");
  owner = {.username = "a", .secret = "new secret", .previous_secret = "old secret"};
  EXPECT_EQ(verdict_on(request_text{text}, &owner), "holds");
  owner.previous_secret = "";
  EXPECT_EQ(verdict_on(request_text{text}, &owner), "wrong_signature");
}

TEST(call, is_refused_for_the_first_reason_and_answered_alike) {
  constexpr auto kText =
      "GET "
      "/api/"
      "task_status?username=a&api_key=ak_1&requestId=REQUEST&sign_type=HMAC-SHA256&timestamp=TIME&"
      "sign=0";
  auto text = std::string{kText};
  auto owner =
      credential{.username = "b",
                 .secret = "s",
                 .is_enabled = false,
                 .weakest = tier::raw,
                 .addresses = address_list::parse(std::vector<std::string>{"10.0.0.0/8"}).value()};
  EXPECT_EQ(verdict_on(request_text{text}, nullptr), "unknown_key");
  EXPECT_EQ(verdict_on(request_text{text}, &owner), "disabled_key");
  owner.is_enabled = true;
  EXPECT_EQ(verdict_on(request_text{text}, &owner), "foreign_username");
  owner.username = "a";
  EXPECT_EQ(verdict_on(request_text{text}, &owner), "weak_tier");
  owner.weakest = tier::hmac;
  EXPECT_EQ(verdict_on(request_text{text}, &owner), "foreign_address");
  owner.addresses = {};
  EXPECT_EQ(verdict_on(request_text{text}, &owner), "stale");
  text = replaced(text, "TIME", "2026-11-21%2000:00:00");
  EXPECT_EQ(verdict_on(request_text{text}, &owner), "wrong_signature");
  text = signed_text(replaced(text, "sign=0", "sign=SIGN"), "s");
  EXPECT_EQ(verdict_on(request_text{text}, &owner), "bad_request_id");
  for (auto const& row : fault_table()) {
    EXPECT_EQ(row.answer_code == 40101, row.why <= fault::wrong_signature) << row.name;
  }
}

}  // namespace
}  // namespace chepiao::signing::test
