#pragma once

#include <optional>
#include <string>

#include "notify/outbox/mail_address.h"
#include "notify/outbox/smtp_carrier.h"
#include "platform/base/io.h"
#include "server/settings/mail_settings.h"

// The mail settings in the form that the outbox takes. Both functions throw std::invalid_argument
// for settings that are wrong.

namespace chepiao::app {

// Nothing if email is written to a folder, or is off.
std::optional<outbound::smtp_server> smtp_server_of(mail_settings const&,
                                                    io&,
                                                    outbound::caller&,
                                                    clock const&);
outbound::mail_address sender_of(mail_settings const&);

}  // namespace chepiao::app
