#include "notify/outbox/outbox.h"

#include <gtest/gtest.h>

#include <chrono>
#include <fstream>
#include <iterator>
#include <memory>
#include <string>

#include "platform/db/sql.h"
#include "test/notify/outbox/letters.h"
#include "test/support/manual_clock.h"
#include "test/support/temporary_folder.h"
#include "test/support/test_postgres.h"

namespace chepiao::outbound {
namespace {

using namespace std::chrono_literals;
using test::outcome_of;
using test::post;
using test::settle;
using test::some_letter;

constexpr auto kAllLetters = ~std::uint64_t{0} >> 1U;
auto const kTaken = receipt{.is = receipt::outcome::taken, .said = "250 taken as 4711"};
auto const kLater = receipt{.is = receipt::outcome::try_again, .said = "451 come again"};
auto const kNever = receipt{.is = receipt::outcome::refused, .said = "550 no such mailbox"};

class letters_that_wait : public testing::Test {
 protected:
  letters_that_wait() { open(); }

  void open(std::size_t waiting_max = 100) {
    box.reset();
    box = std::make_unique<outbox>(folder.path(),
                                   outbox_options{.from = {"Demo Rail", "tickets@rail.example"},
                                                  .waiting_max = waiting_max,
                                                  .patience_at_the_end = milliseconds{1}},
                                   test::plain_seal(), way, time);
  }
  void pass(milliseconds by) {
    time.advance(by);
    box->wake();
    settle(*box);
  }
  std::vector<sent_letter> list(letter_state state) { return box->list(state, kAllLetters, 50); }
  std::string bytes_on_disk() const {
    auto all = std::string{};
    for (auto const* name : {"outbox.db", "outbox.db-wal"}) {
      auto file = std::ifstream{folder.path() / name, std::ios::binary};
      all.append(std::istreambuf_iterator<char>{file}, {});
    }
    return all;
  }

