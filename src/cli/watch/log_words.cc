#include "cli/watch/log_words.h"

#include <array>
#include <utility>

#include <fmt/format.h>

#include "cli/watch/trouble.h"
#include "platform/base/enum_table.h"

namespace chepiao::upstream {
namespace {

struct both {
  std::string_view zh;
  std::string_view en;
};

// In the order of log_line::step. Scripts match the English of `watch log` and `watch list`, so
// the words that test/compat records must not change.
constexpr auto kSteps = std::to_array<both>({
    {"开始监控", "looks for seats"},
    {"有票", "seats available"},
    {"下单被拒", "refused"},
    {"已下单，请尽快支付", "ordered, pay soon"},
    {"试运行完成，未下单", "dry run complete, nothing ordered"},
    {"已提交候补", "on the waitlist"},
    {"出错，将重试", "failed, retrying"},
    {"已登录", "signed in"},
    {"需要登录", "sign-in needed"},
    {"已停止", "stopped"},
    {"已结束", "ended"},
    {"需要验证码", "captcha needed"},
    {"已有车票，不再下单", "already has a ticket"},
    {"等待处理未支付订单", "waiting for an unpaid order"},
    {"查询已恢复正常", "searches work again"},
    {"未支付订单已处理，继续抢票", "the unpaid order is out of the way"},
    {"继续寻找更好的车票", "looks for a better ticket"},
    {"有更好的车票", "better ticket available"},
    {"改签待补差价", "pay to complete the change"},
    {"已改签", "ticket changed"},
    {"不再寻找更好的车票", "no longer looks for a better ticket"},
    {"开始运行任务", "now runs the jobs"},
    {"修改冲突", "edit conflict"},
});

// In the order of job_state.
constexpr auto kStates = std::to_array<both>({
    {"监控中", "looking"},
    {"已下单", "ordered"},
    {"已提醒", "notified"},
    {"已停止", "stopped"},
    {"已结束", "ended"},
});

std::string_view in(both const& words, outbound::language speaks) {
  return speaks == outbound::language::zh ? words.zh : words.en;
}

}  // namespace

std::string_view words_of(log_line::step what, outbound::language speaks) {
  return in(enum_entry(kSteps, what), speaks);
}

std::string_view words_of(job_state state, outbound::language speaks) {
  return in(enum_entry(kStates, state), speaks);
}

std::string sentence_of(log_line const& line, outbound::language speaks) {
  auto const message = readable(line.text);
  return fmt::format("{}{}{}", words_of(line.what, speaks), line.text.empty() ? "" : ": ",
                     in({message.zh, message.en}, speaks));
}

channels::notice with_readable_reason(channels::notice notice) {
  if (auto const why = notice.facts.find("why"); why != notice.facts.end()) {
    auto message = readable(why->second);
    notice.facts["why_zh"] = std::move(message.zh);
    notice.facts["why_en"] = std::move(message.en);
  }
  return notice;
}

}  // namespace chepiao::upstream
