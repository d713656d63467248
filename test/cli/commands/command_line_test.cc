#include "cli/commands/command_line.h"

#include <fstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>
#include <boost/json.hpp>

#include "server/settings/exit_code.h"
#include "server/storage/data_folder.h"
#include "test/support/temporary_folder.h"

namespace chepiao::app {
namespace {

struct told {
  int code;
  std::string out;
  std::string err;
};

told tell(std::vector<std::string> words) {
  words.insert(words.begin(), "chepiao");
  auto pointers = std::vector<char*>{};
  for (auto& word : words) {
    pointers.push_back(word.data());
  }
  testing::internal::CaptureStdout();
  testing::internal::CaptureStderr();
  auto const code = run(static_cast<int>(pointers.size()), pointers.data());
  return {.code = code,
          .out = testing::internal::GetCapturedStdout(),
          .err = testing::internal::GetCapturedStderr()};
}

class settings_file : public testing::Test {
 protected:
  std::string with(std::string const& text) {
    auto const path = folder_.path() / "serve.toml";
    std::ofstream{path} << text;
    return path.string();
  }
  // It holds an unfinished restore, so `serve` names the folder and ends.
  std::string new_folder(std::string const& name) {
    auto const path = folder_.path() / name;
    std::filesystem::create_directory(path);
    std::ofstream{path / kUnfinishedRestore} << '\n';
    return path.string();
  }

  test::temporary_folder folder_;
};

TEST_F(settings_file, is_read) {
  auto const data = new_folder("said-in-the-file");
  auto const answer = tell({"serve", "--config", with("data = \"" + data + "\"\n")});
  EXPECT_EQ(answer.code, kFailed);
  EXPECT_NE(answer.err.find("a restore into " + data), std::string::npos) << answer.err;
}

TEST_F(settings_file, comes_after_the_command_line) {
  auto const data = new_folder("said-on-the-command-line");
  auto const answer = tell(
      {"serve", "--config", with("data = \"elsewhere\"\nhold-seconds = 60\n"), "--data", data});
  EXPECT_NE(answer.err.find("a restore into " + data), std::string::npos) << answer.err;
}

TEST_F(settings_file, is_refused_for_what_no_setting_is_or_may_be) {
  for (auto const* line :
       {"hold-secnods = 60\n", "hold-seconds = 0\n", "hold-seconds = \"soon\"\n"}) {
    auto const answer = tell({"serve", "--data", new_folder("empty"), "--config", with(line)});
    EXPECT_EQ(answer.code, kBadUsage) << line;
    EXPECT_EQ(answer.err.find("a restore into"), std::string::npos) << answer.err;
  }
}

TEST_F(settings_file, is_read_as_editors_save_it) {
  auto const data = new_folder("北京 #1");
  auto const start = data.substr(0, data.find("北京"));
  for (auto const& text :
       {"\xEF\xBB\xBF" + ("data = \"" + data + "\" # here\r\n"),
        "proxy = [ # two\r  '10.0.0.1', # one\r  '10.0.0.2'\r]\rdata = '" + data + "'",
        "data = '" + start + "\xB1\xB1\xBE\xA9 #1'\n"}) {
    auto const answer = tell({"serve", "--config", with(text)});
    EXPECT_NE(answer.err.find("a restore into " + data), std::string::npos) << answer.err;
  }
}

TEST_F(settings_file, names_the_line_of_a_repeated_or_misspelt_setting) {
  auto const error_of = [&](std::string const& text) {
    return tell({"serve", "--data", new_folder("empty"), "--config", with(text)}).err;
  };
  EXPECT_TRUE(error_of("presale-days = 20\nhold-seconds = 900\npresale-days = 30\n")
                  .contains("serve.toml: line 3: presale-days is already set on line 1"));
  EXPECT_TRUE(error_of("proxy = '10.0.0.1'\nhold-seconds = 900\nproxy = '10.0.0.2'\n")
                  .contains("line 3: proxy is already set"));
  EXPECT_TRUE(error_of("proxy = '10.0.0.1'\nproxy = '10.0.0.2'\n").contains("a restore into"));
  EXPECT_TRUE(
      error_of("\nhold_seconds = 60\n")
          .contains("line 2: hold_seconds is not a setting; did you mean \"hold-seconds\"?"));
}

TEST_F(settings_file, can_be_the_one_that_is_printed) {
  auto text = tell({"settings"}).out;
  auto const setting = text.find("#hold-seconds=600\n");
  ASSERT_NE(setting, std::string::npos) << text;
  text.erase(setting, 1);
  auto const data = new_folder("empty");
  auto const answer = tell({"serve", "--data", data, "--config", with(text)});
  EXPECT_NE(answer.err.find("a restore into " + data), std::string::npos) << answer.err;
}

class first_import : public testing::Test {
 protected:
  told import_from(std::string const& source, std::vector<std::string> flags = {}) {
    flags.insert(flags.begin(), {"import", "native", CHEPIAO_SOURCE_DIR "/" + source, "--data",
                                 folder_.path().string()});
    auto answer = tell(flags);
    EXPECT_EQ(answer.code, kDone) << answer.out << answer.err;
    return answer;
  }

  test::temporary_folder folder_;
};

TEST_F(first_import, in_euros_names_its_preset_and_the_flag_for_the_old_rules) {
  auto const first = import_from("demo/coach");
  EXPECT_TRUE(first.err.contains("the preset \"coach\"")) << first.err;
  EXPECT_TRUE(first.err.contains("--preset china-railway"));
  EXPECT_FALSE(first.out.contains("preset"));
  EXPECT_EQ(import_from("demo/coach").err, "");
}

TEST_F(first_import, counts_the_departures_on_sale_under_its_preset) {
  auto const first = import_from("demo/coach");
  EXPECT_TRUE(first.out.contains("presale window of 60 days")) << first.out;
}

TEST_F(first_import, names_both_within_its_json) {
  auto const answer = import_from("demo/coach", {"--json"});
  auto const report = boost::json::parse(answer.out + answer.err);
  EXPECT_EQ(report.at("preset"), "coach");
  EXPECT_TRUE(
      std::string{report.at("preset_notice").as_string()}.contains("--preset china-railway"));
}

TEST_F(first_import, has_no_notice_in_yuan_or_with_a_preset) {
  EXPECT_EQ(import_from("demo", {"--dry-run"}).err, "");
  EXPECT_EQ(import_from("demo/coach", {"--preset", "rail"}).err, "");
}

}  // namespace
}  // namespace chepiao::app
