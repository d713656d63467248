#include "server/health/findings.h"

#include <chrono>

#include <gmock/gmock.h>

#include "platform/base/io.h"
#include "platform/crypto/certificates.h"
#include "platform/text/byte_view.h"
#include "test/support/certificate_files.h"
#include "test/support/manual_clock.h"

namespace chepiao::health::findings_tests {
namespace {

using std::chrono::hours;
using std::chrono::minutes;

constexpr auto kNow = instant{seconds{1'795'300'000}};
constexpr auto kAfterAWeek = check_time{kNow, {}, kNow - hours{168}};
constexpr auto kAtTheStart = check_time{kNow, {}, kNow};

std::vector<job_view> backup_job(job_outcome outcome, hours ago, bool is_paused = false) {
  auto job = job_view{};
  job.name = "backup";
  job.history = {is_paused, kNow - ago, kNow - ago, outcome, "why"};
  return {job};
}

TEST(health_findings, of_the_off_site_copy_allow_a_minute_and_an_hour_for_the_first_copy) {
  auto const level_of = [](minutes on_for, std::optional<instant> copied, char const* error) {
    return offsite_finding({kNow - on_for, copied, error, ""}, kAfterAWeek).is;
  };
  EXPECT_EQ(level_of(minutes{90}, kNow - seconds{2}, ""), level::ok);
  EXPECT_EQ(level_of(minutes{90}, kNow - seconds{30}, "away"), level::notice);
  EXPECT_EQ(level_of(minutes{90}, kNow - minutes{2}, "away"), level::critical);
  EXPECT_EQ(level_of(minutes{90}, kNow - minutes{2}, ""), level::warning);
  EXPECT_EQ(offsite_finding({kNow, {}, "", "", true}, kAfterAWeek).is, level::critical);
  EXPECT_EQ(level_of(minutes{30}, {}, ""), level::notice);
  EXPECT_EQ(level_of(minutes{30}, {}, "away"), level::critical);
  EXPECT_EQ(level_of(minutes{90}, {}, ""), level::warning);
}

TEST(health_findings, of_the_clock_are_alerts_unless_it_fits) {
  for (auto const each : kEnumValues<clock_status>) {
    EXPECT_EQ(clock_finding(each).is_alert(), each != clock_status::ok);
  }
}

TEST(health_findings, of_the_disk_end_well_above_the_limit) {
  auto const with_free = [](std::uintmax_t mebibytes) {
    return disk_finding(std::filesystem::space_info{102'400ULL << 20U, 0, mebibytes << 20U});
  };
  EXPECT_NE(with_free(0).subjects, with_free(512).subjects) << "a full disk is a new alert";
  EXPECT_EQ(with_free(512).is, level::critical);
  EXPECT_EQ(with_free(5120).summary.en, "5.0 GiB free (5%)");
  EXPECT_EQ(with_free(5120).is, level::warning);
  EXPECT_EQ(with_free(11'000).is, level::ok);
  EXPECT_FALSE(with_free(11'000).is_conclusive);
  EXPECT_TRUE(with_free(13'000).is_conclusive);
}

TEST(health_findings, of_the_journal_and_the_read_models) {
  EXPECT_EQ(journal_finding(true, 0).is, level::critical);
  EXPECT_EQ(journal_finding(false, 1).is, level::notice);
  EXPECT_EQ(read_model_finding(10, 0, false).is, level::ok);
  EXPECT_EQ(read_model_finding(0, 1, false).is, level::notice);
  EXPECT_EQ(read_model_finding(5000, 0, false).is, level::warning);
  EXPECT_EQ(read_model_finding(1, 1, false).is, level::critical);
  EXPECT_EQ(read_model_finding(0, 0, true).is, level::critical);
}

TEST(health_findings, of_the_backup_let_a_server_catch_up) {
  using enum job_outcome;
  EXPECT_EQ(backup_finding({}, kAfterAWeek).is, level::notice);
  EXPECT_EQ(backup_finding(backup_job(done, hours{35}), kAfterAWeek).is, level::ok);
  EXPECT_EQ(backup_finding(backup_job(done, hours{37}), kAfterAWeek).is, level::warning);
  EXPECT_EQ(backup_finding(backup_job(done, hours{37}), kAtTheStart).is, level::notice);
  EXPECT_FALSE(backup_finding(backup_job(done, hours{37}), kAtTheStart).is_conclusive);
  EXPECT_EQ(backup_finding(backup_job(done, hours{37}, true), kAtTheStart).is, level::warning);
  EXPECT_EQ(backup_finding(backup_job(failed, hours{1}), kAtTheStart).cause, "why");
  auto jobs = backup_job(failed, hours{1});
  EXPECT_EQ(jobs_finding(jobs).is, level::ok);
  jobs[0].name = "archive";
  EXPECT_EQ(jobs_finding(jobs).summary.en, "Failed: archive");
}

TEST(health_findings, of_damage_end_with_a_backup_and_not_with_a_restart) {
  auto const jobs = backup_job(job_outcome::done, hours{1});
  EXPECT_EQ(damage_finding({"identity.db"}, jobs, kAfterAWeek).is, level::critical);
  EXPECT_FALSE(damage_finding({}, jobs, kAtTheStart).is_conclusive);
  EXPECT_TRUE(damage_finding({}, jobs, {kNow, {}, kNow - hours{2}}).is_conclusive);
}

TEST(health_findings, of_a_service_last_until_the_failed_operation_succeeds) {
  auto const time = test::manual_clock{};
  auto failures = service_failures{time};
  auto const now = [&] { return service_finding(failures, "stripe"); };
  EXPECT_FALSE(now().is_conclusive);
  for (auto const expected : {level::notice, level::notice, level::critical}) {
    failures.record({"stripe", "query", failure_reason::unavailable, "down"});
    EXPECT_EQ(now().is, expected);
  }
  failures.record({"stripe", "payment", failure_reason::not_permitted, "no such product"});
  failures.record_success("stripe", "refund");
  failures.record_success("alipay");
  EXPECT_EQ(now().cause, "no such product");
  EXPECT_EQ(service_finding(failures, "stripe", [](auto const&) { return false; }).is, level::ok);
  failures.record_success("stripe", "payment");
  EXPECT_EQ(now().is, level::ok);
  EXPECT_TRUE(now().is_conclusive);
}

TEST(health_findings, of_certificates_follow_their_lifetime) {
  auto const made = test::certificate_files{};  // for 61 minutes
  auto const pem = std::string{chars_of(system_io{}.read(made.certificate(), 65'536).value())};
  auto const leaf = read_certificates(pem).front();
  auto files = std::vector<named_certificate>{{"shop.pem", pem}};
  auto const before_end = [&](minutes left) {
    return certificates_finding(files, {leaf.valid_until - left, {}, {}}).value();
  };
  EXPECT_EQ(before_end(minutes{13}).is, level::ok);
  EXPECT_EQ(before_end(minutes{11}).is, level::warning);
  EXPECT_EQ(before_end(minutes{2}).is, level::critical);
  files.push_back({"grpc.pem", ""});
  EXPECT_EQ(before_end(minutes{13}).summary.en, "grpc.pem: Cannot be read");
  EXPECT_EQ(before_end(minutes{-1}).is, level::critical);
  EXPECT_THAT(before_end(minutes{-1}).subjects, testing::ElementsAre("shop.pem", "grpc.pem"));
  EXPECT_FALSE(certificates_finding({}, kAtTheStart));
}

TEST(health_findings, of_the_timetable_begin_two_weeks_before_its_end) {
  auto const last = parse_service_day("2027-03-31").value();
  EXPECT_EQ(timetable_finding(last, last + -14).is, level::ok);
  EXPECT_EQ(timetable_finding(last, last + -13).is, level::warning);
  EXPECT_EQ(timetable_finding(last, last + -2).is, level::critical);
  EXPECT_EQ(timetable_finding(last, last + 9).is, level::critical);
}

}  // namespace
}  // namespace chepiao::health::findings_tests
