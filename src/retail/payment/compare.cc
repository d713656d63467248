#include "retail/payment/compare.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include <fmt/format.h>

namespace chepiao::payment {
namespace {

auto rank(bill_line const& line) {
  return std::tuple{line.payment, line.payout};
}

std::string amount_text(bill_line const& line) {
  return fmt::format("{} {}", count(line.amount), line.money.text());
}

}  // namespace

std::vector<difference> differences(std::vector<bill_line> ours, std::vector<bill_line> theirs) {
  using kind = difference::kind;
  auto const earlier = [](auto const& a, auto const& b) { return rank(a) < rank(b); };
  std::ranges::sort(ours, earlier);
  std::ranges::sort(theirs, earlier);
  auto out = std::vector<difference>{};
  auto here = ours.begin();
  auto there = theirs.begin();
  while (here != ours.end() || there != theirs.end()) {
    if (there == theirs.end() || (here != ours.end() && earlier(*here, *there))) {
      out.push_back({.is = kind::only_here, .ours = *here++, .theirs = {}});
    } else if (here == ours.end() || earlier(*there, *here)) {
      out.push_back({.is = kind::only_there, .ours = {}, .theirs = *there++});
    } else {
      if (here->amount != there->amount || here->money != there->money) {
        out.push_back({.is = kind::another_amount, .ours = *here, .theirs = *there});
      }
      ++here;
      ++there;
    }
  }
  return out;
}

std::string to_text(difference const& d) {
  using kind = difference::kind;
  auto const& line = d.is == kind::only_there ? d.theirs : d.ours;
  auto const what = line.payout == 0
                        ? "payment " + to_text(line.payment)
                        : fmt::format("payout {}-{}", to_text(line.payment), line.payout);
  switch (d.is) {
    case kind::only_here:
      return fmt::format("{}, {}: not in the bill", what, amount_text(line));
    case kind::only_there:
      return fmt::format("{}, {}: not in our ledger", what, amount_text(line));
    case kind::another_amount:
      return fmt::format("{}: {} here, {} in the bill", what, amount_text(d.ours),
                         amount_text(d.theirs));
  }
  return what;
}

}  // namespace chepiao::payment
