#include <chrono>
#include <optional>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "notify/outbox/outbox.h"
#include "platform/base/await_result.h"
#include "test/notify/outbox/letters.h"
#include "test/support/manual_clock.h"
#include "test/support/temporary_folder.h"

namespace chepiao::outbound::message_order_tests {
namespace {

using namespace std::chrono_literals;
using enum letter_kind;

receipt put_off(receipt::obstacle because = receipt::obstacle::recipient) {
  return {.is = receipt::outcome::try_again, .said = "451", .because = because};
}

class messages_of_a_booking : public testing::Test {
 protected:
  messages_of_a_booking() { open(); }

  void open() {
    box.reset();
    box.emplace(
        folder.path(),
        outbox_options{.from = {"Rail", "tickets@rail.example"}, .patience_at_the_end = 1ms},
        test::plain_seal(), way, time);
  }
  // The subject's first letter is the booking.
  void post(letter_kind kind, std::string const& subject, std::string to = "ines@example.org") {
    auto email = letter{.to = std::move(to),
                        .kind = kind,
                        .facts = {{kTopicFact, subject.substr(0, 1)}},
                        .content = email_content{subject}};
    if (kind == train_delayed) email.facts[kNewsFact] = "delay";
    ASSERT_TRUE(test::post(*box, std::move(email)));
    test::settle(*box);
  }
  std::string answer(receipt reply = {.is = receipt::outcome::taken, .said = "250"}) {
    auto subject = way.next(std::move(reply)).about.content.value_or(email_content{}).subject;
    test::settle(*box);
    return subject;
  }
  std::string take_all() {
    auto out = std::string{};
    for (test::settle(*box); way.waiting() > 0;) out += answer() + " ";
    return out;
  }

  chepiao::test::temporary_folder folder;
  chepiao::test::manual_clock time;
  test::patient_carrier way;
  std::optional<outbox> box;
};

TEST_F(messages_of_a_booking, keep_their_order_across_a_retry_and_a_restart) {
  post(order_ticketed, "A1");
  post(order_refunded, "A2");
  answer(put_off());
  post(order_ticketed, "B1");
  EXPECT_EQ(take_all(), "B1 ");
  open();
  time.advance(15s);
  box->wake();
  EXPECT_EQ(take_all(), "A1 A2 ");
}

TEST_F(messages_of_a_booking, do_not_wait_for_another_address_or_for_one_that_failed) {
  post(order_ticketed, "A1", "mistyped@example.org");
  answer(put_off());
  post(order_ticketed, "A2");
  post(order_refunded, "A3");
  EXPECT_EQ(answer({.is = receipt::outcome::refused, .said = "552"}), "A2");
  EXPECT_EQ(take_all(), "A3 ");
}

TEST_F(messages_of_a_booking, are_replaced_by_newer_news_unless_they_are_sent) {
  post(train_delayed, "A50");
  post(train_delayed, "A40");
  post(order_refunded, "A2");
  post(train_delayed, "A10");
  EXPECT_EQ(answer(put_off()), "A50");
  EXPECT_EQ(take_all(), "A2 A10 ");
  EXPECT_EQ(box->figures().waiting, 0U);
}

TEST_F(messages_of_a_booking, pass_a_backlog_for_a_disruption_and_a_push_waits_for_no_email) {
  for (auto const booking : std::string{"ABCDEFGHIJKLZ"}) {
    post(order_ticketed, {booking, '1'});
  }
  post(train_cancelled, "Z2");
  post(train_delayed, "P1", "7@channels.invalid");
  EXPECT_TRUE(take_all().starts_with("A1 B1 C1 D1 E1 F1 G1 H1 P1 Z1 "));
}

TEST_F(messages_of_a_booking, that_are_always_refused_hold_up_neither_others_nor_later_news) {
  post(order_ticketed, "A1");
  for (auto attempt = 0; attempt < 8; ++attempt) {
    time.advance(1h);
    box->wake();
    answer(put_off(receipt::obstacle::unclear));
  }
  post(order_ticketed, "B1");
  EXPECT_EQ(take_all(), "B1 ");
  post(train_cancelled, "A2");
  EXPECT_EQ(answer(put_off(receipt::obstacle::unclear)), "A1");
  EXPECT_EQ(take_all(), "A2 ");
}

TEST_F(messages_of_a_booking, that_failed_are_never_sent_again_after_later_news) {
  auto const retry_first = [&] {
    return await_result<void>([&](auto done) { box->retry(1, std::move(done)); }).has_value();
  };
  auto const bounce = receipt{.is = receipt::outcome::refused, .said = "550"};
  post(order_ticketed, "A1");
  post(train_cancelled, "A2");
  answer(bounce);
  answer(bounce);
  EXPECT_TRUE(retry_first());
  EXPECT_EQ(answer(bounce), "A1");
  EXPECT_EQ(take_all(), "A2 ");
  EXPECT_FALSE(retry_first());
  EXPECT_EQ(box->list(letter_state::failed, 10, 10).size(), 1U);
}

TEST_F(messages_of_a_booking, are_dropped_without_those_of_other_bookings_or_addresses) {
  for (auto const* const subject : {"A1", "A2", "B1"}) post(order_ticketed, subject);
  post(order_ticketed, "A3", "right@example.org");
  for (auto n = 0; n < 3; ++n) answer(put_off());
  ASSERT_TRUE(await_result<void>(
      [&](auto done) { box->drop_topics({"A"}, "ines@example.org", std::move(done)); }));
  time.advance(15s);
  box->wake();
  EXPECT_EQ(take_all(), "B1 A3 ");
}

TEST_F(messages_of_a_booking, outlast_a_week_in_which_the_mail_server_takes_none) {
  post(order_ticketed, "A1");
  for (auto day = 0; day < 7; ++day) {
    answer(put_off(receipt::obstacle::server));
    time.advance(24h);
    box->wake();
  }
  EXPECT_EQ(answer(), "A1");
}

}  // namespace
}  // namespace chepiao::outbound::message_order_tests
