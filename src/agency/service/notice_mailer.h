#pragma once

#include "platform/base/instant.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// Hands the notification emails that are due to the outbox, at least once each, and returns how
// long to wait before the next call. Only confirmed addresses get email. Blocks; does not throw.
milliseconds send_notice_emails(api::agency_cloud&);

}  // namespace chepiao::agency
