#pragma once

#include <cstdint>
#include <string>

#include "identity/accounts/identity.h"
#include "platform/http_server/server.h"
#include "platform/runtime/worker_pool.h"
#include "sales/command/sale_limits.h"
#include "server/middleware/route.h"

namespace chepiao::api::v1 {

// Whom an account may choose for a journey without typing them again.
struct own_travellers {
  enum class what : std::uint8_t { list, add, remove };
  what asked{};
  identity const& people;
  worker_pool& readers;
  sale_limits::identity_rule documents{};  // for `add`
  void operator()(http::request const&, reply_to) const;
};

// The members of a traveller, whole: "name":...,"type":"adult".
void append_members(std::string& out, traveller const&);

}  // namespace chepiao::api::v1
