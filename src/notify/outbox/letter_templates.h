#pragma once

#include <string_view>

#include "notify/outbox/letter.h"

namespace chepiao::outbound {

// Paragraphs are parted by an empty line, {name} stands for a fact. A paragraph of its own may be
// "[words](link)", a link to press, or "*code*", something to read off. One that
// begins with "?" is left out unless the letter has all its facts. {#name} stands for a fact
// that is an order number, and shows the short booking reference instead if the email has one.
// In place of words, "@key" names a text of the catalog, in which only placeholders have a meaning.
struct letter_template {
  std::string_view subject;
  std::string_view body;
};

letter_template template_of(letter_kind, language);

}  // namespace chepiao::outbound
