#pragma once

#include <cstddef>
#include <string>
#include <string_view>

// Clean-up of names and numbers that people type or paste. Malformed UTF-8 is kept, so that the
// caller's checks refuse it.

namespace chepiao {

// The number of code points in well-formed UTF-8.
std::size_t character_count(std::string_view);

// A document or phone number without its grouping: no spaces, dashes or invisible characters, and
// with full-width forms and the digits of other scripts as ASCII. Case is kept.
std::string compact_number(std::string_view);

// A name or a line of text without white space at its ends and without characters that have no
// effect on how it reads, such as zero-width spaces. Joiners and variation selectors stay, because
// they are part of the spelling in many scripts. Empty when nothing of it would show.
std::string visible_text(std::string_view);

}  // namespace chepiao
