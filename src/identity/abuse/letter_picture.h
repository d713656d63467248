#pragma once

#include <string>
#include <string_view>

#include "platform/base/rng.h"

namespace chepiao {

// Letters and digits that nobody mistakes for each other, also when they lean.
constexpr auto kPictureLetters = std::string_view{"ACEFHJKLMNPRTUVXY347"};
constexpr auto kPictureLength = 5;

// A text of them, drawn by chance.
std::string new_picture_text(rng&);

// The text as people can read it and programs not so easily: bent, leaning, crossed by lines; a PNG
// of some 4 KB. Takes milliseconds. Throws std::runtime_error when there is no font.
std::string draw_letters(std::string_view text, rng&);

}  // namespace chepiao
