#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "platform/i18n/text_catalog.h"

// The operator's translations of its own texts: products, stations, pages and so on. They are found
// by their source text, since timetables and orders hold copies of it and no key. Like the wording,
// they belong to the process. Any thread.

namespace chepiao {

// Of any translation but a page's.
inline constexpr auto kShortTranslationBytesMax = std::size_t{1'000};

// What a text is translated from: its English version, or else the only one.
constexpr std::string_view source_text(std::string_view local, std::string_view english) {
  return english.empty() ? local : english;
}

// By source. Never null, and the same object until the language's translations change.
std::shared_ptr<text_map const> current_translations(language);
void use_translations(language, text_map);

std::optional<std::string> translation_of(std::string_view source, language);
// For a text with one version, such as the operator's name: its translation, or else itself.
std::string translated(std::string_view source, language);

// What a reader sees of a name or description without the operator's translation. Nothing unless it
// is a built-in name, such as that of a class.
std::optional<std::string> built_in_name_in(std::string_view stored, language);
// The same of a station or city: the local name, if the reader knows its script.
std::string_view untranslated_place(std::string_view local, std::string_view english, language);

bool is_in_latin_script(std::string_view);

}  // namespace chepiao
