#include "retail/payment/lost_payments.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <utility>
#include <variant>

#include "platform/journal/last_row_by.h"
#include "retail/payment/bill_days.h"
#include "retail/payment/troubles.h"
#include "sales/event/record.h"

namespace chepiao::payment {
namespace {

using steady_time = std::chrono::steady_clock::time_point;
using bill_or_trouble = std::expected<std::vector<bill_line>, trouble>;

bill_or_trouble read_bill_by(steady_time deadline, provider& from, service_day day) {
  auto promise = std::promise<bill_or_trouble>{};
  auto answer = promise.get_future();
  from.bill(day, [promise = std::move(promise)](bill_or_trouble got) mutable {
    promise.set_value(std::move(got));
  });
  if (answer.wait_until(deadline) != std::future_status::ready) {
    return silence("the time for asking ran out");
  }
  return answer.get();
}

lost_payments read_bills(brand by,
                         provider& from,
                         lost_payment_search const& search,
                         steady_time deadline) {
  // A payment page that the old server opened may be used later.
  auto const end = std::max(search.from, std::min(search.now, search.until + 2 * kTimeToPay));
  auto out =
      lost_payments{.by = by, .first = bill_day_of(by, search.from), .last = bill_day_of(by, end)};
  for (auto day = out.first; day <= out.last; day = day + 1) {
    auto const ready = bill_ready_at(by, day);
    auto lines = ready <= search.now ? read_bill_by(deadline, from, day)
                                     : bill_or_trouble{silence("that day's bill is ready at " +
                                                               to_rfc3339(ready, seconds{0}))};
    if (!lines) {
      out.unread_from = day;
      out.why_unread = std::move(lines.error().said);
      break;
    }
    for (auto& each : *lines) {
      out.lines.push_back({std::move(each), day});
    }
  }
  return out;
}

struct recorded_payments {
  std::set<payment_id> begun;
  std::set<std::pair<payment_id, std::uint32_t>> moved;  // numbered as in a bill_line

  void add(event const& what) {
    if (auto const* const opened = std::get_if<payment_begun>(&what)) {
      begun.insert(opened->payment);
    } else if (auto const* const paid = std::get_if<payment_received>(&what)) {
      moved.emplace(paid->payment, 0);
    } else if (auto const* const refund = std::get_if<payout_settled>(&what)) {
      moved.emplace(refund->payment, refund->number);
    }
  }
};

// The journal learns of money after the provider has moved it, so earlier rows do not matter.
recorded_payments payments_recorded_since(journal::log& sales, instant since) {
  auto out = recorded_payments{};
  sales.read_after(journal::last_row_by(sales, since), [&](journal::row const& row) {
    if (row.kind != journal::row_kind::data) {
      return;
    }
    for (auto const& decision : decode(row.payload)) {
      for (auto const& each : decision.events) {
        out.add(each);
      }
    }
  });
  return out;
}

}  // namespace

std::vector<lost_payments> find_lost_payments(providers const& all,
                                              lost_payment_search const& search) {
  auto const deadline = std::chrono::steady_clock::now() + search.timeout;
  auto reading = std::vector<std::future<lost_payments>>{};
  for (auto i = std::size_t{0}; i < all.size(); ++i) {
    if (all[i]) {
      reading.push_back(std::async(std::launch::async, [&, i] {
        return read_bills(static_cast<brand>(i), *all[i], search, deadline);
      }));
    }
  }
  auto out = std::vector<lost_payments>{};
  out.reserve(reading.size());
  for (auto& each : reading) {
    out.push_back(each.get());
  }
  if (std::ranges::all_of(out, [](lost_payments const& each) { return each.lines.empty(); })) {
    return out;
  }
  auto const known = payments_recorded_since(search.sales, search.from - kLostPaymentsLookBack);
  for (auto& each : out) {
    std::erase_if(each.lines, [&](lost_line const& line) {
      return known.moved.contains({line.payment, line.payout}) ||
             (line.payout == 0 && search.paid_top_ups.contains(line.payment));
    });
    for (auto& line : each.lines) {
      line.is_begun = line.payout == 0 && known.begun.contains(line.payment);
    }
  }
  return out;
}

}  // namespace chepiao::payment
