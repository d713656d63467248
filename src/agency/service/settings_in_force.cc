#include "agency/service/settings_in_force.h"

#include <mutex>
#include <utility>

#include "agency/service/cloud.h"
#include "platform/base/await_result.h"

namespace chepiao::api::cloud {
namespace {

// Of two changes at once the later one reads what both have written, and is told last.
result<void> tell_rules(agency_cloud& all) {
  auto const lock = std::lock_guard{all.telling_settings};
  auto const rules = all.back.now()->settings->dispatch_rules();
  return await_result<void>([&](auto tell) { all.tasks.set_rules(rules, std::move(tell)); });
}

void tell_window(agency_cloud& all) {
  auto const lock = std::lock_guard{all.telling_settings};
  auto const window = seconds{all.back.now()->settings->value(offices::setting::signing_window)};
  all.users.set_window(window, all.with.time.now());
  all.terminals.set_window(window, all.with.time.now());
}

}  // namespace

result<void> put_in_force(agency_cloud& all, offices::setting changed) {
  using enum offices::setting;
  switch (changed) {
    case taken_within:
    case lease:
    case silent_after:
    case verifications:
    case remembered:
    case simple_timeout:
      return tell_rules(all);
    case signing_window:
      tell_window(all);
      return {};
    case low_balance:
      return tell_low_marks(all);
    case strategy:
    case attempts:
    case deadline:
    case poll_interval:
    case requests_per_minute:
    case md5_allowed:
    case old_secret_hours:
    case approval_needed:
    case bill_fares:
    case outside_pnrs_allowed:
    case ledger_currency:
      return {};  // looked up whenever they count
  }
  std::unreachable();
}

std::vector<bureau::low_mark> low_marks(offices::records const& now, std::optional<account_id> of) {
  auto out = std::vector<bureau::low_mark>{};
  for (auto const& [user, member] : now.members->members) {
    if (!of || *of == user) {
      out.push_back({.user = user, .amount = now.low_balance_of(user)});
    }
  }
  return out;
}

result<void> tell_low_marks(agency_cloud& all, std::optional<account_id> of) {
  auto const lock = std::lock_guard{all.telling_settings};
  return await_result<void>([&](auto tell) {
    all.tasks.money().warn_below(low_marks(*all.back.now(), of), std::move(tell));
  });
}

milliseconds poll_interval(offices::records const& now, agency::terminal_id id) {
  return milliseconds{
      now.settings->value(offices::setting::poll_interval, now.where_is(id).value_or(scope{}))};
}

}  // namespace chepiao::api::cloud
