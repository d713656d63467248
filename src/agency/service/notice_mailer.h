#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "agency/tasks/disruption_row.h"
#include "platform/base/instant.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// What an email adds about the `count` other disruptions that it stands for, of which these are the
// newest: their texts, or as many titles as fit, and how many it leaves out.
std::string earlier_disruptions_text(std::span<bureau::disruption_row const>,
                                     std::uint64_t count,
                                     bool is_chinese,
                                     std::size_t bytes_max);

// Hands the notification emails that are due to the outbox, at least once each, and returns how
// long to wait before the next call. Only confirmed addresses get email. Blocks; does not throw.
milliseconds send_notice_emails(api::agency_cloud&);

}  // namespace chepiao::agency
