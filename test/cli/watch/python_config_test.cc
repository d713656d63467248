#include "cli/watch/python_config.h"

#include <algorithm>
#include <map>
#include <stdexcept>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "cli/watch/watch_file.h"

namespace chepiao::upstream {
namespace {

constexpr auto kEnvPy = R"python(# -*- coding: utf-8 -*-
"""What we want for the holidays"""
import os

USER_ACCOUNTS = [
    {'key': 0, 'user_name': 'lin.yue@example.org', 'password': 'unused', 'type': 'qr'},
    {'key': 'zhou', 'user_name': 'zhou_ping', 'password': "a'b\"c\\d\n'''#", },  # by password
]
QUERY_INTERVAL = {'min': 2, 'max': 3.5}
USER_HEARTBEAT_INTERVAL = 120
QUERY_JOB_THREAD_ENABLED = 1

AUTO_CODE_PLATFORM = 'free'
AUTO_CODE_ACCOUNT = {'user': 'x', 'pwd': 'y'}
CACHE_RAIL_ID_ENABLED = 1
RAIL_EXPIRATION = '1798000000000'
RAIL_DEVICEID = 'abc-DEF_1'

NOTIFICATION_BY_VOICE_CODE = 1
NOTIFICATION_API_APP_CODE = 'code'
DINGTALK_ENABLED = True
DINGTALK_WEBHOOK = 'https://oapi.dingtalk.com/robot/send?access_token=f00d'
TELEGRAM_ENABLED = 1
TELEGRAM_BOT_API_URL = 'https://api.telegram.org/bot12:ab/sendMessage?chat_id=-34'
SERVERCHAN_ENABLED = 1
SERVERCHAN_KEY = 'SCT1abc'
PUSHBEAR_ENABLED = 0
BARK_ENABLED = 1
BARK_PUSH_URL = 'https://api.day.app/k3y/'
EMAIL_ENABLED = 1
EMAIL_SENDER = 'watch@example.org'
EMAIL_RECEIVER = ['lin@example.org', 'zhou@example.org']
EMAIL_SERVER_HOST = 'smtp.example.org'
EMAIL_SERVER_USER = 'watch'
EMAIL_SERVER_PASSWORD = 'mail-secret'

OUT_PUT_LOG_TO_FILE_ENABLED = 0
OUT_PUT_LOG_TO_FILE_PATH = os.path.join('runtime', '12306.log')
CLUSTER_ENABLED = 1
REDIS_HOST = 'localhost'
CDN_ENABLED = 0
WEB_ENABLE = 1
WEB_USER = {
    'username': 'lin',
    'password': 'web-secret'
}
WEB_PORT = 8008

QUERY_JOBS = [
    {
        'job_name': 'home',
        'account_key': 0,
        'left_dates': ["2027-02-03", "2027-02-04"],
        'stations': [{'left': '杭州东', 'arrive': '南昌西'}, {'left': '杭州东', 'arrive': '长沙南'}],
        'members': ["林月", "*周平", "林月"],
        'allow_less_member': 1,
        'seats': ['二等座', '无座'],
        'train_numbers': ["g1343"],
        'except_train_numbers': [],
        'period': {'from': '8:30', 'to': '24:00'},
    },
    {
        'account_key': 'zhou',
        'left_dates': ["2027-02-12"],
        'stations': {'left': '南昌西', 'arrive': '杭州东'},
        'members': ["周平", 7],
        'seats': ['硬卧'],
        'except_train_numbers': ["K1"],
    },
    {'job_name': 'no seats', 'left_dates': ["2027-02-12"], 'members': ['周平'],
     'stations': {'left': '南昌', 'arrive': '杭州'}, 'seats': []},
    {'job_name': 'no dates', 'left_dates': [], 'members': ['周平'],
     'stations': {'left': '南昌', 'arrive': '杭州'}, 'seats': ['硬座']},
]
)python";

std::string notes_in(converted const& all) {
  return fmt::format("{}", fmt::join(all.notes, "\n"));
}

bool tells_of(converted const& all, std::string_view words) {
  return std::ranges::any_of(all.notes, [&](auto const& each) { return each.contains(words); });
}

TEST(python_config, becomes_a_watch_file) {
  auto const got = watch_file_of_python(kEnvPy);
  auto const plan = read_watch_text(got.toml, "env.toml");
  EXPECT_EQ(plan.interval, seconds{4});
  EXPECT_EQ(plan.console.listen, "127.0.0.1:8008");
  EXPECT_EQ(plan.console.username, "lin");
  EXPECT_EQ(plan.console.password, "web-secret");

  ASSERT_EQ(plan.accounts.size(), 2);
  EXPECT_EQ(plan.accounts[0].name, "0");
  EXPECT_EQ(plan.accounts[0].how, account_settings::sign_in::code);
  EXPECT_EQ(plan.accounts[0].password, "");
  EXPECT_EQ(plan.accounts[0].cookies, "RAIL_DEVICEID=abc-DEF_1; RAIL_EXPIRATION=1798000000000");
  EXPECT_EQ(plan.accounts[1].how, account_settings::sign_in::password);
  EXPECT_EQ(plan.accounts[1].password, "a'b\"c\\d\n'''#");

  ASSERT_EQ(plan.journeys.size(), 2) << got.toml;
  auto const& home = plan.journeys[0];
  EXPECT_EQ(home.accounts, std::vector<std::string>{"0"});
  EXPECT_EQ(home.days.size(), 2);
  EXPECT_EQ(home.ways.at(1).to, "长沙南");
  ASSERT_EQ(home.people.size(), 3);
  EXPECT_EQ(home.people[0].ticket, "1");
  EXPECT_EQ(home.people[1].name, "周平");
  EXPECT_EQ(home.people[1].ticket, "1");
  EXPECT_EQ(home.people[2].name, "林月");
  EXPECT_EQ(home.people[2].ticket, "2");
  EXPECT_EQ(home.fewest, 1);
  EXPECT_EQ(home.classes, (std::vector<std::string>{"二等座", "无座"}));
  EXPECT_EQ(home.trains, std::vector<std::string>{"G1343"});
  EXPECT_EQ(home.leaves_from, 8 * 60 + 30);
  EXPECT_EQ(home.leaves_until, 24 * 60);
  EXPECT_FALSE(home.only_tell);
  auto const& back = plan.journeys[1];
  EXPECT_EQ(back.name, "南昌西 -> 杭州东");
  EXPECT_EQ(back.not_trains, std::vector<std::string>{"K1"});
  EXPECT_EQ(back.people.at(0).ticket, "");
  EXPECT_TRUE(back.only_tell);  // who is number 7?
}

TEST(python_config, keeps_its_channels) {
  auto const plan = read_watch_text(watch_file_of_python(kEnvPy).toml, "env.toml");
  auto all = std::map<std::string, std::map<std::string, std::string>>{};
  for (auto const& each : plan.channels) {
    all[each.name] = each.with;
  }
  auto const mail_to = [](std::string const& whom) {
    return std::map<std::string, std::string>{{"server", "smtp://smtp.example.org"},
                                              {"from", "watch@example.org"},
                                              {"to", whom},
                                              {"user", "watch"},
                                              {"password", "mail-secret"}};
  };
  EXPECT_EQ(
      all,
      (decltype(all){
          {"dingtalk", {{"url", "https://oapi.dingtalk.com/robot/send?access_token=f00d"}}},
          {"telegram", {{"url", "https://api.telegram.org"}, {"token", "12:ab"}, {"chat", "-34"}}},
          {"serverchan", {{"key", "SCT1abc"}}},
          {"bark", {{"url", "https://api.day.app"}, {"key", "k3y"}}},
          {"mail", mail_to("lin@example.org")},
          {"mail 2", mail_to("zhou@example.org")}}));
}

TEST(python_config, says_what_has_no_counterpart) {
  auto const got = watch_file_of_python(kEnvPy);
  for (auto const* const words :
       {"line 3: ", "OUT_PUT_LOG_TO_FILE_PATH: line 38: ", "CLUSTER_ENABLED: ",
        "AUTO_CODE_PLATFORM: ", "NOTIFICATION_BY_VOICE_CODE: ", "USER_HEARTBEAT_INTERVAL: ",
        "USER_ACCOUNTS: 'zhou' signs in by password", "WEB_PORT: ", "'members': '7' is not a name",
        "'members': person 1 is named twice", "QUERY_JOBS: job 'no seats': [invalid_setting] 缺少 'classes'",
        "QUERY_JOBS: job 'no dates': [invalid_setting] 'dates'"}) {
    EXPECT_TRUE(tells_of(got, words)) << words << " in\n" << notes_in(got);
  }
  EXPECT_EQ(got.notes.size(), 12) << notes_in(got);
}

constexpr auto kWholeJob =
    "'left_dates': '2027-02-12', 'stations': {'left': 'A', 'arrive': 'B'}, "
    "'members': ['C'], 'seats': ['硬座']";

TEST(python_config, orders_nothing_that_was_not_meant) {
  struct row {
    std::string_view settings;
    std::string_view note;
  };
  for (auto const& [settings, note] : std::initializer_list<row>{
           {"", "there is no account '1'"},
           {"USER_ACCOUNTS = []", "there is no account '1'"},
           {"USER_ACCOUNTS = [{'key': 2}]", "there is no account '1'"},
           {"USER_ACCOUNTS = [{'key': 1}]\nUSER_ACCOUNTS = load()", "USER_ACCOUNTS: line 2: "},
           {"if True:\n  USER_ACCOUNTS = [{'key': 1}]", "line 2: "}}) {
    auto const got = watch_file_of_python(
        fmt::format("{}\nQUERY_JOBS = [{{'account_key': 1, {}}}]", settings, kWholeJob));
    auto const plan = read_watch_text(got.toml, "env.toml");
    EXPECT_TRUE(plan.journeys.at(0).only_tell) << settings;
    EXPECT_TRUE(tells_of(got, note)) << settings << "\n" << notes_in(got);
  }
}

converted job_with(std::string_view more, std::string_view later_lines = "") {
  return watch_file_of_python(
      fmt::format("USER_ACCOUNTS = [{{'key': 1}}]\nQUERY_JOBS = [{{'account_key': 1, {}, {}}}]\n{}",
                  kWholeJob, more, later_lines));
}

wanted_journey job_in(converted const& all) {
  return read_watch_text(all.toml, "env.toml").journeys.at(0);
}

TEST(python_config, keeps_a_period_in_full_width) {
  auto const got = job_with("'period': {'from': '１８：００', 'to': '2:00'}");
  EXPECT_EQ(notes_in(got), "");
  EXPECT_EQ(job_in(got).leaves_from, 18 * 60);
  EXPECT_EQ(job_in(got).leaves_until, 2 * 60);
  EXPECT_FALSE(job_in(got).only_tell);
}

TEST(python_config, orders_nothing_without_one_of_its_limits) {
  for (auto const* const limit :
       {"'period': {'from': 'evening'}", "'period': {'from': 18}", "'period': {'from': ['18:00']}",
        "'period': {'start': '18:00'}", "'period': '18:00-24:00'", "'period': ['18:00', '24:00']",
        "'train_number': ['G1']", "'train_numbers': [['G1']]", "'except_train_numbers': {'G1': 1}",
        "'train_numbers': ['G1'], 'train_numbers': []", "'max_price': 500"}) {
    auto const got = job_with(limit);
    EXPECT_TRUE(job_in(got).only_tell) << limit;
    EXPECT_TRUE(tells_of(got, "so it only notifies")) << limit;
    EXPECT_FALSE(got.has_lost_jobs) << limit;
  }
  auto const by_code = job_with("", "QUERY_JOBS[0]['train_numbers'] = ['G1']");
  EXPECT_TRUE(job_in(by_code).only_tell);
  EXPECT_TRUE(by_code.has_lost_jobs);
}

TEST(python_config, knows_when_a_job_is_lost) {
  EXPECT_TRUE(watch_file_of_python(kEnvPy).has_lost_jobs);
  EXPECT_TRUE(job_with("", "QUERY_JOBS = []").has_lost_jobs);
  EXPECT_TRUE(watch_file_of_python("QUERY_JOBS ＝ []").has_lost_jobs);
  EXPECT_FALSE(job_with("").has_lost_jobs);
}

TEST(python_config, names_full_width_punctuation) {
  auto const complaint = [](std::string_view more) -> std::string {
    try {
      auto const got = job_with(more);
      return got.has_lost_jobs ? notes_in(got) : "";
    } catch (std::runtime_error const& e) {
      return e.what();
    }
  };
  for (auto const& [more, named] : {std::pair{"'train_numbers': ['G1'，'G3']", "'，' (U+FF0C)"},
                                    {"'job_name'：'x'", "'：' (U+FF1A)"},
                                    {"'job_name': ‘x’", "'‘' (U+2018)"},
                                    {"'train_numbers': ['G1'】", "'】' (U+3011)"},
                                    {"　'job_name': 'x'", "(U+3000)"}}) {
    EXPECT_TRUE(complaint(more).contains(std::string{"line 2: the full-width "}))
        << complaint(more);
    EXPECT_TRUE(complaint(more).contains(named)) << complaint(more);
  }
}

TEST(python_config, gives_a_file_whatever_it_holds) {
  for (auto const* const settings :
       {"",
        "QUERY_INTERVAL = 1e300",
        "QUERY_INTERVAL = -1",
        "QUERY_INTERVAL = 'x'",
        "QUERY_JOBS = 1",
        "QUERY_JOBS = [None, 'a', [], {}, {1: 2}]",
        "QUERY_JOBS = {'stations': 1, 'members': {}, 'left_dates': {'a': 1}, 'period': [1]}",
        "USER_ACCOUNTS = 'a'",
        "USER_ACCOUNTS = [{}, {'key': ''}, {'key': 1}, {'key': '1'}]",
        "USER_ACCOUNTS = {'key': '\\n\\0', 'user_name': '\\u2028\\uffff', 'password': "
        "'\\x85\\x7f'}",
        "WEB_ENABLE = 1",
        "WEB_ENABLE = 1\nWEB_PORT = 1\nWEB_USER = {'password': '\\n\"\"\"'}",
        "WEB_ENABLE = 1\nWEB_PORT = '1\\n[[job]]'",
        "EMAIL_ENABLED = 1",
        "EMAIL_ENABLED = 1\nEMAIL_RECEIVER = ['x', None]",
        "DINGTALK_ENABLED = 1",
        "SERVERCHAN_ENABLED = 1\nSKEY = 'SCU1'",
        "TELEGRAM_ENABLED = 1",
        "BARK_ENABLED = 1",
        "BARK_ENABLED = 1\nBARK_PUSH_URL = '/'",
        "\xEF\xBB\xBFWEB_ENABLE = 0\r\n"}) {
    auto const got = watch_file_of_python(settings);
    EXPECT_NO_THROW(read_watch_text(got.toml, "env.toml")) << settings << "\n" << got.toml;
  }
  auto const odd = fmt::format(
      "QUERY_JOBS = [{{'job_name': '\\n\\'\\'\\'\\nx = 1\\n', {0}}}, {{{0}}}, {{{0}}}]", kWholeJob);
  auto const plan = read_watch_text(watch_file_of_python(odd).toml, "env.toml");
  ASSERT_EQ(plan.journeys.size(), 3);
  EXPECT_EQ(plan.journeys[0].name, "''' x = 1");
  EXPECT_EQ(plan.journeys[2].name, "A -> B 2");
}

TEST(python_config, is_refused_where_it_has_no_end) {
  EXPECT_THROW(watch_file_of_python("A = [\n"), std::runtime_error);
  EXPECT_THROW(watch_file_of_python("A = '''\n"), std::runtime_error);
}

}  // namespace
}  // namespace chepiao::upstream
