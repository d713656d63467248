#include "server/agency/wire_answer.h"

#include <boost/json.hpp>

#include "server/common/answers.h"

namespace chepiao::api::cloud {
namespace {

int wire_code_of(refusal const& why) {
  switch (why.code) {
    case refusal_code::unauthenticated:
      return 40101;
    case refusal_code::not_allowed:
      return why.field == "office" ? 40302 : 40301;
    case refusal_code::no_fare:
    case refusal_code::code_invalid:
      return 40301;
    case refusal_code::unknown_job:
    case refusal_code::not_found:
      return 40401;
    case refusal_code::idempotency_key_reused:
      return 40901;
    case refusal_code::job_running:
      return 40902;
    case refusal_code::insufficient_balance:
      return 42201;
    case refusal_code::rate_limited:
    case refusal_code::overloaded:  // nothing was done
    case refusal_code::stopping:
    case refusal_code::storage_full:
      return 42901;
    default:
      return row_of(why.code).http_status < 500 ? 40001 : 50001;
  }
}

}  // namespace

wire_no wire_no_of(refusal const& why) {
  auto msg = std::string{row_of(why.code).text_zh};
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
  return private_json(status, boost::json::serialize(body));
}

}  // namespace chepiao::api::cloud
