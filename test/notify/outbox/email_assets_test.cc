#include <chrono>
#include <future>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "notify/outbox/outbox.h"
#include "test/notify/outbox/letters.h"
#include "test/support/manual_clock.h"
#include "test/support/temporary_folder.h"

namespace chepiao::outbound::asset_tests {
namespace {

std::vector<mail_attachment> files_for(letter const& email) {
  auto out = std::vector<mail_attachment>{{"trip.ics", "text/calendar", "events"}};
  if (email.facts.contains(kWithTicketsFact)) {
    out.push_back({"trip.pdf", "application/pdf", "tickets"});
  }
  return out;
}

struct email_attachments : testing::Test {
  void post(letter email) { ASSERT_TRUE(test::post(box, std::move(email))); }
  mail next() { return way.next({.is = receipt::outcome::taken, .said = "250"}); }

  letter const confirmation{
      .to = "ines@example.org",
      .kind = letter_kind::order_ticketed,
      .facts = {{kFilesOfFact, "1"}, {kWithTicketsFact, "true"}},
      .content = email_content{"Tickets", {{block_style::card, "G1", "Late", {{"Ines", "1A"}}}}}};
  chepiao::test::temporary_folder folder;
  chepiao::test::manual_clock time;
  test::patient_carrier way;
  outbox box{
      folder.path(),
      {.from = {"Rail", "tickets@rail.example"}, .waiting_max = 300, .waits_for_assets = true},
      test::plain_seal(),
      way,
      time};
};

TEST_F(email_attachments, are_added_to_what_was_queued_before_the_server_was_ready) {
  post(confirmation);
  test::settle(box);
  EXPECT_EQ(box.figures().under_way, 0U);
  box.use_assets({.files = files_for});
  auto const sent = next();
  EXPECT_TRUE(sent.about.content == confirmation.content);
  EXPECT_TRUE(sent.message.contains("trip.ics") && sent.message.contains("trip.pdf"));
}

TEST_F(email_attachments, do_not_delay_an_urgent_email) {
  auto rendered = std::promise<void>{};
  box.use_assets({.files = [gate = rendered.get_future().share()](letter const& email) {
    gate.wait();
    return files_for(email);
  }});
  post(confirmation);
  test::settle(box);
  post(test::some_letter(letter_kind::recover_password));
  EXPECT_EQ(next().about.kind, letter_kind::recover_password);
  rendered.set_value();
  EXPECT_EQ(next().about.kind, letter_kind::order_ticketed);
}

TEST_F(email_attachments, are_there_however_long_the_emails_have_waited) {
  for (auto i = 0; i < 4; ++i) {
    post(confirmation);
  }
  post(test::some_letter(letter_kind::train_cancelled));
  time.advance(std::chrono::hours{5});
  box.use_assets({.files = files_for});
  EXPECT_EQ(next().about.kind, letter_kind::train_cancelled);
  for (auto i = 0; i < 4; ++i) {
    EXPECT_TRUE(next().message.contains("trip.pdf"));
  }
}

TEST_F(email_attachments, that_fail_for_over_an_hour_are_left_out) {
  box.use_assets({.files = [](letter const& email) {
    return email.facts.at(kFilesOfFact) == "1" ? throw std::runtime_error{"no fonts"}
                                               : files_for(email);
  }});
  auto other = confirmation;
  other.facts[kFilesOfFact] = "2";
  post(confirmation);
  post(other);
  EXPECT_TRUE(next().message.contains("trip.pdf"));
  for (auto attempts = 1U; attempts <= 5; ++attempts) {
    while (box.figures().postponed < attempts) test::settle(box);
    EXPECT_EQ(way.waiting(), 0U);
    time.advance(std::chrono::hours{2});
    box.wake();
  }
  EXPECT_FALSE(next().message.contains("trip."));
}

}  // namespace
}  // namespace chepiao::outbound::asset_tests
