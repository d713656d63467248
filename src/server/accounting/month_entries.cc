#include "server/accounting/month_entries.h"

#include <string>
#include <utility>

#include "back_office/accounting/daily_books.h"
#include "back_office/accounting/entry_log.h"
#include "back_office/counter/counter_services.h"
#include "back_office/reporting/reporting_store.h"
#include "server/console/counter/shift_view.h"
#include "server/resellers/account_entries.h"

namespace chepiao::api::books {

using accounting::accounting_entry;

month_entries::month_entries(request_context const& c, accounting::book_month const& month)
    : context_{c}, month_{month}, day_{month.first_day()} {}

accounting_entry const* month_entries::next() {
  while (position_ == entries_.size()) {
    if (day_ > month_.last_day || !status_) return nullptr;
    position_ = 0;
    status_ = read_more();
  }
  return &entries_[position_++];
}

result<void> month_entries::read_more() {
  auto block = context_.sums.read(
      [&](sql::connection& db) { return accounting::read_entry_block(db, day_, block_); });
  block_ = block.number;
  entries_ = std::move(block.entries);
  if (!entries_.empty()) return {};

  auto const begin = month_.start_of(day_);
  auto const end = month_.start_of(day_ + 1);
  add_cash_differences(begin, end);
  TRY(resellers::visit_account_entries(context_, begin, end, [&](accounting_entry each) {
    each.day = day_;
    entries_.push_back(std::move(each));
  }));
  for (auto& each : context_.sums.read(
           [&](sql::connection& db) { return accounting::day_end_entries(db, day_, end); })) {
    entries_.push_back(std::move(each));
  }
  day_ = day_ + 1;
  return {};
}

// A later correction of a count is an entry of its own day.
void month_entries::add_cash_differences(instant begin, instant end) {
  auto const add = [&](instant at, std::int64_t shift, currency money, minor_units surplus) {
    if (surplus == minor_units{}) return;
    entries_.push_back(
        {.at = at,
         .day = day_,
         .kind = accounting::entry_kind::cash_difference,
         .money = money,
         .reference = "shift-" + std::to_string(shift),
         .postings = {{accounting::account_role::cash, surplus},
                      {accounting::account_role::cash_differences, minor_units{} - surplus}}});
  };
  auto& counter = context_.counter;
  for (auto const& each :
       console::with_totals(context_, counter.shifts.closed_between(begin, end))) {
    if (auto const& closed = each.shift.closed) {
      add(closed->at, each.shift.id, each.shift.money, closed->counted - each.expected());
    }
  }
  for (auto const& each : counter.corrections.between(begin, end)) {
    add(each.at, each.shift, each.money, each.counted - each.was);
  }
}

}  // namespace chepiao::api::books
