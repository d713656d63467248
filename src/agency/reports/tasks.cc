#include "agency/reports/tasks.h"

#include <algorithm>
#include <utility>

#include "agency/reports/page_walk.h"
#include "agency/reports/period.h"
#include "agency/reports/words.h"
#include "platform/text/utf8.h"

namespace chepiao::reports {
namespace {

using sheets::kind;

sheets::column money_column(std::string name) {
  return {.name = std::move(name), .is = kind::money, .decimals = 4, .is_summed = true};
}

sheets::column count_column(std::string name) {
  return {.name = std::move(name), .is = kind::count, .is_summed = true};
}

template <typename Named>
sheets::cell text_cell(std::optional<Named> const& what) {
  return what ? sheets::cell{std::string{what->text()}} : sheets::cell{};
}

sheets::cell time_cell(std::optional<instant> at) {
  return at ? sheets::cell{*at} : sheets::cell{};
}

page_walk<bureau::task_row> walk(bureau::task_desk const& desk, bureau::task_filter wanted) {
  return page_walk<bureau::task_row>{
      [&desk, wanted = std::move(wanted)](bureau::page_place at) { return desk.list(wanted, at); }};
}

sheets::row cells_of(bureau::task_row const& t, wording const& w) {
  return {text_of(t.id),
          t.request_id,
          w.username(t.user),
          name_of(t.type, w),
          name_of(t.source, w),
          state_text(t.state, w),
          text_cell(t.office),
          terminal_text(t.terminal, w),
          text_cell(t.pnr),
          std::int64_t{t.tickets},
          agency::count(t.fee_paid),
          agency::count(t.fare_paid),
          t.created_at,
          time_cell(t.ended_at)};
}

// The result and error cells of an export, within a budget of bytes.
class result_cells {
 public:
  result_cells(bureau::task_desk const& desk, result_access may_see, std::size_t budget)
      : desk_{&desk}, may_see_{std::move(may_see)}, budget_{budget} {}

  void append(bureau::task_row const& task, wording const& w, sheets::row& out) {
    if (!may_see_) {
      return;
    }
    auto result = std::string{};
    auto error = std::string{};
    if (task.attempts > 0 && may_see_(task)) {
      if (spent_ >= budget_) {
        result = w.in("（结果过多，未导出；请缩小筛选范围）",
                      "(left out: too many results; narrow the filter)");
      } else if (auto const report = desk_->result_of(task.id)) {
        result = shortened(repaired_utf8(desk_->result_part(task.id, 0)), kCellBytesMax);
        error = report->error;
      }
      spent_ += std::max(result.size() + error.size(), kBytesPerRead);
    }
    out.emplace_back(std::move(result));
    out.emplace_back(std::move(error));
  }

 private:
  static constexpr auto kCellBytesMax = std::size_t{16'000};
  static constexpr auto kBytesPerRead = std::size_t{512};  // so that the budget bounds time, too

  bureau::task_desk const* desk_;
  result_access may_see_;
  std::size_t budget_;
  std::size_t spent_ = 0;
};

}  // namespace

sheets::table tasks(bureau::task_desk const& desk,
                    bureau::task_filter const& wanted,
                    wording const& w,
                    result_access may_see,
                    std::size_t result_budget) {
  auto const has_results = static_cast<bool>(may_see);
  auto table = sheets::table{.title = w.in("任务", "Tasks"),
                             .period = period_text(wanted.from, wanted.until, w.utc_offset),
                             .columns = {{.name = w.in("任务", "Task"), .width = 10},
                                         {.name = w.in("请求号", "Request"), .width = 20},
                                         {.name = w.in("用户", "User"), .width = 12},
                                         {.name = w.in("类型", "Type")},
                                         {.name = w.in("来源", "Source"), .width = 10},
                                         {.name = w.in("状态", "Status"), .width = 12},
                                         {.name = "Office", .width = 8},
                                         {.name = w.in("终端", "Terminal"), .width = 14},
                                         {.name = "PNR", .width = 8},
                                         count_column(w.in("票数", "Tickets")),
                                         money_column(w.in("服务费", "Fee")),
                                         money_column(w.in("票款", "Fare")),
                                         {.name = w.in("创建", "Created"), .is = kind::time},
                                         {.name = w.in("结束", "Ended"), .is = kind::time}},
                             .next =
                                 [rows = walk(desk, wanted), w,
                                  results = result_cells{desk, std::move(may_see), result_budget}](
                                     sheets::row& out) mutable {
                                   auto const* const each = rows.next();
                                   if (each != nullptr) {
                                     out = cells_of(*each, w);
                                     results.append(*each, w, out);
                                     if (w.has_codes) {
                                       out.emplace_back(name_of(each->state, w));
                                       out.emplace_back(w.terminal(each->terminal));
                                     }
                                   }
                                   return each != nullptr;
                                 },
                             .utc_offset = w.utc_offset,
                             .speaks = w.speaks};
  if (has_results) {
    table.columns.push_back({.name = w.in("结果", "Result"), .width = 60});
    table.columns.push_back({.name = w.in("错误信息", "Error"), .width = 30});
  }
  if (w.has_codes) {
    table.columns.push_back({.name = w.in("状态名称", "Status name"), .width = 16});
    table.columns.push_back({.name = "Office/PID", .width = 16});
  }
  return table;
}

}  // namespace chepiao::reports
