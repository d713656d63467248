#include "agency/signing/fault.h"

#include <array>
#include <cstddef>
#include <utility>

#include "platform/base/enum_table.h"

namespace chepiao::signing {
namespace {

constexpr auto kTable = std::array{
    fault_row{fault::unknown_key, "unknown_key", 40101, 40101, "没有这个 api_key",
              "the api_key is unknown"},
    fault_row{fault::disabled_key, "disabled_key", 40303, 40101, "这个 api_key 已停用",
              "the api_key is disabled"},
    fault_row{fault::foreign_username, "foreign_username", 40101, 40101, "username 与 api_key 不符",
              "the api_key does not belong to that username"},
    fault_row{fault::weak_tier, "weak_tier", 40102, 40101, "这个 api_key 不接受这种签名方式",
              "the api_key does not allow this signing method"},
    fault_row{fault::foreign_address, "foreign_address", 40104, 40101, "请求地址不在白名单中",
              "the source address is not on the key's allow list"},
    fault_row{fault::no_time, "no_time", 40103, 40101, "缺少 timestamp",
              "the timestamp is missing"},
    fault_row{fault::stale, "stale", 40103, 40101, "timestamp 偏差过大或无法识别",
              "the timestamp is invalid or too far from the server's time"},
    fault_row{fault::wrong_signature, "wrong_signature", 40102, 40101, "签名不正确",
              "the signature is wrong"},
    fault_row{fault::bad_request_id, "bad_request_id", 40001, 40001,
              "requestId 应为 8 到 64 个字母、数字或 _ - : .",
              "requestId has 8 to 64 letters, digits, or _ - : ."},
    fault_row{fault::replayed, "replayed", 40901, 40901, "requestId 已使用过",
              "the requestId was used before"},
    fault_row{fault::perhaps_used, "perhaps_used", 42901, 42901, "服务刚刚启动，请数秒后重新签名",
              "the service has just started: sign again in a few seconds"},
    fault_row{fault::too_many_calls, "too_many_calls", 42901, 42901, "请求过于频繁",
              "too many calls"},
};
static_assert(covers_enum(kTable, &fault_row::why));

}  // namespace

std::span<fault_row const> fault_table() {
  return kTable;
}

fault_row const& row_of(fault why) {
  return enum_entry(kTable, why);
}

}  // namespace chepiao::signing
