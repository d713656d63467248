#pragma once

#include <bitset>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "agency/tasks/publication.h"
#include "platform/base/enum_table.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/service_day.h"

namespace chepiao::bureau {

class reading_room;

// By what tasks that are over can be told apart.
enum class dimension : std::uint8_t {
  hour,
  day,
  user,
  terminal,
  office,
  type,
  source,
  outcome,
  week,
  month
};
constexpr auto kDimensions = int{kEnumCount<dimension>};

// The time zone that hours, days, weeks and months are counted in.
struct local_calendar {
  std::function<seconds(instant)> offset_at;
  std::function<instant(service_day)> day_start;
};

struct figures_wish {
  instant from{};  // whole hours in which tasks ended
  instant until{};
  std::bitset<kDimensions> by{};                // none: one row for all
  std::vector<account_id> users{};              // none: all
  std::vector<agency::office_no> or_offices{};  // or it was done in one of these
  std::vector<agency::terminal_id> or_terminals{};  // or at one of these
  std::vector<agency::terminal_id> terminals{};
  std::optional<agency::office_no> office{};
  std::optional<agency::task_type> type{};
  std::optional<agency::task_state> outcome{};
  std::optional<local_calendar> zone{};  // none: the offset that accounts are closed by
};

// Only the dimensions that were asked for are set.
struct figures_row {
  std::optional<instant> begins{};  // of the shortest period asked for; weeks begin on Monday
  std::optional<account_id> user{};
  std::optional<agency::terminal_id> terminal{};  // 0: of none
  std::optional<std::string> office{};            // empty: of none
  std::optional<agency::task_type> type{};
  std::optional<task_source> source{};
  std::optional<agency::task_state> outcome{};

  std::uint64_t tasks = 0;
  std::uint64_t attempts = 0;
  std::uint64_t tickets = 0;
  agency::fine_units fee{};
  agency::fine_units fare{};
  std::uint64_t begun = 0;  // tasks that a terminal took
  milliseconds waited{0};   // of those, from acceptance to the first taking, all together
  milliseconds worked{0};   // from there to the end
};

// Sums over tasks that are over, kept by the quarter of an hour. Any thread; reads the disk.
class statistics_desk {
 public:
  statistics_desk(reading_room&, seconds utc_offset);
  // In order of the dimensions, at most 10,000 rows.
  std::vector<figures_row> sum(figures_wish const&) const;
  // Likewise the `fee` and `fare` that were refunded, by the time of the refund. One that names no
  // task has no type, source or outcome.
  std::vector<figures_row> refunds(figures_wish const&) const;
  // The number of the user's tasks that ended in that hour or later. Much cheaper than sum().
  std::uint64_t ended_since(account_id, instant) const;

 private:
  reading_room& room_;
  seconds utc_offset_;
};

}  // namespace chepiao::bureau
