#pragma once

#include <optional>
#include <string>

#include "notify/push/sms_providers.h"
#include "server/connections/section_readers.h"

// The `sms` section of the go-live settings. For wrong values these throw, as the other readers do.
namespace chepiao::app::connections {

outbound::sms_service read_sms(field_values const&, channels::sms_dependencies const&);

// Sends a code that opens nothing, because a provider may send only approved templates. Blocks.
// Returns the cause if it fails.
std::optional<std::string> send_test_sms(outbound::sms_service const&,
                                         std::string const& typed_number,
                                         reader_context const&);

}  // namespace chepiao::app::connections
