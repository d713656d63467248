#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "notify/outbox/letter.h"

namespace chepiao::outbound {

struct mail_attachment {
  std::string name;
  std::string type;
  std::string bytes;
};

struct letter_text {
  std::string subject;
  std::string plain;
  std::string html;          // the same words; nothing is loaded from anywhere
  std::string picture = {};  // a PNG that is shown below them
  std::optional<mail_attachment> attachment = {};
};

// The name of a fact that its template wants and that is not there; nothing when all is well.
std::optional<std::string> missing_fact(letter const&);

// What the letter says. Facts are text, never markup, whatever they contain.
letter_text text_of(letter const&, std::string_view sender_name);

}  // namespace chepiao::outbound
