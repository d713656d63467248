#include "platform/i18n/operator_translations.h"

#include <array>
#include <mutex>
#include <utility>

#include <unicode/uchar.h>
#include <unicode/uscript.h>

#include "platform/i18n/translator.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

struct translation_slot {
  std::mutex mutex;
  std::shared_ptr<text_map const> value = std::make_shared<text_map const>();
};

translation_slot& translations_in_force(language in) {
  static auto slots = std::array<translation_slot, kLanguages.size()>{};
  return slots.at(std::to_underlying(in));
}

}  // namespace

std::shared_ptr<text_map const> current_translations(language in) {
  auto& slot = translations_in_force(in);
  auto const lock = std::lock_guard{slot.mutex};
  return slot.value;
}

void use_translations(language in, text_map texts) {
  auto next = std::make_shared<text_map const>(std::move(texts));
  auto& slot = translations_in_force(in);
  auto const lock = std::lock_guard{slot.mutex};
  slot.value.swap(next);
}

std::optional<std::string> translation_of(std::string_view source, language in) {
  auto const all = current_translations(in);
  auto const found = all->find(source);
  return found == all->end() ? std::nullopt : std::optional{found->second};
}

std::string translated(std::string_view source, language in) {
  return translation_of(source, in).value_or(std::string{source});
}

// Timetables and orders hold copies of the built-in names, so these are known by their text.
std::optional<std::string> built_in_name_in(std::string_view stored, language in) {
  constexpr auto kPart = std::string_view{"names."};
  auto const& texts = built_in_texts(in == language::zh ? language::zh : language::en);
  for (auto at = texts.lower_bound(kPart); at != texts.end() && at->first.starts_with(kPart);
       ++at) {
    if (at->second == stored) return translator{in}(at->first);
  }
  return std::nullopt;
}

std::string_view untranslated_place(std::string_view local, std::string_view english, language in) {
  auto const is_local = in == language::zh || (in != language::en && is_in_latin_script(local));
  return is_local ? local : source_text(local, english);
}

bool is_in_latin_script(std::string_view text) {
  while (auto const next = take_code_point(text)) {
    auto const c = static_cast<UChar32>(*next);
    if (u_isalpha(c) && !uscript_hasScript(c, USCRIPT_LATIN)) return false;
  }
  return true;
}

}  // namespace chepiao
