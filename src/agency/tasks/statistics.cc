#include "agency/tasks/statistics.h"

#include <array>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "agency/tasks/list_limits.h"
#include "agency/tasks/reading_room.h"
#include "agency/tasks/where.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

constexpr auto kHour = 3'600'000;

std::int64_t hour_of(instant at) {
  return std::chrono::floor<std::chrono::hours>(at).time_since_epoch().count();
}

// A day begins at midnight of the operator; in half hours there is no such thing.
std::string begin_of_day(seconds utc_offset) {
  auto const shift = std::chrono::floor<std::chrono::hours>(utc_offset).count();
  return fmt::format("((hour + {0}) / 24 * 24 - {0}) * {1}", shift, kHour);
}

struct grouping {
  std::string columns;  // NULL where not asked for
  std::string group;
};

grouping group_by(std::bitset<kDimensions> by, seconds utc_offset) {
  auto const has = [&](dimension d) { return by.test(static_cast<std::size_t>(d)); };
  auto const begins = has(dimension::hour)  ? fmt::format("hour * {}", kHour)
                      : has(dimension::day) ? begin_of_day(utc_offset)
                                            : std::string{"NULL"};
  auto out = grouping{.columns = begins, .group = "1"};
  auto place = 1;
  for (auto const& [which, column] : std::array<std::pair<dimension, std::string_view>, 6>{{
           {dimension::user, "user"},
           {dimension::terminal, "terminal"},
           {dimension::office, "office"},
           {dimension::type, "type"},
           {dimension::source, "source"},
           {dimension::outcome, "outcome"},
       }}) {
    out.columns += fmt::format(", {}", has(which) ? column : "NULL");
    out.group += fmt::format(", {}", ++place);
  }
  return out;
}

figures_row figures_in(sqlite::statement const& row) {
  auto out = figures_row{};
  auto waited = std::int64_t{0};
  auto worked = std::int64_t{0};
  read_row(row, out.begins, out.user, out.terminal, out.office, out.type, out.source, out.outcome,
           out.tasks, out.attempts, out.tickets, out.fee, out.fare, out.begun, waited, worked);
  out.waited = milliseconds{waited};
  out.worked = milliseconds{worked};
  return out;
}

}  // namespace

statistics_desk::statistics_desk(reading_room& room, seconds utc_offset)
    : room_{room}, utc_offset_{utc_offset} {}

std::vector<figures_row> statistics_desk::sum(figures_wish const& wanted) const {
  auto only = where{};
  only.add("hour >= ?", hour_of(wanted.from));
  only.add("hour < ?", hour_of(wanted.until + std::chrono::hours{1} - milliseconds{1}));
  only.either("user", wanted.users, "office", wanted.or_offices);
  only.any_of("terminal", wanted.terminals);
  only.equal("office", wanted.office);
  auto const by = group_by(wanted.by, utc_offset_);
  return room_.with([&](auto& db) {
    auto query = db.prepare(
        fmt::format("SELECT {}, sum(tasks), sum(attempts), sum(tickets), sum(fee), sum(fare), "
                    "sum(begun), sum(waited), sum(worked) FROM hours{} GROUP BY {} ORDER BY {}",
                    by.columns, only.text(), by.group, by.group));
    only.bind(query);
    auto out = std::vector<figures_row>{};
    while (out.size() < kStatisticsRowsMax && query.step()) {
      out.push_back(figures_in(query));
    }
    return out;
  });
}

}  // namespace chepiao::bureau
