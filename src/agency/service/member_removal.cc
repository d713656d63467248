#include "agency/service/member_removal.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "agency/directory/member_refusals.h"
#include "agency/service/cloud.h"
#include "agency/service/member_accounts.h"
#include "agency/service/open_sales.h"
#include "agency/tasks/top_up_records.h"
#include "identity/accounts/customer_refusals.h"
#include "platform/base/await_result.h"

namespace chepiao::agency {
namespace {

result<void> check_settled(api::agency_cloud& service, account_id user) {
  auto const open = service.tasks.tasks().open({user});
  if (std::ranges::any_of(open, [](auto const& count) { return count.second > 0; })) {
    return refuse(refusal_code::member_has_tasks);
  }
  TRY(check_no_open_sales(service, user));
  // Read first: a top-up that is paid between the two reads then shows in the balance.
  auto const has_open_top_up = !service.tasks.top_ups().open(user).empty();
  auto const funds = service.tasks.money().balance(user);
  if (funds.cash != fine_units{} || funds.held != fine_units{} || has_open_top_up) {
    return refuse(refusal_code::member_has_funds);
  }
  return {};
}

// An account that outlives its membership keeps its roles for the whole operator, but none in a
// part.
bool ends_with_membership(grant const& role, offices::member const& member) {
  return role.holder == member.account && (member.is_managed || role.where != scope{});
}

}  // namespace

result<void> check_removal(api::agency_cloud& service,
                           offices::member const& member,
                           offices::editor const& editor) {
  TRY(check_within_reach(service, member, editor));
  auto const book = service.with.people.access().book();
  for (auto const& each : book->grants()) {
    if (ends_with_membership(each, member) &&
        !check(take_role{each.number}, {}, *book, editor.who, service.with.time.now())) {
      return refuse(refusal_code::more_privileged_account);
    }
  }
  return check_settled(service, member.account);
}

result<void> prepare_removal(api::agency_cloud& service,
                             offices::member const& member,
                             offices::editor const& editor) {
  auto stopped = member;
  stopped.status = offices::member_status::disabled;
  TRY(service.back.members.put(stopped, editor));
  TRY(check_settled(service, member.account));
  auto& access = service.with.people.access();
  auto const book = access.book();
  for (auto const& each : book->grants()) {
    if (ends_with_membership(each, member)) {
      TRY(await_result<std::uint64_t>(
          [&](auto done) { access.change(take_role{each.number}, editor.who, std::move(done)); }));
    }
  }
  return {};
}

bool has_member_history(api::agency_cloud& service, account_id user) {
  return !service.tasks.money().entries(user, {.limit = 1}).rows.empty() ||
         !service.tasks.tasks().list({.users = {user}}, {.limit = 1}).rows.empty();
}

}  // namespace chepiao::agency
