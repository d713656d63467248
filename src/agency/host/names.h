#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "agency/host/pnr.h"

namespace chepiao::host {

// Names as agencies type them: "1张三1李四CHD", or "2ZHANG/JIAN/QIANG" for two of one family. CHD
// is a child, STU a student, DIS somebody disabled; MR, MRS and MS say nothing. Nothing for what is
// not of that form.
std::optional<std::vector<person>> people_in(std::string_view);

// As the core knows the name: "ZHANG JIAN".
std::string plain_name(std::string_view);

}  // namespace chepiao::host
