#include "platform/cluster/fitness.h"

#include <string>
#include <utility>
#include <vector>

#include <gmock/gmock.h>

#include "platform/cluster/replication.h"

namespace chepiao::cluster {
namespace {

// The required and the synchronous standbys.
std::pair<int, int> standby_counts(std::string_view setting,
                                   std::vector<std::string> const& names) {
  auto const state = replication_of(setting, names);
  return {state.required_standbys, state.synchronous_standbys};
}

TEST(replication, counts_only_the_standbys_that_the_setting_names) {
  EXPECT_EQ(standby_counts("", {"db2"}), std::pair(0, 0));
  EXPECT_EQ(standby_counts("absent", {"pg_receivewal"}), std::pair(1, 0));
  EXPECT_EQ(standby_counts("DB2, db3", {"db2", "db3", "db4"}), std::pair(1, 1));
  EXPECT_EQ(standby_counts("*", {"walreceiver"}), std::pair(1, 1));
  EXPECT_EQ(standby_counts("2 (db2,db3)", {"db3"}), std::pair(2, 1));
  EXPECT_EQ(standby_counts("FIRST 1 (db2, db3)", {"db2", "db3"}), std::pair(1, 1));
  EXPECT_EQ(standby_counts("any 1(db2, db3)", {"db2", "db3"}), std::pair(1, 2));
  EXPECT_EQ(standby_counts(R"(ANY 2 ("db-2, a", "x""y"))", {"db-2, a", "x\"y", "a"}),
            std::pair(2, 2));
}

TEST(replication, is_not_satisfied_by_fewer_standbys_than_commits_wait_for) {
  auto const one = std::vector<std::string>{"a"};
  EXPECT_FALSE(replication_of("2 (a, b)", one).is_satisfied());
  EXPECT_FALSE(replication_of("", one).is_satisfied());
  EXPECT_TRUE(replication_of("a, b", one).is_satisfied());
}

TEST(differing_settings, names_those_that_are_changed_added_or_missing) {
  EXPECT_THAT(differing_settings("a=1\nb=2\nc=3\n", "d=4\nb=2\na=0\n"),
              testing::ElementsAre("a", "c", "d"));
  EXPECT_THAT(differing_settings("a=1\nb=2\n", "b=2\na=1\n"), testing::IsEmpty());
}

}  // namespace
}  // namespace chepiao::cluster
