#include "notify/push/words.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "platform/text/utf8.h"

namespace chepiao::channels {
namespace {

constexpr auto kFactShownMax = std::size_t{400};
constexpr auto kPicture = "picture";

// A line may have several wordings, with | between them: the first one counts whose facts are all
// there. Without such a wording the line is left out.
struct phrases {
  std::string_view title;
  std::string_view lines;
};

struct wording {
  phrases zh;
  phrases en;
};

// In the order of `event`.
constexpr auto kWordings = std::array<wording, 8>{{
    {.zh = {"抢到票了，请尽快支付",
            "{journey}\n"
            "乘车人：{people}\n"
            "预订号：{reference}|订单号：{order}\n"
            "请在 {until} 前到 {host} 支付，逾期席位将自动释放。|"
            "请在 {until} 前支付，逾期席位将自动释放。|"
            "请尽快支付，逾期席位将自动释放。"},
     .en = {"Seats reserved: pay now",
            "{journey}\n"
            "Passengers: {people}\n"
            "Booking reference: {reference}|Order: {order}\n"
            "Pay at {host} by {until}, or the seats will be released.|"
            "Pay by {until}, or the seats will be released.|"
            "Pay soon, or the seats will be released."}},
    {.zh = {"候补已提交",
            "{journey}\n"
            "乘车人：{people}\n"
            "预订号：{reference}|订单号：{order}\n"
            "请在 {until} 前到 {host} 支付预付款，候补才会生效。|"
            "请在 {until} 前支付预付款，候补才会生效。|"
            "请尽快支付预付款，候补才会生效。"},
     .en = {"Pay your waitlist deposit",
            "{journey}\n"
            "Passengers: {people}\n"
            "Booking reference: {reference}|Order: {order}\n"
            "Pay the deposit at {host} by {until} to secure your place.|"
            "Pay the deposit by {until} to secure your place.|"
            "Pay the deposit soon to secure your place."}},
    {.zh = {"有余票了",
            "{journey}\n"
            "余票：{number}\n"
            "该任务仅提醒、不下单，如需购票请尽快到 {host} 下单。|"
            "该任务仅提醒、不下单，如需购票请尽快下单。"},
     .en = {"Seats available",
            "{journey}\n"
            "Seats: {number}\n"
            "This job only sends alerts. To get these seats, book now at {host}.|"
            "This job only sends alerts. To get these seats, book now."}},
    {.zh = {"需要重新登录",
            "{host} 账号 {account} 的登录已失效，抢票已暂停。|"
            "账号 {account} 的登录已失效，抢票已暂停。|"
            "登录已失效，抢票已暂停。\n"
            "请用手机客户端扫描{picture}登录，二维码几分钟后失效。|"
            "{why}|"
            "请在运行抢票程序的电脑上重新登录。\n"
            "确认登录时请核对数字：{number}"},
     .en = {"Please sign in again",
            "{account} was signed out of {host}, so its jobs are paused.|"
            "{account} was signed out, so its jobs are paused.|"
            "The account was signed out, so its jobs are paused.\n"
            "Scan {picture} with the mobile app. It expires in a few minutes.|"
            "{why}|"
            "Sign in again on the computer that runs chepiao.\n"
            "Check that the app shows the number {number}."}},
    {.zh = {"抢票任务遇到问题",
            "任务：{job}\n"
            "{journey}\n"
            "原因：{why}\n"
            "任务会继续重试；如果反复出现，请检查任务设置。"},
     .en = {"A watch job has a problem",
            "Job: {job}\n"
            "{journey}\n"
            "Reason: {why}\n"
            "It will keep trying. If this keeps happening, check the job's settings."}},
    {.zh = {"抢票任务已结束",
            "任务：{job}\n"
            "{journey}\n"
            "原因：{why}\n"
            "如仍需购票，请新建任务。"},
     .en = {"A watch job has ended",
            "Job: {job}\n"
            "{journey}\n"
            "Reason: {why}\n"
            "If you still want tickets, create a new job."}},
    {.zh = {"测试消息", "通知渠道设置成功。"},
     .en = {"Test message", "This channel works. You will get your notifications here."}},
    {.zh = {"行程有变动",
            "车次信息有调整：{retimed}|正晚点更新：{late}|站台变更：{new_platform}|"
            "车次停运或不停靠：{not_running}|车次恢复运行：{running_again}|"
            "您将赶不上换乘：{missed}|原车次停运，已改签到：{moved}|车次停运，票款全额退回：{"
            "cancelled}\n"
            "购票时为：{was}\n"
            "{late_train} 晚点约 {delay} 分钟|晚点约 {delay} 分钟\n"
            "预计 {departs} 发车，{arrives} 到达\n"
            "座位：{seats}\n"
            "站台：{platform}\n"
            "到达站台：{arrival_platform}\n"
            "无法衔接的后续车次：{unreachable}\n"
            "建议改乘：{offer}\n"
            "预订号：{reference}|订单号：{order}\n"
            "订单 {free_order} 中受影响的车票可免费退票或改签。\n"
            "详情：{host}"},
     .en = {"Your trip has changed",
            "Schedule change: {retimed}|Delay update: {late}|Platform change: {new_platform}|"
            "Cancelled or not stopping: {not_running}|Running again: {running_again}|"
            "You are likely to miss: {missed}|"
            "Your train was cancelled. We have rebooked you on: {moved}|"
            "Cancelled and refunded in full: {cancelled}\n"
            "You booked: {was}\n"
            "{late_train} is about {delay} minutes late|About {delay} minutes late\n"
            "Expected departure {departs}, arrival {arrives}\n"
            "Seats: {seats}\n"
            "Platform: {platform}\n"
            "Arrival platform: {arrival_platform}\n"
            "You can no longer reach: {unreachable}\n"
            "You could take: {offer}\n"
            "Booking reference: {reference}|Order: {order}\n"
            "You can change or refund the affected tickets of order {free_order} without a fee.\n"
            "Details: {host}"}},
}};
static_assert(kWordings.size() == std::to_underlying(kLastEvent) + std::size_t{1});

using fact_list = std::map<std::string, std::string>;

std::string_view next_part(std::string_view& text, char separator) {
  auto const end = std::min(text.find(separator), text.size());
  auto const part = text.substr(0, end);
  text.remove_prefix(std::min(end + 1, text.size()));
  return part;
}

// Nothing when a fact is missing.
std::optional<std::string> filled(std::string_view wanted, fact_list const& facts) {
  auto out = std::string{};
  while (!wanted.empty()) {
    out += next_part(wanted, '{');
    if (wanted.empty()) {
      break;
    }
    auto const at = facts.find(std::string{next_part(wanted, '}')});
    if (at == facts.end() || at->second.empty()) {
      return std::nullopt;
    }
    out += at->second;
  }
  return out;
}

std::string lines_of(std::string_view lines, fact_list const& facts) {
  auto out = std::string{};
  while (!lines.empty()) {
    auto wordings = next_part(lines, '\n');
    auto line = std::optional<std::string>{};
    while (!line && !wordings.empty()) {
      line = filled(next_part(wordings, '|'), facts);
    }
    if (line) {
      out += (out.empty() ? "" : "\n") + *line;
    }
  }
  return out;
}

// One line each, and not too long: they may come from far away.
fact_list tidied(fact_list facts) {
  for (auto& [name, fact] : facts) {
    std::ranges::replace_if(
        fact, [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\x7f'; }, ' ');
    fact = shortened(fact, kFactShownMax);
  }
  return facts;
}

}  // namespace

words words_of(notice const& about, outbound::language in, bool with_picture) {
  auto const is_chinese = in == outbound::language::zh;
  auto const& both = kWordings.at(std::to_underlying(about.what));
  auto const& said = is_chinese ? both.zh : both.en;
  auto facts = tidied(about.facts);
  facts.erase(kPicture);
  if (with_picture) {
    facts[kPicture] = is_chinese ? "图中的二维码" : "the QR code in the picture";
  }
  return {.title = std::string{said.title}, .text = lines_of(said.lines, facts)};
}

}  // namespace chepiao::channels
