// Requests above a daily limit: their list, and a second person's decision.
#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "back_office/counter/approval_refusals.h"
#include "back_office/counter/counter_services.h"
#include "contract/approvals.h"
#include "identity/accounts/customer_directory.h"
#include "platform/base/enum_table.h"
#include "platform/text/json_members.h"
#include "server/common/all_refusals.h"
#include "server/console/approvals/caller_limits.h"
#include "server/console/approvals/held_request.h"
#include "server/console/endpoints.h"
#include "server/console/staff_access.h"
#include "server/console/staff_json.h"
#include "server/contract/money.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/paging.h"

namespace chepiao::api::console {
namespace {

// In the order of their enums.
constexpr auto kLimitKindNames =
    std::to_array<std::string_view>({"goodwill", "waiver", "cash_transfer"});
constexpr auto kLimitStatusNames = std::to_array<std::string_view>(
    {"within_limit", "pending", "approved", "done", "failed", "declined", "expired"});

// By operation id, without their middleware.
using handler_index = std::map<std::string, http::handler, std::less<>>;

refusal_id refusal_with_code(std::string_view code) {
  auto const all = all_refusals();
  auto const found =
      std::ranges::find(all, code, [](refusal_id each) { return each.row().wire_code; });
  return found != all.end() ? *found : refusal_code::internal;
}

refusal_id refusal_in_response(http::response const& response) {
  return refusal_with_code(boost::json::parse(response.content()).at("code").as_string());
}

contract::Approval approval_json(request_context const& c, limit_entry const& entry) {
  auto const request = parse_held_request(entry.request);
  auto out = contract::Approval();
  out.approval_id = std::to_string(entry.id);
  out.status = enum_entry(kLimitStatusNames, entry.status);
  out.kind = enum_entry(kLimitKindNames, entry.kind);
  out.amount = contract::money(entry.amount, entry.money);
  out.operation = request.operation;
  if (!request.captures.empty()) out.target = request.captures.front();
  auto const body = boost::json::parse(request.body);
  auto const& fields = body.as_object();
  for (auto const name :
       {string_at(fields, "code"), string_at(object_at(fields, "buyer"), "name")}) {
    if (request.captures.empty() && !name.empty()) out.target = std::string{name};
  }
  for (auto const reason : {string_at(fields, "reason"), string_at(fields, "remark")}) {
    if (!reason.empty()) out.reason = std::string{reason};
  }
  out.unlimited = contract::only_if(entry.amount == kUnlimitedAmount, true);
  out.percent_off = int64_at(fields, "percent_off");
  if (auto const off = int64_at(fields, "amount_off")) {
    out.amount_off = contract::money(minor_units{*off}, entry.money);
  }
  out.max_uses = int64_at(fields, "max_uses");
  out.requested_by = cash_handler_json(c, entry.staff);
  out.requested_at = c.local(entry.at);
  out.own = entry.staff == c.caller;
  if (entry.decided_by) out.decided_by = cash_handler_json(c, *entry.decided_by);
  out.decided_at = c.local(entry.decided_at);
  if (!entry.failure.empty()) {
    auto const& row = refusal_with_code(entry.failure).row();
    out.failure = contract::ApprovalFailure{entry.failure, row.text_en, row.text_zh};
  }
  return out;
}

result<contract::Approvals> list_approvals(request_context const& c,
                                           contract::ListApprovalsQuery const& given) {
  auto query = approval_query{.only_open = given.status.has_value(),
                              .limit = given.limit.as<std::size_t>() + 1};
  query.before = TRY(number_parameter(given.cursor, "cursor", 1));
  if (!caller_may(c, "approveRequest") && !caller_may(c, "declineRequest") &&
      !caller_may(c, "getLogbook")) {
    query.staff = c.caller;
  }
  auto page = paginate(
      c.counter.limits.list(query, c.time.now()), {given.limit},
      [&](limit_entry const& each) { return approval_json(c, each); },
      [](limit_entry const& last) { return std::to_string(last.id); });
  return contract::Approvals{.approvals = std::move(page.items), .next_cursor = page.next};
}

result<limit_entry> approval_in_path(request_context const& c) {
  auto const id = number_parameter(contract::text{c.path()}, "id", 1);
  auto found = id && *id ? c.counter.limits.find(**id, c.time.now()) : std::nullopt;
  if (!found) return refuse(refusal_code::unknown_approval);
  return *std::move(found);
}

class repeat_responder final : public http::responder {
 public:
  explicit repeat_responder(std::move_only_function<void(result<http::response>)> done)
      : done_{std::move(done)} {}
  ~repeat_responder() override {
    if (done_) done_(refuse(refusal_code::stopping));
  }

