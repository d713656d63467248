#include "cli/watch/job_files.h"

#include <fstream>

#include <gtest/gtest.h>

#include "test/support/seeded_rng.h"
#include "test/support/temporary_folder.h"

namespace chepiao::upstream {
namespace {

constexpr auto kJob =
    R"({"name":"回家","dates":["2026-12-24"],"ways":[{"from":"北京","to":"上海"}],)"
    R"("people":["张三",{"name":"李四","ticket":"student"}],"classes":["second"],"price_max":553.5})";

// A folder with settings that somebody wrote by hand.
struct watched_folder : testing::Test {
  watched_folder() {
    std::ofstream{folder.path() / "by-hand.toml"}
        << "[[account]]\nname = \"me\"\n[[job]]\nname = \"old\"\ndates = [\"2026-12-24\"]\n"
           "ways = [{ from = \"a\", to = \"b\" }]\npeople = [\"p\"]\nclasses = [\"first\"]\n";
  }
  std::string complaint(auto const& what) const {
    try {
      what();
    } catch (std::runtime_error const& e) {
      return e.what();
    }
    return "";
  }
  std::size_t jobs() const { return read_watch_folder(folder.path()).journeys.size(); }

  test::temporary_folder folder;
  test::seeded_rng chance{1};
  system_io files;
  assistant_records records{folder.path(), files, chance};
  job_files of{folder.path(), files};
};

TEST_F(watched_folder, takes_a_job_as_it_is_told_and_tells_it_likewise) {
  of.add(job_of_json(kJob), records);
  auto const job = read_watch_folder(folder.path()).journeys.back();
  EXPECT_EQ(job.name, "回家");
  EXPECT_EQ(job.people.at(1).ticket, "3");
  EXPECT_EQ(job.tenths_max, 5'535);
  of.change(job_of_json(json_of(job)));
  EXPECT_EQ(text_of(read_watch_folder(folder.path()).journeys.back()), text_of(job));
  of.remove("回家");
  EXPECT_EQ(jobs(), 1);
}

TEST_F(watched_folder, stays_as_it_is_when_a_job_is_wrong) {
  of.add(job_of_json(kJob), records);
  EXPECT_TRUE(complaint([&] { of.add(job_of_json(kJob), records); }).contains("already exists"));
  auto const odd = std::string{R"({"name":"回家","dates":["soon"]})"};
  EXPECT_TRUE(complaint([&] { of.change(job_of_json(odd)); }).contains("'dates'"));
  EXPECT_EQ(read_watch_folder(folder.path()).journeys.back().people.size(), 2);
  auto const nobodys =
      std::string{R"({"name":"x","accounts":["nobody"],"dates":["2026-12-24"],)"
                  R"("ways":[{"from":"a","to":"b"}],"people":["p"],"classes":["first"]})"};
  EXPECT_TRUE(complaint([&] { of.add(job_of_json(nobodys), records); }).contains("nobody"));
  EXPECT_EQ(jobs(), 2);
}

TEST_F(watched_folder, keeps_what_its_owner_wrote) {
  EXPECT_FALSE(of.has_own_file("old"));
  EXPECT_TRUE(complaint([&] { of.remove("old"); }).contains("[shared_file]"));
  EXPECT_TRUE(complaint([] { job_of_json(R"({"name":"x","a]\n[b":1})"); }).contains("unknown setting"));
  EXPECT_TRUE(complaint([] { job_of_json(R"(["x"])"); }).contains("object"));
}

// Else a job that takes the name of one that is ordered would never look.
TEST_F(watched_folder, forgets_what_became_of_an_earlier_job) {
  records.take_up("回家", "");
  records.finish("回家", job_state::ordered, "E1");
  of.add(job_of_json(kJob), records);
  EXPECT_EQ(records.job("回家").state, job_state::looking);
}

}  // namespace
}  // namespace chepiao::upstream
