#pragma once

#include <array>
#include <cstddef>
#include <string_view>

#include "agency/dispatch/task.h"
#include "identity/accounts/permission.h"

namespace chepiao::agency {

// The permission with which a role allows tasks of this type.
inline permission task_permission(task_type type) {
  constexpr auto kOperations = std::to_array<std::string_view>(
      {"queryAv", "bookPnr", "extractPnr", "cancelPassenger", "cancelPnr", "issueTicket",
       "extractTicketNo", "authorizePnr"});
  static_assert(kOperations.size() == kTaskTypes);
  return permission_of(kOperations.at(static_cast<std::size_t>(type)));
}

}  // namespace chepiao::agency
