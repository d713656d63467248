#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "retail/payment/provider.h"

namespace chepiao::payment {

// Where our books and a provider's bill of a day disagree.
struct difference {
  enum class kind : std::uint8_t {
    only_here,   // we count on money, or on a payout, that the provider does not know
    only_there,  // the provider moved money that we know nothing of
    another_amount,
  };
  kind is{};
  bill_line ours;    // meaningless for only_there
  bill_line theirs;  // meaningless for only_here
};

// Sorted by payment and payout; references are not compared, since a payout has one on each side.
std::vector<difference> differences(std::vector<bill_line> ours, std::vector<bill_line> theirs);

// "only in our books: <payment> 12.00 CNY"
std::string to_text(difference const&);

}  // namespace chepiao::payment
