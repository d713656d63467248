#pragma once

#include <array>
#include <cstddef>
#include <string_view>

#include "agency/dispatch/task.h"
#include "identity/accounts/permission.h"
#include "platform/base/enum_table.h"

namespace chepiao::agency {

// The permission with which a role allows tasks of this type.
inline permission task_permission(task_type type) {
  constexpr auto kOperations = std::to_array<std::string_view>(
      {"queryAv", "bookPnr", "extractPnr", "cancelPassenger", "cancelPnr", "issueTicket",
       "extractTicketNo", "authorizePnr"});
  return permission_of(enum_entry(kOperations, type));
}

}  // namespace chepiao::agency
