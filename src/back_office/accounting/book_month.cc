#include "back_office/accounting/book_month.h"

#include <algorithm>
#include <stdexcept>

#include "back_office/accounting/books_basis.h"
#include "back_office/accounting/refusals.h"
#include "platform/db/values.h"

namespace chepiao::accounting {
namespace {

constexpr auto kListedMonthsMax = std::size_t{240};

std::chrono::year_month month_of_day(service_day day) {
  auto const date = std::chrono::year_month_day{std::chrono::sys_days{std::chrono::days{day.days}}};
  return date.year() / date.month();
}

service_day first_day_of(std::chrono::year_month month) {
  return {static_cast<std::int32_t>(std::chrono::sys_days{month / 1}.time_since_epoch().count())};
}

std::string zone_of_books(back_office_db& records, std::string const& otherwise) {
  auto fixed = read_books_basis(records).zone;
  return fixed.empty() ? otherwise : fixed;
}

}  // namespace

std::string book_month::name() const {
  return to_text(first_day()).substr(0, std::string_view{"2027-01"}.size());
}

service_day book_month::first_day() const {
  return first_day_of(number);
}

book_months::book_months(back_office_db& records,
                         std::string const& zone_of_entries,
                         timetable const& schedule,
                         instant now)
    : records_{records},
      now_{now},
      zone_name_{zone_of_books(records,
                               zone_of_entries.empty() ? schedule.operator_zone : zone_of_entries)},
      zone_{find_zone(zone_name_)} {
  if (zone_ == nullptr) throw std::runtime_error{"the books' time zone is unknown: " + zone_name_};
}

book_month book_months::read(std::chrono::year_month number) const {
  auto const today = calendar_day_of(*zone_, now_);
  auto const last = first_day_of(number + std::chrono::months{1}) + -1;
  auto out = book_month{
      .number = number, .zone = zone_, .is_over = last < today, .last_day = std::min(last, today)};
  records_.read([&](sql::connection& db) {
    auto row = db.prepare("SELECT closed_at, closed_by FROM closed_months WHERE month = ?");
    if (!fill(row, out.name()).step()) return;
    auto closed = book_month::closing{};
    read_row(row, closed.at, closed.by);
    out.closed = closed;
  });
  return out;
}

result<book_month> book_months::find(std::string_view name) const {
  auto const first = parse_service_day(std::string{name} + "-01");
  if (!first || first->days < 0 || *first > calendar_day_of(*zone_, now_)) {
    return refuse(refusal_code::invalid_month, "month");
  }
  return read(month_of_day(*first));
}

std::vector<book_month> book_months::since(std::optional<service_day> day) const {
  auto const today = calendar_day_of(*zone_, now_);
  auto const first = month_of_day(std::min(day.value_or(today), today));
  auto out = std::vector<book_month>{};
  for (auto each = month_of_day(today); each >= first && out.size() < kListedMonthsMax;
       each -= std::chrono::months{1}) {
    out.push_back(read(each));
  }
  return out;
}

chart book_months::chart_of(book_month const& month) const {
  return records_.read(
      [&](sql::connection& db) { return read_chart(db, month.closed ? month.name() : ""); });
}

result<book_month> book_months::close(std::string_view name, account_id staff) {
  auto const month = TRY(find(name));
  if (!month.is_over) return refuse(refusal_code::month_still_running);
  records_.write([&](sql::connection& db) {
    auto known = db.prepare("SELECT 1 FROM closed_months WHERE month = ?");
    auto const is_closed = fill(known, month.name()).step();
    known.reset();
    if (is_closed) return;
    run_once(db, "INSERT INTO closed_months VALUES (?, ?, ?, ?)", month.name(), now_, staff,
             zone_name_);
    write_chart(db, read_chart(db), month.name());
  });
  return read(month.number);
}

}  // namespace chepiao::accounting
