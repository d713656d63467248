#include "server/wiring/health_checks.h"

#include <algorithm>
#include <chrono>
#include <system_error>
#include <utility>

#include "back_office/order_index/order_list.h"
#include "catalog/timetable/last_timetable_day.h"
#include "identity/oidc/provider_errors.h"
#include "platform/db/mount.h"
#include "platform/text/byte_view.h"
#include "server/health/data_disk.h"
#include "server/health/findings.h"
#include "server/storage/restore_record.h"
#include "server/storage/same_disk.h"
#include "server/wiring/server.h"

namespace chepiao::app {
namespace {

using health::finding;
using maybe_finding = std::optional<finding>;

// For a state that can come and go by itself.
constexpr auto kLastsFor = std::chrono::minutes{5};
constexpr auto kStaysAwayFor = std::chrono::minutes{10};

health::check service_check(server& s,
                            std::string_view service,
                            health::bilingual label,
                            health::bilingual advice,
                            std::function<bool()> is_used,
                            health::failure_filter counts = nullptr) {
  return {.name = std::string{service},
          .label = std::move(label),
          .advice = std::move(advice),
          .page = "/payouts/provider-errors",
          .alert_after = kLastsFor,
          .resolve_after = kStaysAwayFor,
          .run = [&s, service, is_used = std::move(is_used), counts]() -> maybe_finding {
            if (!is_used() || s.config.is_rehearsal) return std::nullopt;
            return health::service_finding(s.failures, service, counts);
          }};
}

health::check provider_check(server& s, payment::brand brand, health::bilingual label) {
  return service_check(
      s, name_of(brand), std::move(label),
      {"请检查支付平台的状态、商户账户，以及上线准备中的密钥。",
       "Check the provider's status page, your merchant account, and the keys under Go live."},
      [&s, brand] { return s.payments.counter.find(brand) != nullptr; },
      [](service_failure const& failure) {
        using enum failure_reason;
        return failure.reason != invalid_notice && failure.reason != amount_too_small &&
               failure.reason != amount_too_large && failure.reason != refused;
      });
}

// Any visitor can come back from the provider with an error, or with a wrong code.
bool is_fault_of_sign_on(service_failure const& failure) {
  return failure.operation != "authorization" && failure.operation != "userinfo" &&
         failure.reason != failure_reason::refused;
}

maybe_finding check_stuck_payments(server& s) {
  if (s.config.is_rehearsal || std::ranges::none_of(kEnumValues<payment::brand>, [&](auto each) {
        return s.payments.counter.find(each) != nullptr;
      })) {
    return std::nullopt;
  }
  auto const all = s.payments.counter.worries();
  return health::stuck_payments_finding(all.size(), all.empty() ? "" : redacted(all.front().said));
}

// By the settings alone. A backup or a copy that fails has its own check.
maybe_finding check_second_copy(server& s) {
  if (postgres::find_mount(s.config.folder) || !s.has_revenue()) return std::nullopt;
  auto const copy = s.offsite_copy.status();
  return health::second_copy_finding(
      (copy.is_on && !copy.is_on_data_disk) ||
      !is_on_same_disk(s.connected.backups.get().folder, s.config.folder));
}

// For as long as buyers of lost sales are likely to turn up.
maybe_finding check_restore(server& s, health::check_time const& time) {
  auto const record = read_restore_record(s.config.folder);
  if (!record || time.now - record->restored_at > std::chrono::days{30}) return std::nullopt;
  return health::restore_finding(record->restored_to, time);
}

maybe_finding check_wrong_clock_sales(server& s, instant now) {
  return s.back_office.reporting.index.read([&](sql::connection& db) -> maybe_finding {
    using enum order_status;
    auto const corrected_at = last_correction_of_orders(db);
    auto const sold =
        order_list_query{.statuses = {paid, ticketed, changed}, .by_wrong_clock = true, .limit = 1};
    if (!corrected_at) return std::nullopt;
    return health::wrong_clock_sales_finding(!list_orders(db, sold).orders.empty(),
                                             now - *corrected_at);
  });
}

std::vector<health::named_certificate> certificates_in_use(server& s) {
  constexpr auto kBytesMax = std::uint64_t{1} << 20U;
  auto const& given = s.config.arguments;
  auto out = std::vector<health::named_certificate>{};
  for (auto const& [name, file] : {std::pair{"HTTPS", &given.tls_certificate},
                                   std::pair{"12306", &given.wire12306_certificate},
                                   std::pair{"gRPC", &given.grpc.certificate}}) {
    if (file->empty()) continue;
    auto& added = out.emplace_back(health::named_certificate{name, {}});
    try {
      if (auto const bytes = s.env.files.read(*file, kBytesMax)) added.pem = chars_of(*bytes);
    } catch (std::system_error const&) {  // NOLINT(bugprone-empty-catch): the finding says so
    }
  }
  auto const stored = s.connected.current().stored;
  if (auto const* const alipay = in_force(connections::section_id::alipay, stored, s.config)) {
    for (auto const& [field, name] :
         {std::pair{"app_certificate", "Alipay App"}, std::pair{"alipay_certificate", "Alipay"}}) {
      if (alipay->contains(field)) out.push_back({name, alipay->at(field)});
    }
  }
  return out;
}

std::function<maybe_finding()> timetable_check(server& s) {
  using cached_day = std::optional<std::pair<catalog_version, std::optional<service_day>>>;
  return [&s, cache = live_value<cached_day>{}]() -> maybe_finding {
    auto const catalog = s.catalog.current();
    auto known = cache.get();
    if (!known || known->first != catalog->version) {
      known = {catalog->version, last_timetable_day(catalog->schedule())};
      cache.set(known);
    }
    if (!known->second) return std::nullopt;
    return health::timetable_finding(*known->second, catalog->schedule().today(s.env.time.now()));
  };
}

}  // namespace

health::check_list health_checks(server& s) {
  auto const time = [&s, started_at = s.env.time.now()] {
    auto const now = s.env.time.now();
    return health::check_time{now, s.catalog.current()->schedule().operator_offset(now),
                              std::min(started_at, now)};
  };
  auto const& feeds = s.config.arguments.realtime;
  auto const free_space = health::bilingual{
      "请为数据目录所在的磁盘腾出空间或扩容。不要删除数据目录中的文件。",
      "Free or add space on the data folder's disk. Do not delete the server's own files."};
  auto const see_log = health::bilingual{"请在服务器日志中查找原因，并检查磁盘。",
                                         "Look for the cause in the log, and check the disk."};
  return {
      {.name = "journal",
       .label = {"事件日志", "Journal"},
       .advice = free_space,
       .resolve_after = kStaysAwayFor,
       .run =
           [&s] {
             auto const figures = s.sales.writer.figures();
             return health::journal_finding(figures.storage_full, figures.snapshots_failed);
           }},
      {.name = "disk",
       .label = {"磁盘", "Disk"},
       .advice = free_space,
       .resolve_after = kStaysAwayFor,
       .run = [&s] { return health::disk_finding(health::disk_space(s.config.folder)); }},
      {.name = "damage",
       .label = {"数据文件", "Data files"},
       .advice =
           {"请检查磁盘，并在停止服务器之前阅读手册中的“备份与恢复”。",
            "Check the disk. Read Backup and recovery in the manual before you stop the server."},
       .run =
           [&s, time] {
             if (auto const lost = s.files.lost_files(); !lost.empty()) {
               return health::lost_files_finding(lost);
             }
             return health::damage_finding(health::damaged_stores(s.config.folder),
                                           s.jobs.board().list(), time());
           }},
      {.name = "clock",
       .label = {"系统时间", "System clock"},
       .advice = {"请核对服务器的时间，并按仪表盘上的提示处理。",
                  "Check the server's time, and follow the notice on the dashboard."},
       .run = [&s] { return health::clock_finding(status_of(s.env.time)); }},
      {.name = "order_store",
       .label = {"订单数据库", "Order database"},
       .advice = see_log,
       .alert_after = kLastsFor,
       .resolve_after = kStaysAwayFor,
       .run =
           [&s, &model = s.read_model.projection] {
             auto const end = s.sales.writer.figures().durable_seq;
             return health::read_model_finding(end - std::min(model.applied_seq(), end),
                                               model.failures(), model.has_given_up());
           }},
      {.name = "reporting_store",
       .label = {"报表数据库", "Reporting database"},
       .advice = see_log,
       .alert_after = std::chrono::hours{1},  // an upgrade may rebuild it
       .resolve_after = kStaysAwayFor,
       .run =
           [&both = s.back_office.reporting] {
             return health::read_model_finding(
                 std::max(both.sums.lag_rows(), both.index.lag_rows()),
                 both.sums.failures() + both.index.failures(), false);
           }},
      {.name = "jobs",
       .label = {"每日任务", "Daily jobs"},
       .advice = {"请排除原因，然后在“每日任务”页面重新运行。",
                  "Remove the cause, then run the job again under Daily jobs."},
       .page = "/jobs",
       .run = [&s] { return health::jobs_finding(s.jobs.board().list()); }},
      {.name = "backup",
       .label = {"备份", "Backup"},
       .advice = {"请检查备份文件夹及其磁盘，然后在“每日任务”页面运行备份。",
                  "Check the backup folder and its disk, then run the backup under Daily jobs."},
       .page = "/jobs",
       .run = [&s, time] { return health::backup_finding(s.jobs.board().list(), time()); }},
      {.name = "second_copy",
       .label = {"异盘备份", "Backup on another disk"},
       .advice = {"这块磁盘一旦损坏，所有订单都会丢失。请在上线准备中开启异地副本，或把备份文件夹改"
                  "到另一块磁盘。",
                  "If this disk fails, all orders are lost. Under Go live, turn on the off-site "
                  "copy, or choose a backup folder on another disk."},
       .page = "/go-live",
       .alert_after = std::chrono::minutes{30},  // the owner may be working through Go live
       .run = [&s] { return check_second_copy(s); }},
      {.name = "restore",
       .label = {"数据已恢复", "Restored data"},
       .advice = {"请告知售票员和司机：乘客可能持有查不到的车票，其座位也可能已再次售出。",
                  "Tell clerks and drivers that a passenger may show a ticket which is not found, "
                  "and whose seat may have been sold again."},
       .run = [&s, time] { return check_restore(s, time()); }},
      {.name = "wrong_clock_sales",
       .label = {"时钟错误期间的销售", "Sales under a wrong clock"},
       .advice =
           {"这些车票的乘车日期或时间可能不是旅客想要的。请逐一联系购票人，必要时免手续费退票。",
            "These tickets may be for another day or time than their buyers meant. Ask each "
            "buyer, and refund a wrong ticket without a fee."},
       .page = "/orders?made=wrong_clock",
       .run = [&s, time] { return check_wrong_clock_sales(s, time().now); }},
      {.name = "offsite",
       .label = {"异地副本", "Off-site copy"},
       .advice = {"请在上线准备的“异地副本”中查看原因和处理办法。",
                  "See the cause, and what to do, under Go live, Off-site copy."},
       .page = "/go-live",
       .alert_after = seconds{10},  // the copy looks late just after the clock was confirmed
       .resolve_after = std::chrono::minutes{1},
       .run = [&s, time]() -> maybe_finding {
         auto const copy = s.offsite_copy.status();
         auto const problems = s.connected.current().problems;
         if (auto const why = problems.find(connections::section_id::offsite);
             why != problems.end()) {
           return finding{health::level::critical,
                          {"设置未生效", "Its settings are not in force"},
                          why->second};
         }
         if (!copy.is_on && !copy.standby) return std::nullopt;
         return health::offsite_finding({copy.on_since, copy.copied_until, copy.error, copy.damage,
                                         copy.standby.has_value(), copy.missing.size()},
                                        time());
       }},
      {.name = "timetable",
       .label = {"时刻表", "Timetable"},
       .advice = {"请导入新的时刻表，或延长班次的开行日期。",
                  "Import the next timetable, or extend the services' running days."},
       .page = "/catalog",
       .run = timetable_check(s)},
      {.name = "certificates",
       .label = {"证书", "Certificates"},
       .advice = {"请续期并替换证书，无需重启。",
                  "Renew the certificate and replace it. No restart is needed."},
       .alert_after = std::chrono::minutes{1},  // a file may be read while it is replaced
       .run = [&s, time] { return health::certificates_finding(certificates_in_use(s), time()); }},
      service_check(s, "mail", {"邮件服务器", "Mail server"},
                    {"请检查邮件服务器及上线准备中的账号。未发出的邮件最多保留 30 天。",
                     "Check the mail server, and its account under Go live. Emails wait for up "
                     "to 30 days."},
                    [&s] { return s.notify.post.has_mail(); }),
      service_check(s, "sms", {"短信服务", "SMS provider"},
                    {"请检查短信账户的余额，以及上线准备中的密钥和模板。",
                     "Check the balance of the SMS account, and its keys and templates under Go "
                     "live."},
                    [&s] { return s.notify.post.box().sms_provider() != nullptr; }),
      {.name = "passenger_calls",
       .label = {"待电话通知", "Passengers to call"},
       .advice = {"他们的班次有变动，但没有收到邮件或短信。请在“待电话通知”页面逐一联系。",
                  "Their departure has changed, and no email or text has reached them. They "
                  "are listed under Passengers to call."},
       .page = "/passenger-calls",
       .alert_after = kLastsFor,
       .resolve_after = kStaysAwayFor,
       .run =
           [&s] {
             return health::passenger_calls_finding(
                 s.notify.post.box().calls(health::kCallsCountedMax + 1).size(),
                 s.catalog.current()->schedule().today(s.env.time.now()));
           }},
      provider_check(s, payment::brand::stripe, {"Stripe", "Stripe"}),
      provider_check(s, payment::brand::alipay, {"支付宝", "Alipay"}),
      provider_check(s, payment::brand::wechat_pay, {"微信支付", "WeChat Pay"}),
      {.name = "payments",
       .label = {"支付与退款", "Payments and refunds"},
       .advice = {"请在控制台查看失败的支付和待退款项。服务器会继续重试。",
                  "See the failed payments and the refunds in the console. They are retried."},
       .page = "/payouts",
       .alert_after = std::chrono::hours{1},
       .resolve_after = kStaysAwayFor,
       .run = [&s] { return check_stuck_payments(s); }},
      service_check(
          s, oidc::kServiceName, {"单点登录", "Single sign-on"},
          {"请检查服务商的状态，以及客户端密钥是否过期。",
           "Check the provider's status, and whether the client secret has expired."},
          [&s] { return s.sign_in.provider.get() != nullptr; }, is_fault_of_sign_on),
      service_check(s, timetable_fetcher::kServiceName, {"时刻表数据源", "Timetable feed"},
                    {"现行时刻表未改变。请审核等待中的草稿；如果没有草稿，请检查数据源。",
                     "The timetable in force has not changed. Review the waiting draft, or check "
                     "the feed if there is none."},
                    [&feeds] { return !feeds.timetable_url.empty(); }),
      service_check(s, gtfs_rt::feed_poller::kServiceName, {"实时数据", "Realtime feed"},
                    {"请检查数据源的地址和密钥，并确认它与现行时刻表配套。",
                     "Check the feed's address and key, and that it belongs to the timetable."},
                    [&feeds] { return !feeds.urls.empty(); }),
      {.name = "heartbeat",
       .label = {"心跳监控", "Heartbeat"},
       .advice = {"请在上线准备中测试心跳地址。", "Test the heartbeat URL under Go live."},
       .page = "/go-live",
       .alert_after = std::chrono::minutes{30},  // the monitor reports it first
       .resolve_after = kStaysAwayFor,
       .run =
           [&s] {
             return s.alerts.sends_heartbeat() ? s.alerts.heartbeat.status() : std::nullopt;
           }},
      {.name = "alerts",
       .label = {"告警通知", "Alerts"},
       .advice = {},
       .run = [&s] { return s.alerts.reach(); }},
  };
}

}  // namespace chepiao::app
