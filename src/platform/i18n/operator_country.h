#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "platform/base/language.h"

// The operator's country, for code that has no catalog at hand. Like the wording, it belongs to the
// process, which serves one operator. Any thread.

namespace chepiao {

// That of the catalog in force (catalog_snapshot::country); China until a server sets it.
std::string operator_country();
void use_operator_country(std::string_view);

// What a shop there offers unless the operator chooses: the country's language, if there are texts
// in it, and English.
std::vector<language> languages_of_operator_country();

}  // namespace chepiao
