#include "retail/payment/bill_check.h"

#include <algorithm>
#include <future>
#include <iterator>
#include <stdexcept>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/base/await_result.h"
#include "retail/payment/bill_days.h"
#include "retail/payment/compare.h"
#include "retail/payment/payment_counter.h"
#include "retail/payment/reversal_check.h"

namespace chepiao::app {
namespace {

using payment::bill_line;
using payment::difference;
using bill = std::expected<std::vector<bill_line>, payment::trouble>;

constexpr auto kShown = std::size_t{10};
// We may hear of money a day after it was moved, and an hour.
constexpr auto kEarlierBills = 2;

// A refund on the provider's platform stays in it, as a difference, only if it cannot be recorded.
bill fetch(bill_check const& with, payment::brand by, service_day day) {
  auto told = std::promise<bill>{};
  with.providers[std::to_underlying(by)]->bill(
      day, [&](bill lines) { told.set_value(std::move(lines)); });
  auto out = told.get_future().get();
  if (out && with.till != nullptr) {
    std::erase_if(*out, [&](bill_line const& line) {
      return line.reversal && await_result<void>([&](auto done) {
               with.till->report(by, *line.reversal, std::move(done));
             });
    });
  }
  return out;
}

std::vector<bill_line> lines_of(std::vector<provider_move> const& moves) {
  auto out = std::vector<bill_line>{};
  out.reserve(moves.size());
  for (auto const& each : moves) {
    out.push_back({.payment = each.payment,
                   .payout = each.payout,
                   .amount = each.amount,
                   .money = each.money,
                   .reference = {}});
  }
  return out;
}

std::vector<bill_line> our_lines(bill_check const& with,
                                 payment::brand by,
                                 instant from,
                                 instant until) {
  auto out = lines_of(with.books.moved_by(api::method_of(by), from, until));
  if (with.top_ups != nullptr) {
    std::ranges::move(with.top_ups->credited(by, from, until), std::back_inserter(out));
  }
  return out;
}

struct verdict {
  bool is_good = false;
  std::string text;
};

verdict told(std::size_t lines, std::vector<difference> const& all) {
  if (all.empty()) {
    return {.is_good = true, .text = fmt::format("{} lines, all agree", lines)};
  }
  auto out = fmt::format("{} lines, {} differ", lines, all.size());
  for (auto i = std::size_t{0}; i < std::min(all.size(), kShown); ++i) {
    out += (i == 0 ? ": " : "; ") + to_text(all[i]);
  }
  return {.is_good = false, .text = out + (all.size() > kShown ? " ..." : "")};
}

// What the provider moved that day we know by now; what we learned of that day stands on its bill,
// or on one of the days before.
verdict compare(bill_check const& with, payment::brand by, service_day day) {
  auto const start = payment::bill_day_start(by, day);
  auto theirs = fetch(with, by, day);
  if (!theirs) {
    return {.is_good = false, .text = "no bill: " + theirs.error().said};
  }
  auto const lines = theirs->size();
  auto out = differences(our_lines(with, by, start, with.time.now()), *theirs);
  std::erase_if(out, [](difference const& d) { return d.is == difference::kind::only_here; });
  for (auto back = 1; back <= kEarlierBills; ++back) {
    auto earlier = fetch(with, by, day + -back);
    if (!earlier) {
      return {.is_good = false, .text = "no bill: " + earlier.error().said};
    }
    std::ranges::move(*earlier, std::back_inserter(*theirs));
  }
  auto const ours = our_lines(with, by, start, payment::bill_day_start(by, day + 1));
  for (auto& each : differences(ours, std::move(*theirs))) {
    if (each.is == difference::kind::only_here) {
      out.push_back(std::move(each));
    }
  }
  return told(lines, out);
}

}  // namespace

std::string bill_check::run() const {
  auto text = std::string{};
  auto is_good = true;
  for (auto i = std::size_t{0}; i < payment::kBrands; ++i) {
    if (!providers[i]) {
      continue;
    }
    auto const by = static_cast<payment::brand>(i);
    auto const day = payment::bill_day_of(by, time.now()) + -1;
    auto const found = compare(*this, by, day);
    auto const reversals = payment::check_reversals(*providers[i], by, books, top_ups,
                                                    payment::bill_day_start(by, day));
    is_good = is_good && found.is_good && reversals.agrees;
    text += fmt::format("{}{} {}: {}{}", text.empty() ? "" : "; ", name_of(by), to_text(day),
                        found.text, reversals.text);
  }
  if (!is_good) {
    throw std::runtime_error{text};
  }
  return text;
}

}  // namespace chepiao::app
