#pragma once

#include <array>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/i18n/text_catalog.h"

namespace chepiao {

// The languages that the operator offers, and its own versions of built-in texts.
struct operator_wording {
  std::vector<language> languages = {};  // empty: those of the operator's country
  std::array<text_map, kLanguages.size()> reworded = {};

  text_map& texts(language in) { return reworded.at(std::to_underlying(in)); }
  text_map const& texts(language in) const { return reworded.at(std::to_underlying(in)); }
};

// The wording in force. It belongs to the process, which serves one operator. Any thread.
std::shared_ptr<operator_wording const> current_wording();
void use_wording(operator_wording);
// Never empty. The first is the default.
std::vector<language> offered_languages();
language default_language();
// The default of what exists only in Chinese and English, such as files for staff.
language default_staff_language();

struct placeholder_problem {
  std::string name;
  bool is_missing = false;  // or else the original does not have it
};

// Why `text` cannot stand for the original under that key. A singular may leave out or add {count}.
std::optional<placeholder_problem> check_placeholders(std::string_view key,
                                                      std::string_view original,
                                                      std::string_view text);

}  // namespace chepiao