  chepiao::test::temporary_folder folder;
  chepiao::test::manual_clock time;
  test::patient_carrier way;
  std::unique_ptr<outbox> box;
};

TEST_F(letters_that_wait, are_sent_once_and_leave_a_trace) {
  ASSERT_TRUE(post(*box, some_letter(letter_kind::order_ticketed)));
  auto const sent = way.next(kTaken);
  EXPECT_EQ(sent.from, "tickets@rail.example");
  EXPECT_EQ(sent.to, "lina@example.org");
  settle(*box);
  auto const all = list(letter_state::sent);
  ASSERT_EQ(all.size(), 1U);
  EXPECT_EQ(all[0].to, "l***@example.org");
  EXPECT_EQ(all[0].said, "250 taken as 4711");
  EXPECT_FALSE(all[0].can_retry);
  EXPECT_EQ(box->figures().sent, 1U);
  EXPECT_EQ(box->figures().waiting, 0U);
  pass(24h);
  EXPECT_EQ(way.waiting(), 0U);
  pass(73h);
  EXPECT_TRUE(list(letter_state::sent).empty());
}

TEST_F(letters_that_wait, name_their_booking_after_their_text_is_gone) {
  auto email = some_letter(letter_kind::order_ticketed);
  email.facts[kReferenceFact] = "K7M2QX9A";
  ASSERT_TRUE(post(*box, email));
  way.next(kTaken);
  settle(*box);
  EXPECT_EQ(list(letter_state::sent).at(0).booking, "K7M2QX9A");
}

TEST_F(letters_that_wait, are_tried_again_less_and_less_often_until_it_works) {
  ASSERT_TRUE(post(*box, some_letter(letter_kind::order_ticketed)));
  auto const first = way.next(kLater);
  settle(*box);
  EXPECT_EQ(list(letter_state::waiting).at(0).said, "451 come again");
  for (auto const pause :
       std::initializer_list<milliseconds>{15s, 1min, 4min, 16min, 64min, 4h, 4h}) {
    pass(pause - 1ms);
    EXPECT_EQ(way.waiting(), 0U) << pause.count();
    pass(1ms);
    EXPECT_EQ(way.next(kLater).message, first.message);  // with the same Message-ID
    settle(*box);
  }
  pass(4h);
  way.next(kTaken);
  settle(*box);
  EXPECT_EQ(list(letter_state::sent).at(0).attempts, 9U);
  EXPECT_EQ(box->figures().postponed, 8U);
}

TEST_F(letters_that_wait, are_given_up_after_three_days) {
  ASSERT_TRUE(post(*box, some_letter(letter_kind::train_cancelled, language::zh)));
  way.next(kLater);
  for (settle(*box); list(letter_state::failed).empty(); settle(*box)) {
    pass(4h);
    way.next(kLater);
  }
  auto const failed = list(letter_state::failed).at(0);
  EXPECT_GT(failed.next_at, failed.posted_at + 2 * 24h);
  EXPECT_LE(failed.next_at, failed.posted_at + 3 * 24h);
  EXPECT_TRUE(failed.can_retry);
  pass(15 * 24h);
  EXPECT_TRUE(list(letter_state::failed).empty());
}

TEST_F(letters_that_wait, end_with_their_code) {
  ASSERT_TRUE(post(*box, some_letter(letter_kind::recover_password)));  // good for 30 minutes
  for (auto const pause : std::initializer_list<milliseconds>{15s, 1min, 4min, 16min}) {
    way.next(kLater);
    settle(*box);
    pass(pause);
  }
  way.next(kLater);
  settle(*box);
  auto const failed = list(letter_state::failed);
  ASSERT_EQ(failed.size(), 1U);
  EXPECT_FALSE(failed[0].can_retry);
}

TEST_F(letters_that_wait, are_tried_for_as_long_as_the_seats_are_held) {
  auto held = some_letter(letter_kind::seats_held);
  held.deadline = time.now() + 2h;
  ASSERT_TRUE(post(*box, held));
  for (auto const pause : std::initializer_list<milliseconds>{15s, 1min, 4min, 16min, 64min}) {
    way.next(kLater);
    settle(*box);
    ASSERT_TRUE(list(letter_state::failed).empty());
    pass(pause);
  }
  way.next(kLater);
  settle(*box);
  EXPECT_EQ(list(letter_state::failed).size(), 1U);
}

TEST_F(letters_that_wait, survive_a_restart) {
  ASSERT_TRUE(post(*box, some_letter(letter_kind::order_refunded)));
  way.next(kLater);
  settle(*box);
  open();
  EXPECT_EQ(box->figures().waiting, 1U);
  EXPECT_EQ(way.waiting(), 0U);
  pass(15s);
  EXPECT_EQ(way.next(kTaken).to, "lina@example.org");
}

TEST_F(letters_that_wait, are_sent_at_once_if_a_wrong_clock_has_put_them_off) {
  auto const right = time.now();
  time.advance(std::chrono::days{30});
  ASSERT_TRUE(post(*box, some_letter(letter_kind::order_refunded)));
  way.next(kLater);
  settle(*box);
  box.reset();
  time.set(right);
  open();
  EXPECT_EQ(way.next(kTaken).to, "lina@example.org");
}

TEST_F(letters_that_wait, go_first_when_somebody_waits_for_them) {
  for (auto i = 0; i < 9; ++i) {
    auto one = some_letter(letter_kind::order_ticketed);
    one.to = "somebody" + std::to_string(i) + "@example.org";
    ASSERT_TRUE(post(*box, one));
  }
  settle(*box);
  EXPECT_EQ(way.waiting(), 8U) << "no more at a time";
  ASSERT_TRUE(post(*box, some_letter(letter_kind::seats_held)));
  settle(*box);
  EXPECT_EQ(way.waiting(), 9U) << "beside them: a seat is held for minutes";
}

TEST_F(letters_that_wait, go_one_after_the_other_to_one_address) {
  ASSERT_TRUE(post(*box, some_letter(letter_kind::order_ticketed)));
  ASSERT_TRUE(post(*box, some_letter(letter_kind::order_refunded)));
  settle(*box);
  EXPECT_EQ(way.waiting(), 1U);
  way.next(kTaken);
  settle(*box);
  EXPECT_EQ(way.waiting(), 1U);
}

TEST_F(letters_that_wait, can_be_sent_at_once_or_dropped_by_staff) {
  ASSERT_TRUE(post(*box, some_letter(letter_kind::order_moved)));
  way.next(kNever);
  settle(*box);
  auto const failed = list(letter_state::failed).at(0);
  EXPECT_EQ(failed.said, "550 no such mailbox");
  auto const retry = [&](std::uint64_t id) {
    return outcome_of([&](auto tell) { box->retry(id, std::move(tell)); });
  };
  auto const drop = [&](std::uint64_t id) {
    return outcome_of([&](auto tell) { box->drop(id, std::move(tell)); });
  };
  EXPECT_TRUE(retry(failed.id));
  way.next(kNever);
  settle(*box);
  EXPECT_TRUE(drop(failed.id));
  EXPECT_TRUE(list(letter_state::failed).empty());
  EXPECT_EQ(drop(failed.id).error().code, refusal_code::unknown_message);
  EXPECT_EQ(retry(failed.id).error().code, refusal_code::unknown_message);
  EXPECT_EQ(box->figures().waiting, 0U);
}

TEST_F(letters_that_wait, follow_from_the_journal_with_their_place_in_it) {
  EXPECT_FALSE(box->position());
  auto nowhere = some_letter(letter_kind::order_ticketed);
  nowhere.to = "nowhere";
  auto const outcome = outcome_of([&](auto tell) {
    box->post_all({some_letter(letter_kind::order_ticketed), nowhere}, {}, 42, std::move(tell));
  });
  EXPECT_TRUE(outcome);
  EXPECT_EQ(box->position(), 42U);
  EXPECT_EQ(box->figures().waiting, 1U);
  open();
  EXPECT_EQ(box->position(), 42U);
}

TEST_F(letters_that_wait, are_refused_when_they_cannot_be_sent) {
  for (auto const* odd :
       {"", "lina", "lina@", "@example.org", "li na@example.org", "a@b\r\nRCPT TO:<c@d>", "a@b>",
        "<a@b", "李娜@example.org", "a@b@c", "Li\nNa <a@b>"}) {
    auto one = some_letter(letter_kind::confirm_email);
    one.to = odd;
    EXPECT_EQ(post(*box, one).error(), (refusal{refusal_code::invalid_field, "to"})) << odd;
  }
  auto wordless = some_letter(letter_kind::confirm_email);
  wordless.facts.erase("code");
  EXPECT_EQ(post(*box, wordless).error(), (refusal{refusal_code::invalid_field, "code"}));
  open(2);
  ASSERT_TRUE(post(*box, some_letter(letter_kind::order_ticketed)));
  EXPECT_EQ(post(*box, some_letter(letter_kind::order_ticketed)).error().code,
            refusal_code::overloaded);
  ASSERT_TRUE(post(*box, some_letter(letter_kind::confirm_email)));
  EXPECT_EQ(post(*box, some_letter(letter_kind::confirm_email)).error().code,
            refusal_code::overloaded);
  box->stop();
  EXPECT_FALSE(post(*box, some_letter(letter_kind::confirm_email)));
}

TEST_F(letters_that_wait, are_not_promised_by_a_failing_store) {
  settle(*box);  // it begins by tidying, and holds the lock for that
  auto other = sql::connection{folder.path() / "outbox.db"};
  other.execute(
      "CREATE TRIGGER full BEFORE INSERT ON letters BEGIN SELECT RAISE(ABORT, 'full'); END");
  EXPECT_EQ(post(*box, some_letter(letter_kind::confirm_email)).error().code,
            refusal_code::storage_failed);
  EXPECT_EQ(box->figures().waiting, 0U);
  other.execute("DROP TRIGGER full");
  EXPECT_TRUE(post(*box, some_letter(letter_kind::confirm_email)));
}

// One that was damaged on the disk holds up none of the others.
TEST_F(letters_that_wait, go_on_beside_one_that_cannot_be_read) {
  ASSERT_TRUE(post(*box, some_letter(letter_kind::order_ticketed)));
  way.next(kLater);
  settle(*box);
  auto other = chepiao::test::connect_to_store(folder.path() / "outbox.db");
  other.execute("UPDATE letters SET content = x'00', trace = x'00'");
  pass(15s);
  settle(*box);
  auto const failed = list(letter_state::failed);
  ASSERT_EQ(failed.size(), 1U);
  EXPECT_EQ(failed[0].to, "");
  EXPECT_EQ(failed[0].said, "of another row");
  ASSERT_TRUE(post(*box, some_letter(letter_kind::order_ticketed)));
  way.next(kTaken);
  settle(*box);
  EXPECT_EQ(box->figures().sent, 1U);
}

TEST_F(letters_that_wait, for_somebody_who_is_erased_go_with_the_account) {
  auto other = some_letter(letter_kind::order_ticketed);
  other.to = "Wei <wei@example.org>";
  ASSERT_TRUE(post(*box, some_letter(letter_kind::order_ticketed)));
  way.next(kNever);
  settle(*box);
  ASSERT_TRUE(post(*box, some_letter(letter_kind::order_refunded)));
  way.next(kLater);
  ASSERT_TRUE(post(*box, other));
  way.next(kLater);
  settle(*box);
  ASSERT_TRUE(outcome_of([&](auto tell) { box->forget("lina@example.org", std::move(tell)); }));
  EXPECT_TRUE(list(letter_state::failed).empty());
  EXPECT_EQ(box->figures().waiting, 1U);
  pass(15s);
  EXPECT_EQ(way.next(kTaken).to, "wei@example.org");
  EXPECT_EQ(way.waiting(), 0U);
}

TEST_F(letters_that_wait, stay_if_they_were_posted_after_an_erasure) {
  ASSERT_TRUE(post(*box, some_letter(letter_kind::order_ticketed)));
  way.next(kLater);
  settle(*box);
  auto const erased_at = list(letter_state::waiting).at(0).posted_at;
  pass(1s);
  ASSERT_TRUE(post(*box, some_letter(letter_kind::order_refunded)));
  way.next(kLater);
  settle(*box);
  ASSERT_TRUE(
      outcome_of([&](auto tell) { box->forget("lina@example.org", std::move(tell), erased_at); }));
  auto const left = list(letter_state::waiting);
  ASSERT_EQ(left.size(), 1U);
  EXPECT_EQ(left[0].kind, letter_kind::order_refunded);
}

TEST_F(letters_that_wait, cannot_be_read_on_the_disk) {
  ASSERT_TRUE(post(*box, some_letter(letter_kind::recover_password)));
  way.next({.is = receipt::outcome::try_again, .said = "450 <Lina@Example.org> is away"});
  settle(*box);
  EXPECT_EQ(list(letter_state::waiting).at(0).said, "450 <l***@example.org> is away");
  auto const bytes = bytes_on_disk();
  EXPECT_GT(bytes.size(), 4096U);
  for (auto const* secret : {"lina", "482913", "tickets.example/confirm", "is away"}) {
    EXPECT_FALSE(bytes.contains(secret)) << secret;
  }
}

}  // namespace
}  // namespace chepiao::outbound
