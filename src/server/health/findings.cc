#include "server/health/findings.h"

#include <algorithm>
#include <chrono>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "platform/crypto/certificates.h"
#include "platform/i18n/local_format.h"

namespace chepiao::health {
namespace {

using std::chrono::days;
using std::chrono::hours;

constexpr auto kBackupJob = std::string_view{"backup"};

bilingual ok_text() {
  return {"正常", "OK"};
}

// Each wording gets the value in its own language.
bilingual worded(fmt::format_string<std::string const&> zh,
                 fmt::format_string<std::string const&> en,
                 bilingual const& value) {
  return {fmt::format(zh, value.zh), fmt::format(en, value.en)};
}

bilingual time_text(instant at, check_time const& time) {
  return {numeric_time(at, time.utc_offset, language::zh),
          numeric_time(at, time.utc_offset, language::en)};
}

bilingual list_text(std::vector<std::string> const& names) {
  return {local_list(names, language::zh), local_list(names, language::en)};
}

bilingual number_text(std::uint64_t number) {
  return {std::to_string(number), std::to_string(number)};
}

job_history const* backup_history(std::span<job_view const> jobs) {
  auto const found = std::ranges::find(jobs, kBackupJob, &job_view::name);
  return found == jobs.end() ? nullptr : &found->history;
}

finding certificate_finding(named_certificate const& file, check_time const& time) {
  auto leaf = certificate_identity{};
  try {
    leaf = read_certificates(file.pem).front();
  } catch (std::runtime_error const&) {
    return {level::warning, {"无法读取", "Cannot be read"}};
  }
  auto const left = leaf.valid_until - time.now;
  auto const end = time_text(leaf.valid_until, time);
  if (left <= seconds{0}) return {level::critical, worded("已于 {} 过期", "Expired on {}", end)};
  // A short-lived certificate is renewed later than two weeks before its end.
  auto const margin = std::min<milliseconds>(days{14}, (leaf.valid_until - leaf.valid_from) / 5);
  if (left >= margin) return {level::ok, worded("有效期至 {}", "Valid until {}", end)};
  return {left < margin / 4 ? level::critical : level::warning,
          worded("将于 {} 过期", "Expires on {}", end)};
}

}  // namespace

finding journal_finding(bool is_full, std::uint64_t failed_snapshots) {
  if (is_full) return {level::critical, {"存储已满，售票已停止", "Storage full, sales stopped"}};
  if (failed_snapshots == 0) return {level::ok, ok_text()};
  return {level::notice,
          worded("{} 次快照失败", "Failed snapshots: {}", number_text(failed_snapshots))};
}

finding disk_finding(std::optional<std::filesystem::space_info> const& space) {
  if (!space || space->capacity == 0) {
    return {.is = level::notice, .summary = {"未知", "Unknown"}, .is_conclusive = false};
  }
  if (space->available < (1U << 20U)) {
    return {.is = level::critical, .summary = {"已满", "Full"}, .subjects = {"full"}};
  }
  auto const gibibytes = static_cast<double>(space->available) / (1U << 30U);
  auto const percent = space->available * 100 / space->capacity;
  return {.is = gibibytes < 1 ? level::critical : (percent < 10 ? level::warning : level::ok),
          .summary = {fmt::format("剩余 {:.1f} GiB（{}%）", gibibytes, percent),
                      fmt::format("{:.1f} GiB free ({}%)", gibibytes, percent)},
          .is_conclusive = gibibytes >= 1.2 && percent >= 12};
}

finding damage_finding(std::vector<std::string> const& files,
                       std::span<job_view const> jobs,
                       check_time const& time) {
  if (!files.empty()) {
    return {.is = level::critical,
            .summary = worded("{} 已损坏", "Damaged: {}", list_text(files)),
            .subjects = files};
  }
  // A restart forgets damage until it is met again. A backup reads every page.
  auto const* const backup = backup_history(jobs);
  auto const has_read_all = backup != nullptr && backup->outcome == job_outcome::done &&
                            backup->started_at >= time.started_at;
  return {.is = level::ok,
          .summary = {"未发现损坏", "No damage found"},
          .is_conclusive = has_read_all || time.now - time.started_at >= hours{25}};
}

finding lost_files_finding(std::vector<std::string> const& files) {
  return {.is = level::critical,
          .summary = worded("售票已停止：{} 已丢失", "Sales stopped, because these are gone: {}",
                            list_text(files)),
          .subjects = {"lost"}};
}

finding second_copy_finding(bool has_one) {
  if (has_one) return {level::ok, ok_text()};
  return {level::warning, {"所有订单只存于一块磁盘", "All orders are on one disk"}};
}

finding restore_finding(instant restored_to, check_time const& time) {
  return {level::notice,
          worded("原服务器在 {} 之后如有销售，不在数据中",
                 "Any sales of the old server after {} are missing", time_text(restored_to, time))};
}

finding read_model_finding(std::uint64_t lag_rows, std::uint64_t failures, bool is_stopped) {
  constexpr auto kUsualLagRowsMax = 1000U;
  if (is_stopped) return {level::critical, {"已停止更新，请重启", "Stopped, restart the server"}};
  auto out =
      finding{lag_rows > kUsualLagRowsMax ? level::warning : level::ok,
              lag_rows == 0 ? bilingual{"已是最新", "Up to date"}
                            : worded("落后 {} 行", "Rows behind: {}", number_text(lag_rows))};
  if (failures > 0) {
    out.is = lag_rows > 0 ? level::critical : level::notice;
    out.summary.zh += fmt::format(" · {} 次更新失败", failures);
    out.summary.en += fmt::format(" · Failed updates: {}", failures);
  }
  return out;
}

finding backup_finding(std::span<job_view const> jobs, check_time const& time) {
  auto const* const last = backup_history(jobs);
  if (last == nullptr) return {level::notice, {"未设置每日备份", "No daily backup set"}};
  auto const ended = time_text(last->ended_at, time);
  if (last->outcome == job_outcome::failed) {
    return {level::critical, worded("{} 失败", "Failed on {}", ended), last->said};
  }
  auto const has_run = last->outcome == job_outcome::done;
  if (has_run && time.now - last->ended_at < hours{36}) {
    return {level::ok, worded("{} 完成", "Completed on {}", ended)};
  }
  // A server that was off, or has just got its schedule, is about to make the backup.
  auto const is_expected =
      !last->is_paused && (time.now - std::max(time.started_at, last->started_at) < hours{6} ||
                           (!has_run && last->started_at == instant{}));
  auto out = finding{.is = is_expected ? level::notice : level::warning,
                     .summary = has_run ? worded("已逾期，上次为 {}", "Overdue, last on {}", ended)
                                        : bilingual{"尚未运行", "Not run yet"},
                     .is_conclusive = false};
  if (last->is_paused) out.summary = worded("{}（已暂停）", "{} (paused)", out.summary);
  return out;
}

finding offsite_finding(offsite_facts const& copy, check_time const& time) {
  if (copy.is_on_standby) {
    return {
        .is = level::critical,
        .summary =
            {"售票已停止：本机的数据是复制来的或已过时，可能有另一台服务器在售票",
             "Sales stopped: this data is copied or outdated, and another server may be selling"},
        .cause = copy.error,
        .subjects = {"replaced"}};
  }
  auto const lag = time.now - copy.copied_until.value_or(copy.on_since);
  auto const is_first_copy = !copy.copied_until && copy.error.empty();
  if (lag > (is_first_copy ? hours{1} : std::chrono::minutes{1})) {
    return {copy.error.empty() ? level::warning : level::critical,
            worded("自 {} 起未能更新", "Not up to date since {}", time_text(time.now - lag, time)),
            copy.error};
  }
  if (copy.abandoned_sales > 0) {
    return {.is = level::warning,
            .summary = worded("旧服务器的 {} 笔销售或退款不在本机",
                              "Sales and refunds of the old server that are missing here: {}",
                              number_text(copy.abandoned_sales)),
            .subjects = {"abandoned"}};
  }
  if (!copy.damage.empty()) {
    return {
        level::warning, {"发现损坏，已重新复制", "Damage found, and copied again"}, copy.damage};
  }
  if (copy.copied_until && copy.error.empty()) return {level::ok, {"已是最新", "Up to date"}};
  return {.is = level::notice,
          .summary = is_first_copy ? bilingual{"正在复制全部数据", "Copying all data"}
                                   : bilingual{"正在重试", "Retrying"},
          .is_conclusive = false};
}

std::optional<finding> wrong_clock_sales_finding(bool has_tickets, milliseconds since_correction) {
  if (since_correction > std::chrono::days{kClockGapDays}) return std::nullopt;
  if (!has_tickets) return finding{level::ok, {"没有需要核对的车票", "No tickets to check"}};
  return finding{since_correction < std::chrono::days{1} ? level::warning : level::notice,
                 {"请核对这些订单的乘车日期", "Check the travel dates of these orders"}};
}

finding clock_finding(clock_status status) {
  switch (status) {
    case clock_status::ok:
      return {level::ok, {"正常", "OK"}};
    case clock_status::unconfirmed:
      return {level::critical, {"待确认，售票已停止", "Unconfirmed, sales stopped"}};
    case clock_status::behind:
      return {level::warning, {"早于最近的销售记录", "Behind the latest sales"}};
    case clock_status::changed:
      return {level::warning, {"运行期间被修改", "Changed while the server ran"}};
    case clock_status::doubtful:
      return {level::warning,
              {"距上次运行超过一周，请确认", "Over a week after the last run; please confirm it"}};
  }
  std::unreachable();
}

finding jobs_finding(std::span<job_view const> jobs) {
  auto out = finding{level::ok, ok_text()};
  for (auto const& each : jobs) {
    if (each.name == kBackupJob || each.history.outcome != job_outcome::failed) continue;
    out.subjects.push_back(each.name);
    out.cause +=
        fmt::format("{}{}: {}", out.cause.empty() ? "" : "; ", each.name, each.history.said);
  }
  if (!out.subjects.empty()) {
    out.is = level::critical;
    out.summary = worded("失败：{}", "Failed: {}", list_text(out.subjects));
  }
  return out;
}

finding service_finding(service_failures const& failures,
                        std::string_view service,
                        failure_filter counts) {
  constexpr auto kUnansweredCalls = 3U;
  auto unanswered = std::uint64_t{0};
  auto is_conclusive = failures.has_succeeded(service);
  for (auto const& each : failures.entries()) {
    auto const& last = each.latest;
    if (last.service != service || each.since_success == 0 ||
        (counts != nullptr && !counts(last))) {
      continue;
    }
    is_conclusive = false;
    if (last.reason != failure_reason::unavailable) {
      return {level::critical, {"请求或数据被拒绝", "Refused"}, last.message};
    }
    unanswered += each.since_success;
    if (unanswered >= kUnansweredCalls) {
      return {level::critical, {"不可用", "Unavailable"}, last.message};
    }
  }
  return {
      .is = unanswered > 0 ? level::notice : level::ok,
      .summary = unanswered > 0 ? bilingual{"最近一次调用失败", "The last call failed"} : ok_text(),
      .is_conclusive = is_conclusive};
}

finding stuck_payments_finding(std::size_t count, std::string cause) {
  if (count == 0) return {level::ok, ok_text()};
  return {level::warning, worded("{} 笔失败，正在重试", "Failed, retrying: {}", number_text(count)),
          std::move(cause)};
}

finding passenger_calls_finding(std::size_t count, service_day today) {
  if (count == 0) return {level::ok, {"没有", "None"}};
  auto const text =
      count > kCallsCountedMax ? fmt::format("{}+", kCallsCountedMax) : std::to_string(count);
  // The day is the subject, so that there is one alert on each day that has calls.
  return {.is = level::warning,
          .summary = {fmt::format("{} 个订单未收到通知", text),
                      fmt::format("Bookings not told: {}", text)},
          .subjects = {to_text(today)}};
}

std::optional<finding> certificates_finding(std::span<named_certificate const> files,
                                            check_time const& time) {
  auto worst = std::optional<finding>{};
  auto affected = std::vector<std::string>{};
  for (auto const& each : files) {
    auto found = certificate_finding(each, time);
    if (found.is_alert()) affected.push_back(each.name);
    if (found.is_alert() || files.size() > 1) {
      found.summary = {each.name + "：" + found.summary.zh, each.name + ": " + found.summary.en};
    }
    if (worst && worst->is_alert() && found.is_alert()) {
      found = {std::max(worst->is, found.is),
               {worst->summary.zh + "；" + found.summary.zh,
                worst->summary.en + "; " + found.summary.en}};
    }
    if (!worst || found.is_alert()) worst = std::move(found);
  }
  if (worst) worst->subjects = std::move(affected);
  return worst;
}

finding timetable_finding(service_day last_day, service_day today) {
  auto const left = last_day - today;
  auto const date =
      bilingual{numeric_date(last_day, language::zh), numeric_date(last_day, language::en)};
  if (left >= 14) {
    // A feed that is extended week by week may come back to the limit every time.
    return {.is = level::ok,
            .summary = left > 366 ? ok_text() : worded("运行至 {}", "Runs until {}", date),
            .is_conclusive = left >= 21};
  }
  return {left < 3 ? level::critical : level::warning,
          worded("{} 之后没有班次", "No departures after {}", date)};
}

}  // namespace chepiao::health
