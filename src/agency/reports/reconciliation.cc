#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "agency/directory/task_names.h"
#include "agency/reports/page_walk.h"
#include "agency/reports/period.h"
#include "agency/reports/tasks.h"
#include "agency/reports/words.h"

namespace chepiao::reports {
namespace {

using agency::fund;

// The amounts of one line, and the numbers of the ledger entries behind them.
struct line_amounts {
  std::int64_t fee = 0;
  std::int64_t fare = 0;
  std::int64_t fee_refund = 0;
  std::int64_t fare_refund = 0;
  std::int64_t commission = 0;  // earned, less what was taken back
  std::string entries{};

  void name(bureau::entry_row const& entry) {
    entries += entries.empty() ? "" : " ";
    entries += std::to_string(entry.id);
  }
  // Tasks are charged from their hold, so their charges are not counted here.
  void count_direct(bureau::entry_row const& entry) {
    auto const amount = agency::count(entry.amount);
    auto const moves = [&](fund from, fund to) { return entry.from == from && entry.to == to; };
    fee += moves(fund::cash, fund::revenue) ? amount : 0;
    fare += moves(fund::cash, fund::fares) ? amount : 0;
    fee_refund += moves(fund::revenue, fund::cash) ? amount : 0;
    fare_refund += moves(fund::fares, fund::cash) ? amount : 0;
    commission += moves(fund::commission, fund::cash) ? amount : 0;
    commission -= moves(fund::cash, fund::commission) ? amount : 0;
  }
  std::int64_t net() const { return fee + fare - fee_refund - fare_refund - commission; }
};

std::string type_of_entry(line_amounts const& amounts) {
  if (amounts.fee_refund != 0) return "fee_refund";
  if (amounts.fare_refund != 0) return "fare_refund";
  if (amounts.commission != 0) return "commission";
  return amounts.fee != 0 ? "fee" : "fare";
}

class reconciliation_lines {
 public:
  reconciliation_lines(bureau::task_desk const& desk,
                       bureau::money_desk const& money,
                       bureau::task_filter const& requests,
                       wording words)
      : desk_{&desk},
        money_{&money},
        user_{requests.users.front()},
        period_{requests.from, requests.until},
        words_{std::move(words)},
        requests_{[&desk, requests](bureau::page_place at) { return desk.list(requests, at); }},
        entries_{[&money, user = user_, period = period_](bureau::page_place at) {
          return money.entries(user, at, period);
        }} {}

  bool operator()(sheets::row& out) { return next_request(out) || next_other_entry(out); }

 private:
  bool is_in_period(instant at) const { return period_.from <= at && at < period_.until; }

  void add_task(bureau::task_row const& task, line_amounts& out) const {
    out.fee += agency::count(task.fee_paid);
    out.fare += agency::count(task.fare_paid);
    for (auto const& each : money_->entries_of(task.id)) {
      out.name(each);
      if (each.user == user_ && is_in_period(each.at)) out.count_direct(each);
    }
  }

  bool next_request(sheets::row& out) {
    auto const* task = requests_.next();
    while (task != nullptr && task->part_of) {
      task = requests_.next();
    }
    if (task == nullptr) return false;
    auto amounts = line_amounts{};
    add_task(*task, amounts);
    if (task->parts > 0) {
      auto parts = page_walk<bureau::task_row>{[&](bureau::page_place at) {
        return desk_->list({.users = {user_}, .part_of = task->id}, at);
      }};
      while (auto const* const part = parts.next()) {
        add_task(*part, amounts);
      }
    }
    out = {task->request_id,
           text_of(task->id),
           std::string{offices::name_of(task->type)},
           words_.state(task->state),
           amounts.fee,
           amounts.fare,
           amounts.entries,
           task->created_at,
           task->ended_at ? sheets::cell{*task->ended_at} : sheets::cell{},
           amounts.fee_refund,
           amounts.fare_refund,
           amounts.commission,
           amounts.net()};
    return true;
  }

  // Its requestId is empty, so that a program finds each request once in all its files.
  bool next_other_entry(sheets::row& out) {
    while (auto const* const entry = entries_.next()) {
      auto amounts = line_amounts{};
      amounts.count_direct(*entry);
      if (amounts.net() == 0 || has_request_line(entry->task)) continue;
      out = {{},           task_cell(entry->task), type_of_entry(amounts),    {},
             amounts.fee,  amounts.fare,           std::to_string(entry->id), entry->at,
             entry->at,    amounts.fee_refund,     amounts.fare_refund,       amounts.commission,
             amounts.net()};
      return true;
    }
    return false;
  }

  bool has_request_line(std::optional<agency::task_id> id) const {
    auto const task = id ? desk_->find(*id) : std::nullopt;
    return task && task->user == user_ && is_in_period(task->created_at);
  }

  bureau::task_desk const* desk_;
  bureau::money_desk const* money_;
  account_id user_;
  bureau::time_span period_;
  wording words_;
  page_walk<bureau::task_row> requests_;
  page_walk<bureau::entry_row> entries_;
};

}  // namespace

// Its columns are called as the API calls them.
sheets::table reconciliation(bureau::task_desk const& desk,
                             bureau::money_desk const& money,
                             account_id user,
                             days wanted,
                             wording const& w) {
  using sheets::kind;
  auto const filter = bureau::task_filter{.users = {user},
                                          .from = begin_of(wanted.first, w.utc_offset),
                                          .until = begin_of(wanted.last + 1, w.utc_offset)};
  return {.title = w.in("对账文件", "Reconciliation") + " · " + w.username(user),
          .period = text_of(wanted),
          .columns = {{.name = "requestId", .width = 28},
                      {.name = "taskId", .width = 10},
                      {.name = "type", .width = 18},
                      {.name = "statusCode", .width = 12},
                      {.name = "price", .is = kind::money, .decimals = 4},
                      {.name = "fare", .is = kind::money, .decimals = 4},
                      {.name = "entries", .width = 24},
                      {.name = "createdAt", .is = kind::time},
                      {.name = "finishedAt", .is = kind::time},
                      {.name = "priceRefund", .is = kind::money, .decimals = 4},
                      {.name = "fareRefund", .is = kind::money, .decimals = 4},
                      {.name = "commission", .is = kind::money, .decimals = 4},
                      {.name = "net", .is = kind::money, .decimals = 4}},
          .next = reconciliation_lines{desk, money, filter, w},
          .utc_offset = w.utc_offset,
          .speaks = w.speaks};
}

}  // namespace chepiao::reports
