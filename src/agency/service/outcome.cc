#include "agency/service/outcome.h"

#include <algorithm>
#include <array>

#include <boost/json.hpp>

#include "platform/text/utf8.h"

namespace chepiao::api::cloud {
namespace {

constexpr auto kFailed = 50001;
constexpr auto kNobodyOnline = 50301;
constexpr auto kExpired = 50401;
constexpr auto kBeingVerified = 50402;

// What callers have a number for, and what they are told where the terminal gave no reason.
struct failure {
  std::string_view word;  // of the host
  int code;
  std::string_view text;
};
constexpr auto kFailures = std::to_array<failure>({
    {"", kFailed, "执行失败"},  // any other one
    {"no_pnr", 40402, "没有该 PNR"},
    {"sold_out", 42202, "余票不足"},
    {"price_changed", 42203, "票价已变动"},
    {"already_ticketed", 42204, "该 PNR 已出票"},
});

failure const& failure_in(boost::json::value const& result) {
  auto const* const fields = result.if_object();
  auto const* const word = fields == nullptr ? nullptr : fields->if_contains("code");
  auto const name = word != nullptr && word->is_string() ? std::string_view{word->as_string()} : "";
  auto const at = std::ranges::find(kFailures, name, &failure::word);
  return at == kFailures.end() ? kFailures.front() : *at;
}

}  // namespace

boost::json::value result_in(std::string_view reported) {
  if (reported.empty()) {
    return nullptr;
  }
  auto failed = boost::system::error_code{};
  auto parsed = boost::json::parse(reported, failed);
  return failed ? boost::json::value(repaired_utf8(reported)) : parsed;
}

outcome outcome_of(bureau::task_row const& task,
                   boost::json::value const& result,
                   std::string_view error) {
  switch (task.state) {
    case agency::task_state::failed: {
      auto const& why = failure_in(result);
      return {.code = why.code,
              .msg = error.empty() ? std::string{why.text} : repaired_utf8(error)};
    }
    case agency::task_state::cancelled:
      return {.code = kFailed, .msg = "任务已取消"};
    case agency::task_state::expired:
      return {.code = kExpired, .msg = "任务超时"};
    case agency::task_state::uncertain:
    case agency::task_state::manual:
      return {.code = kBeingVerified, .msg = "结果核实中"};
    default:
      return {.code = 0, .msg = "ok"};
  }
}

outcome nobody_online() {
  return {.code = kNobodyOnline, .msg = "没有终端在线"};
}

}  // namespace chepiao::api::cloud
