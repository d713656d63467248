#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "back_office/records/risk_exemptions.h"
#include "contract/maintenance.h"
#include "platform/runtime/service_failures.h"
#include "platform/text/json_text.h"
#include "platform/text/scan.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/paging.h"
#include "server/middleware/abuse_filter.h"

namespace chepiao::api::console {
namespace {

result<contract::WatchedAccounts> list_flagged_accounts(request_context const& c) {
  constexpr auto kFlaggedMax = std::size_t{100};
  auto const found = c.abuse.watch().demoted(c.time.now(), kFlaggedMax + 1);
  auto page = paginate(found, {kFlaggedMax}, [&](demoted_account const& each) {
    auto id = std::string{};
    append_hex(id, std::to_underlying(each.account));
    return contract::WatchedAccountsAccountsItem{
        .account_id = id,
        .username = c.accounts.username_of(each.account).value_or(""),
        .grade = name_of(each.verdict.grade),
        .reason = name_of(each.verdict.why),
        .points = each.verdict.points,
        .until = c.local(each.verdict.until)};
  });
  return contract::WatchedAccounts{.accounts = std::move(page.items),
                                   .more = page.next.has_value()};
}

result<void> clear_account_flag(request_context const& c) {
  auto const id = parse_integer<std::uint64_t>(c.path(), 16);
  if (!id) return refuse(refusal_code::not_found);
  auto const now = c.time.now();
  auto const until = now + std::chrono::hours{24};
  store_risk_exemption(c.records, {account_id{*id}, until}, now);
  c.abuse.watch().excuse(account_id{*id}, until, now);
  return {};
}

result<contract::ListServiceFailuresResult> list_service_failures(request_context const& c) {
  auto out = contract::ListServiceFailuresResult{};
  for (auto const& each : c.failures.entries()) {
    out.failures.push_back({.service = each.latest.service,
                            .operation = each.latest.operation,
                            .reason = name_of(each.latest.reason),
                            .message = each.latest.message,
                            .count = each.count,
                            .first_at = c.local(each.first_at),
                            .last_at = c.local(each.last_at)});
  }
  return out;
}

}  // namespace

void add_monitoring_endpoints(endpoint_table& table,
                              std::function<std::string()> const& cluster_status) {
  table.add<op::listWatched>(list_flagged_accounts);
  table.add<op::excuseAccount>(clear_account_flag);
  table.add<op::listServiceFailures>(list_service_failures);
  table.add<op::getCluster>(
      [&cluster_status](request_context const&) -> result<contract::rendered_json> {
        return contract::rendered_json{cluster_status ? cluster_status()
                                                      : R"({"mode":"embedded","nodes":[]})"};
      });
}

}  // namespace chepiao::api::console
