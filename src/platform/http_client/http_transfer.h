#pragma once

#include <memory>

#include "platform/http_client/caller.h"
#include "platform/http_client/transfer.h"

namespace chepiao::outbound {

// Nothing, and the caller is told, when a header or the method would break out of its line, or the
// URL is not of HTTP.
std::unique_ptr<transfer> http_transfer(call, caller::on_answer);

}  // namespace chepiao::outbound
