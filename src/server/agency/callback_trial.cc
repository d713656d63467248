#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "agency/service/callback_address.h"
#include "agency/service/callback_test_limit.h"
#include "agency/service/cloud.h"
#include "contract/agency_activity.h"
#include "contract/agency_admin_activity.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"

// Test callbacks for an API key. The answer may take 15 seconds, so no thread waits for it.

namespace chepiao::api::agencies {
namespace {

using test_failure = contract::AgencyCallbackTestFailure;
using test_input = result<contract::AgencyCallbackTestRequest>;

test_failure failure_without_answer(outbound::no_answer why) {
  switch (why) {
    case outbound::no_answer::not_allowed:
      return {"address_not_allowed",
              "服务器不允许向该地址或端口发送回调。内网地址和非常用端口需由运维人员用 "
              "--callback-network 和 --callback-port 开放。",
              "The server does not send callbacks to this address or port. Its operator can allow "
              "private addresses with --callback-network and other ports with --callback-port."};
    case outbound::no_answer::unreachable:
      return {"unreachable", "无法连接。请检查域名、端口、防火墙和 HTTPS 证书。",
              "No connection. Check the host name, port, firewall and HTTPS certificate."};
    case outbound::no_answer::timed_out:
      return {"timed_out", "15 秒内没有响应。请先返回 2xx，再处理业务。",
              "No response within 15 seconds. Respond with 2xx first and do the work afterwards."};
    case outbound::no_answer::too_long:
      return {"response_too_long", "响应超过 64 KiB，请返回简短的内容。",
              "The response is longer than 64 KiB. Send a short one."};
    case outbound::no_answer::too_many:
    case outbound::no_answer::stopping:
      break;
  }
  return {"busy", "服务器繁忙，请稍后重试。", "The server is busy. Try again shortly."};
}

std::optional<test_failure> failure_of_status(int status) {
  switch (status / 100) {
    case 2:
      return std::nullopt;
    case 3:
      return test_failure{"redirected", "该地址返回了重定向。回调不跟随重定向，请填写最终地址。",
                          "The address redirects. Callbacks do not follow: use the final address."};
    default:
      return test_failure{"rejected",
                          "对方返回的状态码不是 2xx。请检查路径、验签代码和对方的日志。",
                          "The status is not 2xx. Check the path, the signature verification and "
                          "the receiver's log."};
  }
}

struct prepared_test {
  outbound::call call;
  std::string id;
  std::string server_flags;
  std::shared_ptr<void> permit;
};

result<prepared_test> prepare_test(request_context const& c,
                                   test_input const& input,
                                   agency::callback_test_limit& limit) {
  auto const key = TRY(visible_key(c, c.path()));
  auto url = pasted_text(TRY(input).url);
  if (url.empty()) url = key.details.callback_url;
  // An address that the rules forbid is a result of the test, not an error in the request.
  auto const& rules = c.agencies->with.callback_rules;
  auto const checked = agency::check_callback_address(rules, url, "url");
  if (url.empty() || (!checked && checked.error().code == refusal_code::invalid_field)) {
    return refuse(refusal_code::invalid_field, "url");
  }
  auto const records = c.agencies->back.now();
  auto const* const owner = records->members->find(key.user);
  if (owner == nullptr || owner->status != offices::member_status::active) {
    return refuse(refusal_code::not_allowed, "status");
  }
  // Whoever chooses the address receives a signature made with the key's secret.
  if (url != key.details.callback_url &&
      !offices::may_know_secrets(*records, key.user, caller_as_editor(c))) {
    return refuse(refusal_code::not_allowed, "url");
  }
  auto const now = c.time.now();
  auto permit = limit.acquire(c.caller, now);
  if (!permit) return refuse(refusal_code::rate_limited, "account");
  auto id = fmt::format("test-{:016x}", c.agencies->with.chance.next_u64());
  auto call = TRY(c.agencies->callbacks.sign_test(key.number, url, id, now));
  return prepared_test{std::move(call), std::move(id), agency::flags_to_allow(rules, url),
                       std::move(permit)};
}

// The answer may come after the server's modules have stopped. So the audit entry is complete
// before anything is sent, and the callback refers to none of them.
async_result<contract::AgencyCallbackTest> send_test_callback(request_context const& c,
                                                              result<prepared_test> prepared) {
  auto const* const problem = prepared ? nullptr : &prepared.error().code.row();
  c.audit_log.write({.at = c.time.now(),
                     .who = c.caller,
                     .peer = c.request.peer,
                     .what = c.request.method + " " + c.request.path,
                     .asked = audited_scopes(c),
                     .status = prepared ? 200 : problem->http_status,
                     .outcome = prepared ? prepared->id : std::string{problem->wire_code}});
  auto const test = TRY(std::move(prepared));
  auto const start = std::chrono::steady_clock::now();
  return async_result<contract::AgencyCallbackTest>::from([&](auto const& done) {
    c.agencies->with.way_out.send(test.call, [test, start, done](auto const& outcome) {
      auto const took = std::chrono::ceil<milliseconds>(std::chrono::steady_clock::now() - start);
      auto const failure =
          outcome ? failure_of_status(outcome->status) : failure_without_answer(outcome.error());
      // Without the response's body and headers: the test is no way to read other servers.
      done(contract::AgencyCallbackTest{
          .callback_id = test.id,
          .delivered = !failure,
          .status = outcome ? std::optional{outcome->status} : std::nullopt,
          .milliseconds = took.count(),
          .failure = failure,
          .server_flags = contract::unless_empty(test.server_flags)});
    });
  });
}

}  // namespace

void add_callback_trial_endpoints(endpoint_table& table) {
  auto const limit = std::make_shared<agency::callback_test_limit>();
  add_scoped<op::testCallback, op::testMemberCallback>(
      table, [limit](request_context const& c, test_input const& input) {
        return send_test_callback(c, prepare_test(c, input, *limit));
      });
}

}  // namespace chepiao::api::agencies
