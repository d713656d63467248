#include "cli/watch/log_words.h"

#include <array>
#include <cstddef>
#include <utility>

namespace chepiao::upstream {
namespace {

struct both {
  std::string_view zh;
  std::string_view en;
};

// In the order of log_line::step.
constexpr auto kSteps = std::to_array<both>({
    {"开始监控", "looks for seats"},
    {"有票", "there are seats"},
    {"下单被拒", "refused"},
    {"已下单，请尽快支付", "ordered, pay soon"},
    {"试运行完成，未下单", "tried, nothing was ordered"},
    {"已提交候补", "on the waitlist"},
    {"遇到问题，会重试", "does not get on, tries again"},
    {"已登录", "signed in"},
    {"需要登录", "sign in, please"},
    {"已停止", "stopped"},
    {"已结束", "over"},
    {"需要你回答", "asks you"},
    {"已有车票，不再下单", "has a ticket already"},
});

// In the order of job_state.
constexpr auto kStates = std::to_array<both>({
    {"监控中", "looking"},
    {"已下单", "ordered"},
    {"已提醒", "told"},
    {"已停止", "stopped"},
    {"已结束", "over"},
});

std::string_view in(both const& words, outbound::language speaks) {
  return speaks == outbound::language::zh ? words.zh : words.en;
}

}  // namespace

std::string_view words_of(log_line::step what, outbound::language speaks) {
  return in(kSteps.at(std::size_t{std::to_underlying(what)}), speaks);
}

std::string_view words_of(job_state state, outbound::language speaks) {
  return in(kStates.at(std::size_t{std::to_underlying(state)}), speaks);
}

}  // namespace chepiao::upstream
