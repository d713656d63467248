#include "server/wiring/demo_wording.h"

#include <map>
#include <string>
#include <vector>

#include <boost/json/parse.hpp>

#include "back_office/shop/wording_store.h"
#include "platform/base/check.h"
#include "platform/i18n/operator_translations.h"
#include "platform/i18n/operator_wording.h"

namespace chepiao::app {

void seed_wording(wording_store& store, std::string_view json) {
  auto const given = boost::json::parse(json);
  if (current_wording()->languages.empty()) {
    auto languages = std::vector<language>{};
    for (auto const& code : given.at("languages").as_array()) {
      languages.push_back(parse_language(code.as_string()).value());
    }
    store.set_languages(languages);
  }
  auto by_language = std::map<language, text_map>{};
  for (auto const& source : given.at("translations").as_object()) {
    for (auto const& each : source.value().as_object()) {
      by_language[parse_language(each.key()).value()].emplace(
          std::string{source.key()}, std::string{each.value().as_string()});
    }
  }
  for (auto const& [in, texts] : by_language) {
    if (!current_translations(in)->empty()) continue;
    auto const is_stored = store.translate(in, texts);
    CHECK(is_stored);
  }
}

}  // namespace chepiao::app
