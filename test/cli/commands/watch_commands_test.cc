#include "cli/commands/watch_commands.h"

#include <fstream>

#include <gmock/gmock.h>

#include "cli/watch/assistant_records.h"
#include "cli/watch/job_files.h"
#include "platform/text/settings_text.h"
#include "server/settings/exit_code.h"
#include "test/support/temporary_folder.h"

namespace chepiao::app {
namespace {

using testing::HasSubstr;

struct watch_command : testing::Test {
  watch_command() { with.folder = folder.path() / "watch"; }

  std::string errors_of(int (*command)(watch_arguments const&)) {
    testing::internal::CaptureStdout();
    testing::internal::CaptureStderr();
    EXPECT_EQ(command(with), kDone);
    testing::internal::GetCapturedStdout();
    return testing::internal::GetCapturedStderr();
  }

  test::temporary_folder folder;
  watch_arguments with;
};

// Whom nobody can make out is not left behind: that job orders nothing, and its owner has to know.
TEST_F(watch_command, tells_what_was_not_taken_over_from_another_assistant) {
  with.file = folder.path() / "env.py";
  std::ofstream{with.file}
      << R"(USER_ACCOUNTS = [{'key': 0, 'user_name': 'me', 'password': 'secret'}]
QUERY_JOBS = [{'account_key': 0, 'left_dates': ['2026-12-24'],
  'stations': [{'left': '北京', 'arrive': '上海'}], 'members': [1], 'seats': ['二等座']}]
)";
  EXPECT_THAT(errors_of(import_watches), HasSubstr("it only notifies"));
  EXPECT_TRUE(upstream::read_watch_folder(with.folder).journeys.at(0).only_tell);
}

TEST_F(watch_command, imports_jobs_that_can_be_taken_over_and_edited) {
  with.file = folder.path() / "env.py";
  std::ofstream{with.file}
      << R"(USER_ACCOUNTS = [{'key': 0, 'user_name': 'me', 'password': 'secret'}]
QUERY_JOBS = [{'job_name': 'out', 'account_key': 0, 'left_dates': ['2026-12-24'],
  'stations': [{'left': '北京', 'arrive': '上海'}], 'members': ['张三'], 'seats': ['二等座']},
  {'job_name': 'back', 'account_key': 0, 'left_dates': ['2026-12-28'],
  'stations': [{'left': '上海', 'arrive': '北京'}], 'members': ['张三'], 'seats': ['二等座']}]
)";
  errors_of(import_watches);
  std::ofstream{with.folder / "env.toml", std::ios::app}
      << "\n# mine\n[[account]]\nname = \"mum\"\n";
  auto const before = upstream::read_watch_folder(with.folder);
  auto files = system_io{};
  auto const jobs = upstream::job_files{with.folder, files};
  jobs.take_over("back");
  EXPECT_TRUE(jobs.has_own_file("back"));
  EXPECT_FALSE(jobs.has_own_file("out"));
  EXPECT_THAT(read_settings_text(with.folder / "env.toml"), HasSubstr("# mine"));
  auto const after = upstream::read_watch_folder(with.folder);
  EXPECT_EQ(after.accounts, before.accounts);
  ASSERT_EQ(after.journeys.size(), 2U);
  EXPECT_EQ(text_of(after.journeys[0]), text_of(before.journeys[0]));
  EXPECT_EQ(text_of(after.journeys[1]), text_of(before.journeys[1]));

  auto edited = after.journeys[1];
  edited.arrives_by = 18 * 60;
  jobs.change(upstream::text_of_job(edited));
  EXPECT_EQ(upstream::read_watch_folder(with.folder).journeys.at(1).arrives_by, 18 * 60);
}

TEST_F(watch_command, asks_for_a_new_code) {
  std::filesystem::create_directory(with.folder);
  with.name = "me";
  EXPECT_EQ(errors_of(sign_in_at_host), "");
  auto files = system_io{};
  auto chance = system_rng{};
  EXPECT_TRUE(upstream::assistant_records(with.folder, files, chance).take_sign_in("me"));
  with.name = "nobody";
  EXPECT_THROW(sign_in_at_host(with), std::runtime_error);
}

}  // namespace
}  // namespace chepiao::app
