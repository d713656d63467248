#include "agency/service/notice_text.h"

#include <array>
#include <charconv>
#include <cstdint>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "agency/directory/amount.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/service/numbers.h"
#include "agency/tasks/alert_batch.h"
#include "agency/tasks/announcement_store.h"
#include "agency/tasks/disruption_store.h"
#include "agency/tasks/top_up_records.h"
#include "platform/text/amount_text.h"

namespace chepiao::agency {
namespace {

struct notice_template {
  std::string_view title_zh;
  std::string_view text_zh;
  std::string_view title_en;
  std::string_view text_en;
};

// In the order of notice_kind. {0} is what the notice is about, and {1} the currency.
constexpr auto kNoticeTemplates = std::to_array<notice_template>({
    {"任务 {0} 已完成", "定时任务已执行完毕，可以查看结果。", "Task {0} is done",
     "The scheduled task has finished, and its result is ready."},
    {"任务 {0} 失败", "任务执行失败或已超时，请打开任务查看原因。", "Task {0} failed",
     "The task failed or timed out. Open it to see why."},
    {"任务 {0} 结果待核实", "终端未回报结果，系统正在核实。请勿重复提交。",
     "Task {0} is being verified",
     "The terminal reported no result. Do not submit the task again."},
    {"余额不足", "可用余额仅剩 {0} {1}，请及时充值。", "Low balance",
     "Your available balance is {1} {0}. Top up to keep submitting tasks."},
    {"回调地址已停用", "{0} 持续无法接收回调。修复后请在回调中心重新启用。",
     "Callback address disabled",
     "{0} does not accept callbacks. Fix it, then enable it on the Callbacks page."},
    {"终端 {0} 已离线", "请检查该终端的电脑、网络和终端程序。", "Terminal {0} is offline",
     "Check its computer, its network and its program."},
    {"定时任务未能发布", "任务被拒绝（{0}），请检查定时任务的设置、权限和余额。",
     "A scheduled task was refused",
     "Refused ({0}). Check the schedule, your permissions and your balance."},
    {"任务 {0} 需要人工处理", "任务的结果或票款有待确认，需由管理员到订座系统核实后处理。",
     "Task {0} needs manual review",
     "Its outcome or its fare is unclear. An administrator must check the reservation system and "
     "settle it."},
    {"Office {0} 的授权即将到期", "授权将在三天内到期，如需继续使用，请联系管理员延期。",
     "Your access to office {0} ends soon",
     "It ends within three days. Ask your administrator to extend it."},
});
static_assert(kNoticeTemplates.size() == std::to_underlying(bureau::notice_kind::announcement));

// In the order of the alerts in notice_kind. {0} is the task, {1} the terminal and {2} the user.
constexpr auto kAlertTemplates = std::to_array<notice_template>({
    {"终端 {1} 已离线", "请检查该终端的电脑、网络和终端程序。", "Terminal {1} is offline",
     "Check its computer, its network and its program."},
    {"{2} 的任务 {0} 失败", "任务执行失败或已超时，请打开任务查看原因。", "Task {0} of {2} failed",
     "The task failed or timed out. Open it to see why."},
    {"{2} 的任务 {0} 结果待核实", "终端 {1} 未给出明确的结果，可能需要人工处理。",
     "Task {0} of {2} has an uncertain outcome",
     "Terminal {1} gave no clear result. The task may need manual review."},
    {"{2} 的任务 {0} 已完成", "由终端 {1} 执行，可以查看结果。", "Task {0} of {2} is done",
     "It ran on terminal {1}, and its result is ready."},
    {"{2} 的余额不足", "可用余额已低于余额提醒线，请联系该用户充值。", "{2} has a low balance",
     "The balance fell below its threshold. Ask the user to top up."},
    {"{2} 申请开通账号", "请在用户页面审核该申请。", "{2} applied for an account",
     "Approve or reject the application on the Users page."},
});
constexpr auto kFirstAlert = std::to_underlying(bureau::notice_kind::alert_terminal_offline);
static_assert(kFirstAlert + kAlertTemplates.size() ==
              std::to_underlying(bureau::notice_kind::disruption));

// "12.50", or "12.5025" if the fraction of a minor unit counts.
std::string balance_text(std::string_view fine_units_text, currency money) {
  auto units = std::int64_t{0};
  std::from_chars(fine_units_text.data(), fine_units_text.data() + fine_units_text.size(), units);
  auto const whole = bureau::minor_units_of(fine_units{units}, money);
  return whole ? amount_text(*whole, money) : offices::to_text(fine_units{units});
}

std::string terminal_label(api::agency_cloud& all, terminal_id id) {
  auto const records = all.back.now();
  auto const* const known = records->terminals->find_or_deleted(id);
  return known != nullptr
             ? fmt::format("{} / {}", known->details.terms.office.text(), known->details.pid)
             : api::cloud::text_of(id);
}

std::string topic_of(api::agency_cloud& all, bureau::notice const& what) {
  using enum bureau::notice_kind;
  switch (what.kind) {
    case low_balance:
      return balance_text(what.subject, ledger_currency(all));
    case terminal_offline:
      return terminal_label(all, what.terminal);
    case office_ending:
      return what.subject.substr(0, what.subject.find(' '));
    case endpoint_disabled:
    case schedule_refused:
      return what.subject;
    default:
      return api::cloud::text_of(what.task);
  }
}

notice_text describe_alert(api::agency_cloud& all, bureau::notice const& what) {
  auto const& words = kAlertTemplates.at(std::size_t{std::to_underlying(what.kind)} - kFirstAlert);
  auto const records = all.back.now();
  auto const* const member = records->members->find(bureau::alert_user(what));
  auto const filled = [&](std::string_view text, std::string const& deleted_user) {
    return fmt::format(fmt::runtime(text), api::cloud::text_of(what.task),
                       terminal_label(all, what.terminal),
                       member != nullptr ? member->username : deleted_user);
  };
  return {filled(words.title_zh, "（已删除的用户）"), filled(words.text_zh, {}),
          filled(words.title_en, "(deleted user)"), filled(words.text_en, {})};
}

notice_text describe_missed_schedule(std::string_view subject) {
  subject.remove_suffix(bureau::kScheduleMissed.size());
  return {
      "定时任务未执行",
      fmt::format("“{}”到点时服务器未在运行，任务没有发布。如仍需要，请手动提交。", subject),
      "A scheduled task was missed",
      fmt::format("The server was down when “{}” was due, so nothing was submitted. If you still "
                  "need the task, submit it yourself.",
                  subject)};
}

std::optional<notice_text> describe_disruption(api::agency_cloud& all, bureau::notice const& what) {
  auto const id = api::cloud::number_in(what.subject);
  auto const row = id ? all.tasks.disruptions().find(*id) : std::nullopt;
  if (!row) return std::nullopt;
  return notice_text{row->title_zh,  row->text_zh, row->title_en,     row->text_en,
                     row->reference, row->is_pnr,  row->is_superseded};
}

}  // namespace

std::optional<notice_text> describe_notice(api::agency_cloud& all, bureau::notice const& what) {
  if (bureau::is_alert(what.kind)) return describe_alert(all, what);
  if (what.kind == bureau::notice_kind::disruption) return describe_disruption(all, what);
  if (what.kind == bureau::notice_kind::schedule_refused &&
      what.subject.ends_with(bureau::kScheduleMissed)) {
    return describe_missed_schedule(what.subject);
  }
  if (what.kind == bureau::notice_kind::announcement) {
    auto const id = api::cloud::number_in(what.subject);
    auto const found = id ? all.tasks.announcements().find(*id) : std::nullopt;
    if (!found) {
      return std::nullopt;
    }
    return notice_text{found->title, found->text, found->title, found->text};
  }
  auto const& words = kNoticeTemplates.at(std::to_underlying(what.kind));
  auto const topic = topic_of(all, what);
  auto const code = std::string{ledger_currency(all).text()};
  auto const unit_zh = code == "CNY" ? "元" : code;
  auto const with_topic = [&](std::string_view text, std::string const& unit) {
    return fmt::format(fmt::runtime(text), topic, unit);
  };
  return notice_text{with_topic(words.title_zh, unit_zh), with_topic(words.text_zh, unit_zh),
                     with_topic(words.title_en, code), with_topic(words.text_en, code)};
}

}  // namespace chepiao::agency
