#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "agency/reports/period.h"
#include "agency/reports/tasks.h"
#include "agency/reports/words.h"
#include "agency/tasks/list_limits.h"

namespace chepiao::reports {
namespace {

using bureau::dimension;
using bureau::figures_row;
using sheets::kind;

// Rows of the books, put together over their outcomes.
struct figures_line {
  figures_row all{};
  std::uint64_t done = 0;

  bool takes(figures_row const& r) const {
    return all.begins == r.begins && all.user == r.user && all.terminal == r.terminal &&
           all.office == r.office && all.type == r.type && all.source == r.source;
  }
  void add(figures_row const& r) {
    all.tasks += r.tasks;
    all.attempts += r.attempts;
    all.tickets += r.tickets;
    all.fee = all.fee + r.fee;
    all.fare = all.fare + r.fare;
    all.begun += r.begun;
    all.waited += r.waited;
    all.worked += r.worked;
    done += r.outcome == agency::task_state::done ? r.tasks : 0;
  }
};

std::vector<figures_line> lines_of(std::vector<figures_row> const& rows, bool tells_outcome) {
  auto out = std::vector<figures_line>{};
  for (auto const& each : rows) {
    if (out.empty() || tells_outcome || !out.back().takes(each)) {
      auto line = figures_line{};
      line.all.begins = each.begins;
      line.all.user = each.user;
      line.all.terminal = each.terminal;
      line.all.office = each.office;
      line.all.type = each.type;
      line.all.source = each.source;
      line.all.outcome = tells_outcome ? each.outcome : std::nullopt;
      out.push_back(std::move(line));
    }
    out.back().add(each);
  }
  return out;
}

bool has(bureau::figures_wish const& wanted, dimension d) {
  return wanted.by.test(static_cast<std::size_t>(d));
}

std::vector<sheets::column> columns_of(bureau::figures_wish const& wanted, wording const& w) {
  auto out = std::vector<sheets::column>{};
  if (has(wanted, dimension::hour) || has(wanted, dimension::day) || has(wanted, dimension::week) ||
      has(wanted, dimension::month)) {
    out.push_back({.name = w.in("开始", "Begins"), .is = kind::time});
  }
  for (auto const& [which, name] : std::to_array<std::pair<dimension, std::string>>({
           {dimension::user, w.in("用户", "User")},
           {dimension::terminal, w.in("终端", "Terminal")},
           {dimension::office, "Office"},
           {dimension::type, w.in("类型", "Type")},
           {dimension::source, w.in("来源", "Source")},
           {dimension::outcome, w.in("结果", "Outcome")},
       })) {
    if (has(wanted, which)) {
      out.push_back({.name = name});
    }
  }
  auto const sum = [&](std::string name, kind is, std::uint8_t decimals) {
    out.push_back({.name = std::move(name), .is = is, .decimals = decimals, .is_summed = true});
  };
  sum(w.in("任务", "Tasks"), kind::count, 0);
  sum(w.in("成功", "Done"), kind::count, 0);
  out.push_back({.name = w.in("成功率", "Success"), .is = kind::percent, .decimals = 2});
  sum(w.in("执行", "Attempts"), kind::count, 0);
  sum(w.in("票数", "Tickets"), kind::count, 0);
  sum(w.in("服务费", "Fee"), kind::money, 4);
  sum(w.in("票款", "Fare"), kind::money, 4);
  out.push_back(
      {.name = w.in("平均等待(秒)", "Wait (s)"), .is = kind::count, .decimals = 3, .width = 12});
  out.push_back(
      {.name = w.in("平均执行(秒)", "Work (s)"), .is = kind::count, .decimals = 3, .width = 12});
  return out;
}

// Rounded to the nearest.
sheets::cell share(std::uint64_t part, std::uint64_t whole, std::uint64_t of) {
  return whole == 0 ? sheets::cell{}
                    : sheets::cell{static_cast<std::int64_t>((part * of + whole / 2) / whole)};
}

sheets::row cells_of(figures_line const& line, wording const& w) {
  constexpr auto kWhole = std::uint64_t{10'000};  // 100.00 %
  auto const& r = line.all;
  auto out = sheets::row{};
  if (r.begins) out.emplace_back(*r.begins);
  if (r.user) out.emplace_back(w.username(*r.user));
  if (r.terminal) {
    out.emplace_back(*r.terminal == agency::terminal_id{}
                         ? std::string{}
                         : std::to_string(std::to_underlying(*r.terminal)));
  }
  if (r.office) out.emplace_back(*r.office);
  if (r.type) out.emplace_back(name_of(*r.type, w));
  if (r.source) out.emplace_back(name_of(*r.source, w));
  if (r.outcome) out.emplace_back(w.state(*r.outcome));
  auto const add = [&](std::uint64_t n) { out.emplace_back(static_cast<std::int64_t>(n)); };
  add(r.tasks);
  add(line.done);
  out.push_back(share(line.done, r.tasks, kWhole));
  add(r.attempts);
  add(r.tickets);
  out.emplace_back(agency::count(r.fee));
  out.emplace_back(agency::count(r.fare));
  out.push_back(share(static_cast<std::uint64_t>(r.waited.count()), r.begun, 1));
  out.push_back(share(static_cast<std::uint64_t>(r.worked.count()), r.begun, 1));
  return out;
}

}  // namespace

result<sheets::table> figures(bureau::statistics_desk const& desk,
                              bureau::figures_wish const& wanted,
                              wording const& w) {
  auto by_outcome = wanted;  // how many were done is told in any case
  by_outcome.by.set(static_cast<std::size_t>(dimension::outcome));
  auto rows = desk.sum(by_outcome);
  if (rows.size() >= bureau::kStatisticsRowsMax) {
    return refuse(refusal_code::invalid_field, "by");
  }
  auto const offset = wanted.zone ? wanted.zone->offset_at(wanted.from) : w.utc_offset;
  for (auto& each : rows) {
    // A table has one offset, but a zone's may change, and a day must still begin at midnight.
    if (each.begins && wanted.zone && !has(wanted, dimension::hour)) {
      *each.begins += wanted.zone->offset_at(*each.begins) - offset;
    }
  }
  return sheets::table{.title = w.in("任务统计", "Task statistics"),
                       .period = period_text(wanted.from, wanted.until, offset),
                       .columns = columns_of(wanted, w),
                       .next =
                           [lines = lines_of(rows, has(wanted, dimension::outcome)),
                            at = std::size_t{0}, w](sheets::row& out) mutable {
                             if (at == lines.size()) {
                               return false;
                             }
                             out = cells_of(lines[at++], w);
                             return true;
                           },
                       .utc_offset = offset,
                       .speaks = w.speaks};
}

}  // namespace chepiao::reports
