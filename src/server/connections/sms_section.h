#pragma once

#include <optional>
#include <string>

#include "notify/push/sms_providers.h"
#include "server/connections/section_readers.h"

// The `sms` section of the go-live settings. For wrong values these throw, as the other readers do.
namespace chepiao::app::connections {

outbound::sms_service read_sms(field_values const&, channels::sms_dependencies const&);

// That some country is allowed, and each has its templates. Stored values may fail this.
void check_sms_countries(field_values const&);

// Sends a code that opens nothing, and a sample with each other template that the provider has for
// the number. Blocks. Returns the cause if one fails.
std::optional<std::string> send_test_sms(outbound::sms_service const&,
                                         field_values const&,
                                         std::string const& typed_number,
                                         reader_context const&);

}  // namespace chepiao::app::connections
