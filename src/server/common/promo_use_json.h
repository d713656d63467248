#pragma once

#include <optional>
#include <string>

#include "platform/text/json_text.h"
#include "sales/event/promo_code.h"

namespace chepiao::api {

// The members "promo_code" and "discount" of an order or a quote; nothing without a code.
inline void append_promo_use(std::string& out,
                             std::optional<promo_use> const& use,
                             currency money) {
  if (use) {
    out += ",\"promo_code\":";
    append_quoted(out, use->code);
    out += ",\"discount\":";
    append_money(out, use->discount, money);
  }
}

}  // namespace chepiao::api
