#pragma once

#include <algorithm>
#include <string_view>

#include "platform/http_server/characters.h"

// Header values that are comma-separated lists.

namespace chepiao::http {

// Whether `visit` is true of any member, without the white space around it.
template <typename Visit>
bool any_member(std::string_view list, Visit visit) {
  while (!list.empty()) {
    auto const end = std::min(list.find(','), list.size());
    if (visit(trimmed(list.substr(0, end)))) {
      return true;
    }
    list.remove_prefix(std::min(end + 1, list.size()));
  }
  return false;
}

}  // namespace chepiao::http
