#include "server/jobs/daily_jobs.h"

#include <algorithm>
#include <chrono>
#include <exception>
#include <span>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "catalog/fare/fare_of.h"
#include "server/jobs/backup_job.h"

namespace chepiao::app {
namespace {

// Does the departure have a fare for somebody, in some class?
bool has_fare(catalog_snapshot const& version, service const& run, service_day day, instant now) {
  auto const& schedule = version.schedule();
  auto const last = stop_index{run.segments()};
  return std::ranges::any_of(schedule.formation_of(run).classes, [&](class_seats const& of) {
    return fare_of(version.prices(), schedule,
                   {.run = run,
                    .day = day,
                    .from = {},
                    .to = last,
                    .place_class = of.place_class,
                    .sold_at = now,
                    .berth = std::nullopt})
        .has_value();
  });
}

// Departures follow from the timetable: none has to be made. What an operator wants to know of a
// new day is how many there are, and which of them nobody can buy.
std::string look_at_new_day(daily_work const& with) {
  constexpr auto kNamed = std::size_t{10};
  auto const version = with.catalog.current();
  auto const& schedule = version->schedule();
  auto const now = with.time.now();
  auto const day = schedule.today(now) + (version->limits.presale_days - 1);
  auto departures = std::size_t{0};
  auto unsaleable = std::vector<std::string>{};
  for (auto const& run : schedule.services) {
    if (run.calls.empty() || !schedule.runs({run.id, day})) {
      continue;
    }
    ++departures;
    if (!has_fare(*version, run, day, now)) {
      unsaleable.push_back(run.numbers.front());
    }
  }
  auto out = fmt::format("{}: {} departures", to_text(day), departures);
  if (!unsaleable.empty()) {
    auto const shown = std::min(unsaleable.size(), kNamed);
    out += fmt::format("; {} without a fare: {}", unsaleable.size(),
                       fmt::join(std::span{unsaleable}.first(shown), ", "));
    out += shown < unsaleable.size() ? " ..." : "";
  }
  return out;
}

// Whoever reads the log learns of a failure, not only who looks at the jobs.
std::function<std::string()> logged(char const* name, std::function<std::string()> work) {
  return [name, work = std::move(work)] {
    try {
      auto said = work();
      spdlog::info("job {}: {}", name, said);
      return said;
    } catch (std::exception const& e) {
      spdlog::error("job {} failed: {}", name, e.what());
      throw;
    }
  };
}

}  // namespace

std::vector<job> daily_jobs(daily_work with) {
  auto out = std::vector<job>{};
  out.push_back({.name = "new-day",
                 .text_zh = "检查新起售日期的班次",
                 .text_en = "Checks the departures of the day that goes on sale",
                 .at = std::chrono::minutes{5},
                 .work = logged("new-day", [with] { return look_at_new_day(with); })});
  out.push_back({.name = "checkpoint",
                 .text_zh = "生成操作日志的校验点",
                 .text_en = "Creates a checkpoint of the audit log",
                 .at = std::chrono::hours{1},
                 .work = logged("checkpoint", with.checkpoint)});
  out.push_back({.name = "retention",
                 .text_zh = "删除超过保存期限的记录",
                 .text_en = "Deletes records older than the retention period",
                 .at = std::chrono::minutes{90},
                 .work = logged("retention", with.delete_expired)});
  out.push_back({.name = "agencies",
                 .text_zh = "清理代理商的过期数据",
                 .text_en = "Deletes expired agency data",
                 .at = std::chrono::hours{2},
                 .work = logged("agencies", with.tidy_agencies)});
  if (with.rewrite_tables) {
    out.push_back({.name = "erasure",
                   .text_zh = "从数据库文件中清除已删除的个人数据",
                   .text_en = "Removes deleted personal data from the database's files",
                   .at = std::chrono::minutes{150},  // after the agencies' data is deleted
                   .work = logged("erasure", with.rewrite_tables)});
  }
  static constexpr auto kBillsAt = seconds{std::chrono::hours{14}};  // they are ready by noon
  out.push_back({.name = "payments",
                 .text_zh = "与支付机构对账",
                 .text_en = "Reconciles the ledger with the payment providers' bills",
                 .at = kBillsAt,
                 .work = logged("payments", with.check_bills),
                 .schedule = [with] {
                   return with.has_providers() ? std::optional{kBillsAt} : std::nullopt;
                 }});
  if (with.archive) {
    out.push_back({.name = "archive",
                   .text_zh = "归档销售与代理日志",
                   .text_en = "Moves old journal rows to the archive",
                   .at = std::chrono::minutes{165},  // so that the backup has few rows to copy
                   .work = logged("archive", with.archive)});
  }
  out.push_back({.name = "backup",
                 .text_zh = "备份数据",
                 .text_en = "Makes and verifies a backup",
                 .work = logged("backup", [with] { return make_backup(with); }),
                 .schedule = [with] { return with.backups.get().daily_at; },
                 // A new installation has nothing to back up yet.
                 .not_before =
                     [with] {
                       return with.backups.get().is_default
                                  ? with.installed_at + std::chrono::hours{1}
                                  : instant{};
                     }});
  out.push_back({.name = "forecasts",
                 .text_zh = "更新收益管理的需求预测",
                 .text_en = "Updates the demand forecasts for bid prices",
                 .at = std::chrono::hours{4},
                 .work = logged("forecasts", with.refresh_forecasts)});
  auto const review_delays = [with] {
    return fmt::format("{} departures had changed since the last review", with.review_delays());
  };
  out.push_back({.name = "compensation",
                 .text_zh = "通知并发放晚点补偿",
                 .text_en = "Announces and pays compensation for delays",
                 .at = std::chrono::hours{5},
                 .work = logged("compensation", review_delays)});
  out.push_back({.name = "reports",
                 .text_zh = "发送定时报表",
                 .text_en = "Mails the scheduled reports",
                 .at = std::chrono::hours{6},
                 .work = logged("reports", with.mail_reports)});
  out.push_back({.name = "invoices",
                 .text_zh = "为已退改的订单冲销收据",
                 .text_en = "Issues credit notes for refunds and changes",
                 .at = std::chrono::minutes{23 * 60 + 50},  // so that they have the refund's date
                 .work = logged("invoices", with.issue_credit_notes)});
  return out;
}

}  // namespace chepiao::app
