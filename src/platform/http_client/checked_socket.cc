#include "platform/http_client/checked_socket.h"

#include <sys/socket.h>

namespace chepiao::outbound {

int open_checked_socket(egress_rules const& rules, sockaddr const& to, int type, int protocol) {
  auto const address = ip_address_in(to);
  if (!address || !allows(rules, *address)) {
    return -1;
  }
  return ::socket(to.sa_family, type | SOCK_CLOEXEC, protocol);
}

}  // namespace chepiao::outbound
