#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "platform/base/money.h"

// Tax that a price contains, and how it is rounded.

namespace chepiao {

inline constexpr auto kTaxPermilleMax = 500;

struct tax_rate {
  std::string country{};  // ISO 3166-1; empty: the sale is not subject to tax
  std::int32_t permille = 0;
  friend auto operator<=>(tax_rate const&, tax_rate const&) = default;
};

// A part of a price that has one rate.
struct tax_line {
  tax_rate rate{};
  minor_units base{};  // without tax
  minor_units tax{};
  std::uint16_t item = 0;  // 0: the fare or pass; n: the n-th extra

  minor_units gross() const { return base + tax; }
  friend bool operator==(tax_line const&, tax_line const&) = default;
};

// The tax of a ticket or pass as it was sold. Unless it is empty, its lines add up to the price.
struct sale_tax {
  std::vector<tax_line> lines{};  // by item
  tax_rate fees{};                // of what is kept when it is refunded or changed

  bool empty() const { return fees.country.empty(); }
  friend bool operator==(sale_tax const&, sale_tax const&) = default;
};

// Rounded half away from zero.
minor_units without_tax(minor_units gross, std::int32_t permille);

tax_line tax_line_of(tax_rate const&, minor_units gross, std::uint16_t item = 0);

// The lines of an amount that goes back, out of a sale's lines: from the first item, then from the
// next, and within an item in proportion. What is beyond their sum has no tax.
std::vector<tax_line> share_of_lines(std::span<tax_line const>, minor_units amount);

}  // namespace chepiao
