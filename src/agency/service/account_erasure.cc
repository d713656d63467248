#include "agency/service/account_erasure.h"

#include <exception>
#include <tuple>
#include <utility>

#include "agency/service/cloud.h"
#include "agency/service/member_removal.h"
#include "agency/service/told_by.h"

namespace chepiao::agency {

void erase_account_data(api::agency_cloud& service, account_id account) {
  try {
    auto const erased = api::cloud::told_by<void>(
        [&](auto done) { service.tasks.tasks().erase(account, std::move(done)); });
    if (!erased) {
      return;
    }
    service.host_sessions.forget(account);
    service.calls.forget(account);
    // Last, because tidy() finds unfinished erasures through the list of members.
    std::ignore = service.back.members.forget(account, has_member_history(service, account));
  } catch (std::exception const&) {  // NOLINT(bugprone-empty-catch): tidy() retries
  }
}

}  // namespace chepiao::agency
