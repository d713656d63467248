#include "server/agency/wire_answer.h"

#include <array>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/member_refusals.h"
#include "agency/directory/terminal_refusals.h"
#include "agency/service/exact_json.h"
#include "agency/service/ledger_currency.h"
#include "catalog/fare/refusals.h"
#include "identity/accounts/refusals.h"
#include "sales/command/refusals.h"
#include "server/common/answers.h"
#include "server/common/cluster_refusals.h"

namespace chepiao::api::cloud {
namespace {

constexpr auto kWireCodes = std::to_array<std::pair<refusal_id, int>>({
    {refusal_code::unauthenticated, 40101},
    {refusal_code::no_fare, 40301},
    {refusal_code::code_invalid, 40301},
    {refusal_code::pnr_not_yours, 40302},
    {refusal_code::unknown_job, 40401},
    {refusal_code::not_found, 40401},
    {refusal_code::idempotency_key_reused, 40901},
    {refusal_code::job_running, 40902},
    {refusal_code::fare_in_review, 40902},
    {refusal_code::insufficient_balance, 42201},
    {refusal_code::terminal_outdated, 42212},
    {refusal_code::rate_limited, 42901},
    {refusal_code::overloaded, 42901},  // nothing was done
    {refusal_code::stopping, 42901},
    {refusal_code::storage_full, 42901},
    {refusal_code::no_leader, 42901},
});

int wire_code_of(refusal const& why) {
  if (why.code == refusal_code::not_allowed) {
    return why.field == "office" ? 40302 : 40301;
  }
  if (agency::is_currency_mismatch(why)) return 42201;  // the balance cannot pay for it
  for (auto const& [code, number] : kWireCodes) {
    if (code == why.code) {
      return number;
    }
  }
  return row_of(why.code).http_status < 500 ? 40001 : 50001;
}

}  // namespace

wire_no wire_no_of(refusal const& why) {
  // The usual text names Idempotency-Key, which signed calls do not have.
  auto msg = std::string{why.code == refusal_code::outcome_unknown
                             ? "与主节点的连接中断，请求可能已生效，请用同一个请求编号重试"
                             : row_of(why.code).text_zh};
  return {.code = wire_code_of(why), .msg = why.field.empty() ? msg : msg + ": " + why.field};
}

http::response written(wire_answer const& what, instant now, bool is_always_200) {
  constexpr auto kBehindStatus = 100;
  constexpr auto kOk = 200;
  auto body = boost::json::object{
      {"code", what.code}, {"msg", what.msg}, {"requestId", what.request_id}, {"data", what.data}};
  for (auto const& each : what.beside) {
    body[each.key()] = each.value();
  }
  body["serverTime"] = std::chrono::floor<seconds>(now).time_since_epoch().count();
  auto const status = what.code == 0 || is_always_200 ? kOk : what.code / kBehindStatus;
  if (what.data_text.empty()) {
    return private_json(status, boost::json::serialize(body));
  }
  body.erase("data");
  return private_json(status, with_member(boost::json::serialize(body), "data", what.data_text));
}

}  // namespace chepiao::api::cloud
