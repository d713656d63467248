#include "platform/i18n/operator_wording.h"

#include <mutex>

#include "platform/i18n/operator_country.h"

namespace chepiao {
namespace {

struct wording_slot {
  std::mutex mutex;
  std::shared_ptr<operator_wording const> value = std::make_shared<operator_wording const>();
};

wording_slot& wording_in_force() {
  static auto slot = wording_slot{};
  return slot;
}

}  // namespace

std::shared_ptr<operator_wording const> current_wording() {
  auto& slot = wording_in_force();
  auto const lock = std::lock_guard{slot.mutex};
  return slot.value;
}

void use_wording(operator_wording wording) {
  auto next = std::make_shared<operator_wording const>(std::move(wording));
  auto& slot = wording_in_force();
  auto const lock = std::lock_guard{slot.mutex};
  slot.value.swap(next);
}

std::vector<language> offered_languages() {
  auto const wording = current_wording();
  return wording->languages.empty() ? languages_of_operator_country() : wording->languages;
}

language default_language() {
  return offered_languages().front();
}

language default_staff_language() {
  auto const uses_chinese =
      languages_of_operator_country().front() == language::zh || default_language() == language::zh;
  return uses_chinese ? language::zh : language::en;
}

std::optional<placeholder_problem> check_placeholders(std::string_view key,
                                                      std::string_view original,
                                                      std::string_view text) {
  auto wanted = placeholders_in(original);
  auto given = placeholders_in(text);
  if (key.ends_with("_one")) {
    wanted.erase("count");
    given.erase("count");
  }
  for (auto const& name : given) {
    if (!wanted.contains(name)) return placeholder_problem{.name = name};
  }
  for (auto const& name : wanted) {
    if (!given.contains(name)) return placeholder_problem{.name = name, .is_missing = true};
  }
  return std::nullopt;
}

}  // namespace chepiao