  void respond(http::response response) override {
    std::exchange(done_, nullptr)(std::move(response));
  }
  std::shared_ptr<http::event_stream> stream() override { return nullptr; }

 private:
  std::move_only_function<void(result<http::response>)> done_;
};

// Runs the request's handler again as the requester, who must still be allowed to make it.
async_result<http::response> repeat_request(request_context const& c,
                                            handler_index const& handlers,
                                            limit_entry const& entry) {
  auto const request = parse_held_request(entry.request);
  if (!c.accounts.access().may(entry.staff, permission_of(request.operation)) ||
      c.accounts.customers().is_disabled(entry.staff)) {
    return http::problem(refusal_code::requester_not_allowed);
  }
  auto const method = contract::operation_named(request.operation).method;
  return async_result<http::response>::from([&](auto done) {
    handlers.at(request.operation)(request.sent_by(entry.staff, method),
                                   std::make_unique<repeat_responder>(std::move(done)));
  });
}

result<contract::Approval> finish_approval(request_context const& c,
                                           std::int64_t id,
                                           http::response const& response) {
  if (response.status < 400) {
    c.counter.limits.finish(id);
  } else if (auto const code = refusal_in_response(response); response.status < 500) {
    c.counter.limits.finish(id, code.row().wire_code);
  } else {
    return refuse(code);  // it stays approved, for another attempt
  }
  return approval_json(c, TRY(approval_in_path(c)));
}

async_result<contract::Approval> approve_request(request_context const& c,
                                                 handler_index const& handlers) {
  auto const found = TRY(approval_in_path(c));
  auto const approved = TRY(c.counter.limits.approve(found.id, caller_as_approver(c, found.kind)));
  return repeat_request(c, handlers, approved).then([&c, id = found.id](http::response response) {
    return c.run_on(pool_name::console, [&c, id, outcome = std::move(response)] {
      return finish_approval(c, id, outcome);
    });
  });
}

result<contract::Approval> decline_request(request_context const& c) {
  auto const found = TRY(approval_in_path(c));
  return approval_json(c, TRY(c.counter.limits.decline(found.id, c.caller, c.time.now())));
}

// The code is stored nowhere, and a repeat of the request gives it again.
async_result<contract::ApprovedVoucher> get_approved_voucher(request_context const& c,
                                                             handler_index const& handlers) {
  auto const found = TRY(approval_in_path(c));
  if (found.staff != c.caller || found.status != limit_status::done ||
      parse_held_request(found.request).operation != "issueVoucher") {
    return refuse(refusal_code::unknown_approval);
  }
  return repeat_request(c, handlers, found)
      .then([money =
                 found.money](http::response const& response) -> result<contract::ApprovedVoucher> {
        if (response.status >= 400) return refuse(refusal_in_response(response));
        auto const voucher = boost::json::parse(response.content());
        return contract::ApprovedVoucher{
            std::string{voucher.at("code").as_string()},
            contract::money(minor_units{voucher.at("balance").at("amount").as_int64()}, money)};
      });
}

}  // namespace

void add_approval_endpoints(endpoint_table& table) {
  auto const handlers = std::make_shared<handler_index>();
  for (auto const& row : table.rows) {
    handlers->emplace(row.operation.id, row.handle);
  }
  table.add<op::listApprovals>(list_approvals);
  table.add<op::approveRequest>(
      [handlers](request_context const& c) { return approve_request(c, *handlers); });
  table.add<op::declineRequest>(decline_request);
  table.add<op::getApprovedVoucher>(
      [handlers](request_context const& c) { return get_approved_voucher(c, *handlers); });
}

}  // namespace chepiao::api::console
