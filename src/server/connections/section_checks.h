#pragma once

#include <string>

#include "platform/http_client/dialer.h"
#include "server/connections/section_readers.h"

namespace chepiao::app::connections {

struct test_options {
  bool calls_service = true;  // false: a site or a payment provider is only parsed
  std::string send_to = {};   // the recipient of a test email or text message
  bool is_saved = false;      // next, if the test passes
};

// Test of a section's values against the service that they name. Blocks, and logs a failure.
// Refusals: connection_invalid, connection_test_failed.
checked<void> test_section(section const&,
                           field_values const&,
                           test_options const&,
                           outbound::dialer&,
                           reader_context const&);

}  // namespace chepiao::app::connections
