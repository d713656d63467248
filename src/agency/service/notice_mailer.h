#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "agency/tasks/disruption_row.h"
#include "platform/base/instant.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// What an email adds about the other disruptions that it stands for: their texts, or only their
// titles, or nothing, whichever fits.
std::string earlier_disruptions_text(std::span<bureau::disruption_row const>,
                                     bool is_chinese,
                                     std::size_t bytes_max);

// Hands the notification emails that are due to the outbox, at least once each, and returns how
// long to wait before the next call. Only confirmed addresses get email. Blocks; does not throw.
milliseconds send_notice_emails(api::agency_cloud&);

}  // namespace chepiao::agency
