#include "retail/payment/reversal_check.h"

#include <algorithm>
#include <future>
#include <limits>
#include <map>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/base/await_result.h"
#include "retail/payment/payment_counter.h"
#include "retail/payment/reversal_names.h"

namespace chepiao::payment {
namespace {

using reversal_list = std::expected<std::vector<reversal_report>, trouble>;

constexpr auto kReversalsNamed = std::size_t{10};
constexpr auto kStoredPerPage = std::size_t{1000};

reversal_list fetch_reversals(provider& from, instant since) {
  auto listed = std::promise<reversal_list>{};
  from.list_reversals(since, [&](reversal_list got) { listed.set_value(std::move(got)); });
  return listed.get_future().get();
}

template <typename Visit>
void visit_stored(order_store& store, payment_method method, Visit visit) {
  auto page = store.reversals(std::numeric_limits<std::int64_t>::max(), kStoredPerPage);
  for (; !page.empty(); page = store.reversals(page.back().number, kStoredPerPage)) {
    for (auto const& each : page) {
      if (each.method == method) {
        visit(each);
      }
    }
  }
}

std::string describe_reversal(payment_id payment, currency money, reversal const& what) {
  return fmt::format("{} {} of payment {}, {} {}, {}", reversal_name(what.kind), what.reference,
                     to_text(payment), count(what.amount), money.text(), reversal_name(what.state));
}

void append_section(std::string& out, std::string_view title, std::vector<std::string> const& all) {
  for (auto i = std::size_t{0}; i < std::min(all.size(), kReversalsNamed); ++i) {
    out += i == 0 ? fmt::format("; {} {}: ", all.size(), title) : "; ";
    out += all[i];
  }
  out += all.size() > kReversalsNamed ? " ..." : "";
}

}  // namespace

reversal_summary check_reversals(
    provider& from, brand by, order_store& store, top_up_book* top_ups, instant since) {
  auto const listed = fetch_reversals(from, since - kRefundsCanFailFor);
  if (!listed) {
    return {.agrees = false, .text = "; no list of reversals: " + listed.error().said};
  }
  auto unmatched = std::map<std::string_view, reversal_report const*>{};
  for (auto const& each : *listed) {
    if (each.payment) {
      unmatched.emplace(each.what.reference, &each);
    }
  }
  auto recorded = std::vector<std::string>{};
  auto missing = std::vector<std::string>{};
  visit_stored(store, api::method_of(by), [&](stored_reversal const& ours) {
    if (ours.what.as_of >= since) {
      recorded.push_back(describe_reversal(ours.payment, ours.money, ours.what));
    }
    if (auto const theirs = unmatched.extract(ours.what.reference);
        theirs && theirs.mapped()->what.state != ours.what.state &&
        ours.what.reason != kPaidByHand) {
      missing.push_back(describe_reversal(ours.payment, ours.money, theirs.mapped()->what));
    }
  });
  // A reversal of a payment that the engine has forgotten is never recorded, and must not fail the
  // job for a year. A refund's failure has no date of its own, so it is always reported.
  for (auto const& [reference, theirs] : unmatched) {
    auto const book = [&, report = theirs](auto done) {
      top_ups->reverse(by, *report, std::move(done));
    };
    if (top_ups != nullptr && await_result<void>(book)) continue;
    if (theirs->created_at >= since || theirs->what.kind == reversal_kind::failed_refund) {
      missing.push_back(describe_reversal(*theirs->payment, theirs->money, theirs->what));
    }
  }
  auto out = reversal_summary{.agrees = missing.empty(), .text = {}};
  append_section(out.text, "reversals not in our ledger", missing);
  append_section(out.text, "reversals recorded", recorded);
  return out;
}

}  // namespace chepiao::payment
