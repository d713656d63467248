#pragma once

#include <span>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/language.h"
#include "platform/base/money.h"
#include "platform/base/tax.h"

namespace chepiao {

// One line for each country and rate, in the order of their first lines.
std::vector<tax_line> sums_by_rate(std::span<tax_line const>);

// A label and an amount: "Includes 7.0 % VAT (DE)" and "EUR 0.65".
using printed_tax = std::pair<std::string, std::string>;

// The tax in these lines as a ticket or receipt prints it: a row for each country and rate.
// Rates of 0 and rates without an amount are left out.
std::vector<printed_tax> included_taxes(std::span<tax_line const>, currency, language);

}  // namespace chepiao
