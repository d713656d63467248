#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace chepiao::reports {

enum class sold_kind : std::uint8_t { fare, extra, pass, gift_card, pass_ride };

// One unit of a product.
struct product_line {
  sold_kind kind{};
  std::string code;  // empty: the standard fare
  std::int64_t amount = 0;
};

// What a ticket or a card consists of. The amounts add up to its price.
struct sold_products {
  std::string passenger{};  // the code of a type; empty for a gift card
  std::vector<product_line> lines{};
};

}  // namespace chepiao::reports
