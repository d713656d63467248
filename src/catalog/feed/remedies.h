#pragma once

#include <optional>
#include <span>
#include <string_view>

namespace chepiao {

// A sentence about a finding or an unusable feed, in English and Chinese.
struct import_words {
  std::string_view en;
  std::string_view zh;
};

// The remedy for a finding's reason or an unusable_feed's code; nothing when none is needed.
std::optional<import_words> remedy_for(std::string_view code);

// What is wrong, for the same codes.
std::optional<import_words> meaning_of(std::string_view code);

// A row of the tables behind these two.
struct coded_words {
  std::string_view codes;  // separated by spaces
  import_words words;
};

std::optional<import_words> words_for(std::span<coded_words const>, std::string_view code);

}  // namespace chepiao
