#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

// Search keys for the names of places. Two spellings name the same place when they share a key.

namespace chepiao {

// The words of a text in lower case, at normal width, without accents or punctuation, and in
// simplified characters.
std::vector<std::string> place_words_of(std::string_view text);

// The words run together, in each usual spelling: "Sankt Pölten" has "sanktpolten", "stpolten",
// "sanktpoelten" and "stpoelten". None for a text without letters or digits.
std::vector<std::string> place_keys(std::string_view text);

// What remains of those keys that end or begin with a word for a station, such as 站.
std::vector<std::string> without_station_word(std::span<std::string const> keys);

// What remains of those keys that end with 市.
std::vector<std::string> without_city_word(std::span<std::string const> keys);

// One bit for each character in a key. A typing error sets at most one bit and clears at most one,
// which rules out most keys far faster than their edit distance does.
std::uint64_t character_bits(std::string_view key);

// How many typing errors a key of this length can have and still be recognised.
std::size_t typing_errors_max(std::string_view key);

}  // namespace chepiao
