// The voucher report: the movements of the ledger's account of vouchers, and its balance.
#include <array>
#include <utility>
#include <vector>

#include "back_office/reports/report_fields.h"
#include "back_office/reports/report_parts.h"
#include "back_office/reports/voucher_sums.h"
#include "platform/base/enum_table.h"
#include "platform/db/values.h"

namespace chepiao::reports {
namespace {

// In the order of voucher_movement.
constexpr auto kMovementFields =
    std::array{fields::kGiftCards, fields::kGoodwill, fields::kCredited, fields::kReturned,
               fields::kRedeemed,  fields::kVoided,   fields::kImported};
static_assert(kMovementFields.size() == kEnumCount<voucher_movement>);
// Newer columns come after it, so that those of the files keep their places.
constexpr auto kOutstandingColumn = std::to_underlying(voucher_movement::imported);

struct voucher_movements {
  std::array<std::int64_t, kMovementFields.size()> amounts{};
  std::int64_t net = 0;

  void add(voucher_movement movement, std::int64_t amount) {
    amounts.at(std::to_underlying(movement)) += amount;
    auto const lowers =
        movement == voucher_movement::redeemed || movement == voucher_movement::voided;
    net += lowers ? -amount : amount;
  }
  report_row cells(std::int64_t outstanding) const {
    auto out = report_row(amounts.begin(), amounts.end());
    out.emplace(out.begin() + kOutstandingColumn, outstanding);
    return out;
  }
};

}  // namespace

result<void> build_vouchers(report_sources const& from,
                            report_request const& request,
                            report& out) {
  auto const periods = periods_of(request.days, request.period);
  auto sums = std::vector<voucher_movements>(periods.size());
  auto earlier = voucher_movements{};
  auto total = voucher_movements{};
  auto row = from.db.prepare(
      "SELECT day, movement, amount FROM voucher_days WHERE currency = ? AND day <= ?");
  for (fill(row, out.money, request.days.until.days); row.step();) {
    auto const day = service_day{value_at<std::int32_t>(row, 0)};
    auto const movement = value_at<voucher_movement>(row, 1);
    if (day < request.days.from) {
      earlier.add(movement, row.integer(2));
    } else {
      sums[period_index(periods, day)].add(movement, row.integer(2));
      total.add(movement, row.integer(2));
    }
  }
  out.totals.fields.assign(kMovementFields.begin(), kMovementFields.end());
  out.totals.fields.insert(out.totals.fields.begin() + kOutstandingColumn, fields::kOutstanding);
  out.series = period_table(out.totals.fields);
  auto outstanding = earlier.net;
  for (auto i = std::size_t{0}; i < periods.size(); ++i) {
    outstanding += sums[i].net;
    add_period_row(out.series, periods[i], sums[i].cells(outstanding));
  }
  out.totals.rows = {total.cells(outstanding)};
  return set_page(out, out.series, request);
}

}  // namespace chepiao::reports
