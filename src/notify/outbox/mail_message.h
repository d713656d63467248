#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "notify/outbox/letter.h"
#include "notify/outbox/letter_text.h"
#include "notify/outbox/mail_address.h"
#include "platform/base/instant.h"

namespace chepiao::outbound {

struct mail_head {
  mail_address from;
  mail_address to;
  instant at{};
  std::string id;  // unique, of letters and digits; the same when a letter is sent again
  language in{};
};

// As it goes over the wire (RFC 5322, MIME): lines of at most 76 characters of ASCII, ended by
// CRLF; the text and the same as HTML.
std::string mail_message(mail_head const&, letter_text const&);

// A header's value in ASCII (RFC 2047), folded. Exposed for tests.
std::string encoded_header(std::string_view text);

}  // namespace chepiao::outbound
