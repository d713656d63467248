#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "back_office/accounting/chart.h"
#include "back_office/records/back_office_db.h"
#include "catalog/timetable/timetable.h"
#include "catalog/timetable/zone_time.h"
#include "platform/base/result.h"

namespace chepiao::accounting {

// A calendar month of the books.
struct book_month {
  struct closing {
    instant at{};
    account_id by{};
  };

  std::chrono::year_month number{};
  date::time_zone const* zone = nullptr;
  bool is_over = false;
  service_day last_day{};  // today while it is running
  std::optional<closing> closed{};

  std::string name() const;  // "2027-01"
  service_day first_day() const;
  instant start_of(service_day day) const { return calendar_day_start(*zone, day); }
};

// The months as they stand at one moment, in back_office.db. Every call blocks, and may throw
// sql::error.
class book_months {
 public:
  // The zone is that of the first closed month, or else of the entries, or else the timetable's.
  book_months(back_office_db&, std::string const& zone_of_entries, timetable const&, instant now);

  // Refusal: invalid_month.
  result<book_month> find(std::string_view name) const;
  // The latest first, back to the month of that day.
  std::vector<book_month> since(std::optional<service_day>) const;
  // Once it is closed, the chart that it was closed with.
  chart chart_of(book_month const&) const;
  // Closing it again changes nothing. Refusals: invalid_month, month_still_running.
  result<book_month> close(std::string_view name, account_id staff);

 private:
  book_month read(std::chrono::year_month) const;

  back_office_db& records_;
  instant now_;
  std::string zone_name_;
  date::time_zone const* zone_;
};

}  // namespace chepiao::accounting
