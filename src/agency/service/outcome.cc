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
    {"sold_out", 42202, "余位不足"},
    {"price_changed", 42203, "票价已变动"},
    {"quote_outdated", 42203, "票价已变动"},
    {"already_ticketed", 42204, "该 PNR 已出票"},
    {"foid", 42205, "证件号码有误"},
    {"no_foid", 42205, "缺少证件信息"},
    {"age_does_not_fit", 42205, "年龄与票种不符"},
    {"city_pair", 42206, "出发地或目的地有误"},
    {"ticket_exists", 42207, "重复预订"},
    {"duplicate_passenger", 42207, "旅客重复"},
    {"duplicate_segment", 42207, "行程重复"},
    {"journey_conflict", 42207, "与已有行程冲突"},
    {"connection_broken", 42208, "所选班次无法衔接"},
    {"return_before_outward", 42208, "返程早于去程到达"},
    {"no_routing", 42208, "当天没有该班次"},
    {"class", 42208, "没有这个席别"},
    {"unknown_class", 42208, "没有这个席别"},
    {"date", 42208, "日期有误"},
    {"past_date", 42208, "日期已过"},
    {"departed", 42208, "该班次已出发"},
    {"not_on_sale", 42208, "不在售票时间内"},
    {"not_on_sale_yet", 42208, "尚未起售"},
    {"no_passenger", 42209, "该 PNR 中没有这位旅客"},
    {"hold_expired", 42210, "该 PNR 已取消或已过期"},
    {"ride_held", 42211, "这些旅客已持有该班次的车票"},
    {"which_segment", 40001, "请指明要改签的行程"},
    {"passenger_type", 42208, "没有这个旅客类型"},
    {"unknown_product", 42208, "没有这种票价或附加服务"},
    {"invalid_field", 40001, "参数有误"},
    {"authority", 40302, "只有责任 Office 可以这样做"},
    {"needs_authority", 40302, "需要责任 Office 授权"},
    {"insufficient_balance", 42201, "余额不足"},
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
    case agency::task_state::pending:
    case agency::task_state::assigned:
    case agency::task_state::running:
    case agency::task_state::retry_wait:
    case agency::task_state::done:
      break;
  }
  return {.code = 0, .msg = "ok"};
}

outcome nobody_online() {
  return {.code = kNobodyOnline, .msg = "没有终端在线"};
}

}  // namespace chepiao::api::cloud
