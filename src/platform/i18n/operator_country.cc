#include "platform/i18n/operator_country.h"

#include <mutex>

#include "platform/text/country_code.h"

namespace chepiao {
namespace {

struct country_slot {
  std::mutex mutex;
  std::string code{kChina};
  language spoken = language::zh;
};

country_slot& country_in_force() {
  static auto slot = country_slot{};
  return slot;
}

}  // namespace

std::string operator_country() {
  auto& slot = country_in_force();
  auto const lock = std::lock_guard{slot.mutex};
  return slot.code;
}

void use_operator_country(std::string_view code) {
  auto const spoken = parse_language(main_language_code(code)).value_or(language::en);
  auto& slot = country_in_force();
  auto const lock = std::lock_guard{slot.mutex};
  slot.code = code;
  slot.spoken = spoken;
}

std::vector<language> languages_of_operator_country() {
  auto& slot = country_in_force();
  auto const lock = std::lock_guard{slot.mutex};
  if (slot.spoken == language::en) return {language::en};
  return {slot.spoken, language::en};
}

}  // namespace chepiao
