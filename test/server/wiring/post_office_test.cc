#include "server/wiring/post_office.h"

#include <stdexcept>
#include <string>

#include <gtest/gtest.h>

#include "platform/http_client/resolver.h"
#include "test/identity/accounts/people.h"
#include "test/notify/outbox/letters.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/temporary_folder.h"

namespace chepiao::app {
namespace {

class office_of_letters : public testing::Test {
 protected:
  post_office open(mail_settings const& settings) {
    return {settings,
            {.folder = folder.path(),
             .operator_name = "Demo Rail",
             .way = way,
             .strangers = way,
             .kept = people.notifications(),
             .site = "https://rail.example",
             .files = files,
             .time = time,
             .chance = chance}};
  }

  test::temporary_folder folder;
  system_io files;
  test::manual_clock time;
  test::seeded_rng chance{1};
  outbound::system_resolver names;
  outbound::dialer way{{.rules = {.anywhere = true}}, names};
  identity people{folder.path(), files, time, chance, chepiao::test::light_options()};
};

TEST_F(office_of_letters, puts_them_into_a_folder_when_told_so) {
  auto const mail = folder.path() / "mail";
  auto office = open({.server = mail.string(), .from = "tickets@rail.example"});
  ASSERT_TRUE(outbound::test::post(
      office.box(), outbound::test::some_letter(outbound::letter_kind::order_ticketed)));
  outbound::test::settle(office.box());
  EXPECT_EQ(office.box().figures().sent, 1U);
  EXPECT_EQ(files.list(mail).size(), 1U);
}

TEST_F(office_of_letters, goes_on_in_the_journal_where_it_was) {
  auto office = open({.server = (folder.path() / "mail").string(), .from = "a@rail.example"});
  EXPECT_EQ(office.letters_end(7), 7U) << "nobody wants to hear of old orders";
  EXPECT_EQ(office.box().position(), 7U);
  EXPECT_EQ(office.letters_end(9), 7U);
  EXPECT_EQ(office.letters_end(5), 5U) << "an older journal was put back";
  EXPECT_EQ(office.box().position(), 5U);
}

TEST_F(office_of_letters, does_not_open_with_settings_that_cannot_be) {
  auto const server = std::string{"smtp://mail.example"};
  EXPECT_THROW(open({.server = server, .from = ""}), std::invalid_argument);
  EXPECT_THROW(open({.server = server, .from = "Demo Rail"}), std::invalid_argument);
  EXPECT_THROW(open({.server = "http://mail.example", .from = "a@b.example"}),
               std::invalid_argument);
  EXPECT_THROW(open({.server = server,
                     .from = "a@b.example",
                     .user = "rail",
                     .password = folder.path() / "not-there"}),
               std::invalid_argument);
}

}  // namespace
}  // namespace chepiao::app
