#include "sales/booking/money/closing.h"

#include <utility>

#include "sales/booking/decide.h"

namespace chepiao {

day_closed closing_of(ledger const& books, service_day day) {
  auto out = day_closed{.day = day, .balances = {}};
  books.visit([&](currency money, ledger_account account, minor_units balance) {
    out.balances.push_back(
        {.money = money, .account = std::to_underlying(account), .balance = balance});
  });
  return out;
}

instant end_of_day(timetable const& schedule, instant at) {
  return schedule.day_start(schedule.today(at) + 1);
}

result<outcome> decide(book const& b, sale const& s, close_day const&, instant now) {
  auto const since = b.unclosed_since();
  if (!since || end_of_day(s.rules.schedule, *since) > now) {
    return outcome{};
  }
  auto out = outcome{.events = {closing_of(b.money_ledger(), s.rules.schedule.today(*since))},
                     .answer = {}};
  auto const oldest = s.rules.schedule.today(now) + -usage_counters::kRememberedDays;
  if (b.habits().has_student_day_before(oldest)) {
    out.events.emplace_back(student_trips_forgotten{oldest});
  }
  return out;
}

}  // namespace chepiao
