#pragma once

#include <bitset>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agency/dispatch/task.h"

namespace chepiao::offices {

std::string_view name_of(agency::task_type);  // "book_pnr"
std::optional<agency::task_type> task_type_named(std::string_view);
std::string words_of(std::bitset<agency::kTaskTypes> const&);  // with blanks between them

std::vector<std::string_view> feature_names(agency::feature_set);
agency::feature_set feature_named(std::string_view);  // empty for an unknown name

}  // namespace chepiao::offices
