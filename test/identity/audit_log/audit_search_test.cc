#include "identity/audit_log/audit_search.h"

#include <gtest/gtest.h>

#include "identity/audit_log/logbook.h"
#include "test/support/temporary_folder.h"

namespace chepiao::test {
namespace {

TEST(audit_search, examines_a_limited_number_of_entries_and_says_where_to_go_on) {
  auto const folder = temporary_folder{};
  auto log = logbook{folder.path(), digest256{}};
  for (auto i = 0; i < 5; ++i) {
    auto entry = logbook_entry{};
    entry.who = account_id{i == 0 ? 1U : 2U};
    entry.what = i == 0 ? "POST /wanted" : "POST /other";
    entry.status = 200;
    log.write(entry);
  }
  auto query = audit_query{
      .path_part = "/wanted", .examined_max = 3, .accepts = [](auto const&) { return true; }};
  auto const first = search_audit_log(folder.path(), query);
  EXPECT_TRUE(first.entries.empty());
  ASSERT_EQ(first.next, 3U);

  query.before = first.next;
  auto const second = search_audit_log(folder.path(), query);
  EXPECT_EQ(second.entries.size(), 1U);
  EXPECT_EQ(second.next, 0U);

  query.before = 0;
  query.who = account_id{1};
  EXPECT_EQ(search_audit_log(folder.path(), query).entries.size(), 1U);
}

TEST(audit_search, joins_the_two_entries_of_actions_that_overlap) {
  auto const folder = temporary_folder{};
  auto log = logbook{folder.path(), digest256{}};
  auto const write = [&](unsigned who, int second, int status, char const* outcome) {
    log.write({0, instant{seconds{second}}, account_id{who}, "", "POST /a", "", status, outcome});
  };
  write(1, 1, 0, "first");
  write(1, 2, 0, "unfinished");
  write(0, 3, 0, "command");
  write(1, 1, 200, "");
  write(0, 4, 200, "");
  auto const found = search_audit_log(
      folder.path(),
      {.from = instant{}, .accepts = [](auto const&) { return true; }, .joins_entries = true});
  ASSERT_EQ(found.entries.size(), 3U);
  EXPECT_EQ(found.entries[2].outcome, "unfinished");
  EXPECT_EQ(found.snapshots.at(4), "first");
  EXPECT_EQ(found.snapshots.at(5), "command");
}

TEST(audit_search, joins_old_agency_entries_although_their_times_differ) {
  auto const folder = temporary_folder{};
  auto log = logbook{folder.path(), digest256{}};
  for (auto const status : {0, 200}) {
    log.write({0, instant{milliseconds{status}}, account_id{1}, "",
               "POST /api/v1/admin/agency/terminals", "", status, ""});
  }
  auto const found = search_audit_log(
      folder.path(), {.accepts = [](auto const&) { return true; }, .joins_entries = true});
  ASSERT_EQ(found.entries.size(), 1U);
  EXPECT_EQ(found.entries[0].status, 200);
}

TEST(audit_search, and_the_chain_check_read_past_one_batch_of_rows) {
  auto const folder = temporary_folder{};
  auto log = logbook{folder.path(), digest256{}};
  for (auto i = 1; i <= 1002; ++i) {
    auto entry = logbook_entry{};
    entry.status = i <= 3 ? 403 : 200;
    log.write(entry);
  }
  auto const refused = search_audit_log(
      folder.path(), {.is_refused = true, .accepts = [](auto const&) { return true; }});
  ASSERT_EQ(refused.entries.size(), 3U);
  EXPECT_EQ(refused.entries[2].number, 1U);
  EXPECT_EQ(flaw_of_logbook(folder.path(), digest256{}), std::nullopt);
}

}  // namespace
}  // namespace chepiao::test
