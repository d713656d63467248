#pragma once

#include "platform/render/table.h"

namespace chepiao::sheets {

// In digits.
constexpr int width_of(column const& c) {
  if (c.width > 0) {
    return c.width;
  }
  switch (c.is) {
    case kind::text:
      return 16;
    case kind::count:
      return 9;
    case kind::money:
      return 14;
    case kind::time:
      return 20;
    case kind::percent:
      return 9;
  }
  return 16;
}

}  // namespace chepiao::sheets
