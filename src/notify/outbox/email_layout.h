#pragma once

#include <string_view>

#include "notify/outbox/letter_text.h"

namespace chepiao::outbound {

// The content as plain text and as HTML, between the sender's header and footer.
letter_text lay_out(email_content const&, language, std::string_view sender, email_brand const&);

}  // namespace chepiao::outbound
