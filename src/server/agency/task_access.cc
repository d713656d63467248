#include "server/agency/task_access.h"

#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "identity/accounts/access_control.h"

namespace chepiao::api::cloud {

std::optional<scope> where_user_is(offices::records const& records, account_id user) {
  auto const deleted = records.members->former.find(user);
  return deleted != records.members->former.end() ? deleted->second : records.where_is(user);
}

// The office counts because it may be lent to users of other administrators.
bool may_see(asking const& a, bureau::task_row const& task) {
  if (!is_for_staff(a)) {
    return task.user == a.who;
  }
  auto const records = a.all.back.now();
  auto const user_at = where_user_is(*records, task.user);
  auto const office_at = task.office ? records->where_is(*task.office) : std::nullopt;
  return a.over.is_everywhere() || (user_at && a.over.covers(*user_at)) ||
         (office_at && a.over.covers(*office_at));
}

result<bureau::task_row> visible_task(asking const& a, std::string_view id) {
  auto const number = id_in<agency::task_id>(id);
  auto const task = number ? a.all.tasks.tasks().find(*number) : std::nullopt;
  return task && may_see(a, *task) ? result<bureau::task_row>{*task}
                                   : refuse(refusal_code::unknown_job);
}

result<asking> with_permission(asking const& a, std::string_view own, std::string_view staff) {
  auto const& access = a.all.with.people.access();
  if (!is_for_staff(a)) {
    // People have every permission over their own data; an API client has those of its roles.
    if (a.request.caller.is_api_client && !access.may_somewhere(a.who, permission_of(own))) {
      return refuse(refusal_code::not_allowed);
    }
    return a;
  }
  auto const needed = permission_of(staff);
  if (!access.may_somewhere(a.who, needed)) return refuse(refusal_code::not_allowed);
  return asking{.all = a.all,
                .request = a.request,
                .who = a.who,
                .over = offices::reach_of(*access.book(), a.who, needed, a.all.with.time.now())};
}

}  // namespace chepiao::api::cloud
