#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "platform/crypto/key_ring.h"

// The keyed hashes under which travellers and phone numbers are indexed. They are stored, so a
// change to what is hashed needs a migration that clears them.

namespace chepiao {

// Ignores case, width, Latin accents, punctuation, and the order and spacing of words. It does so
// by sorting the letters, so anagrams share a key: confirm each hit with is_same_name.
std::int64_t name_search_key(key_ring const&, std::string_view name);

// Whether one name is the words of the other in some order: "WANG/XIAO MING" and "Xiaoming Wang".
bool is_same_name(std::string_view, std::string_view);

// The keys under which a name is indexed by its words, and those that it must all have to match
// what was typed. Müller, Mueller and Muller are one word. The surname and the given name of a
// Chinese name are words too.
std::vector<std::int64_t> stored_word_keys(key_ring const&, std::string_view name);
std::vector<std::int64_t> typed_word_keys(key_ring const&, std::string_view typed);

// Of a document number in normal form, whatever the type of document.
std::int64_t number_search_key(key_ring const&, std::string_view normal);

std::int64_t phone_search_key(key_ring const&, std::string_view e164);

}  // namespace chepiao
