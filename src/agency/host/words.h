#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

namespace chepiao::host {

// Small pieces of what is typed.

// Between the separators, without blanks at their ends; empty ones included.
std::vector<std::string_view> pieces(std::string_view text, char separator);
// Up to six digits and nothing else.
std::optional<int> number_in(std::string_view);
// Takes the word off the front, if it is there and ends there, and what separates it from the rest.
bool take_word(std::string_view& text, std::string_view word);
// What follows the last "/P" with its digits: the passenger; taken off. 0: none is named.
int take_person(std::string_view& text);
// The same for "/S": the segment.
int take_segment(std::string_view& text);

}  // namespace chepiao::host
