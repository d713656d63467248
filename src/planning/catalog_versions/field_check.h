#pragma once

#include <initializer_list>
#include <string>
#include <vector>

// Names the fields in which two items of a catalog differ.

namespace chepiao {

using field_list = std::vector<std::string>;

struct field_check {
  char const* name;
  bool is_same;
};

inline field_list differing(std::initializer_list<field_check> checks) {
  auto out = field_list{};
  for (auto const& each : checks) {
    if (!each.is_same) {
      out.emplace_back(each.name);
    }
  }
  return out;
}

}  // namespace chepiao
