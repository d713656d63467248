#pragma once

#include <array>
#include <cstddef>
#include <string_view>

#include "agency/dispatch/task.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/permission.h"
#include "platform/base/enum_table.h"

namespace chepiao::agency {

// The permission with which a role allows tasks of this type.
inline permission task_permission(task_type type) {
  constexpr auto kOperations = std::to_array<std::string_view>(
      {"queryAv", "bookPnr", "extractPnr", "cancelPassenger", "cancelPnr", "issueTicket",
       "extractTicketNo", "authorizePnr", "changeTicket"});
  return permission_of(enum_entry(kOperations, type));
}

// Whether the account's roles allow tasks of this type there; see with_implied_types().
inline bool roles_allow(access_control const& access,
                        account_id who,
                        task_type type,
                        scope const& where) {
  return access.may(who, task_permission(type), where) ||
         (type == task_type::change_ticket &&
          access.may(who, task_permission(task_type::issue_ticket), where));
}

}  // namespace chepiao::agency
