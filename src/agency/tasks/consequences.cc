#include "agency/tasks/consequences.h"

#include <string>
#include <utility>

#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao::bureau {

consequences::consequences(sql::connection& db, on_callback told, caretakers const* staff)
    : on_callback_{std::move(told)},
      staff_{staff},
      inbox_{db},
      filing_{db.prepare("SELECT callback_url, credential, tells FROM filings WHERE task = ?")},
      callback_{db.prepare("INSERT OR IGNORE INTO callbacks (task, user, url, credential, state, "
                           "created_at, next_at) "
                           "VALUES (?1, ?2, ?3, ?4, 0, ?5, ?5)")},
      watchers_{db.prepare("SELECT user FROM watchers WHERE terminal = ?")},
      low_mark_{db.prepare("SELECT amount FROM low_marks WHERE user = ?")} {}

void consequences::draw(moment const& when, agency::task_ended const& e, task_row const& task) {
  auto url = std::string{};
  auto credential = std::uint64_t{0};
  auto tells = false;
  {
    auto const cleared = reset_after{filing_};
    if (!fill(filing_, e.task).step()) {  // a part: whoever asked hears of the whole
      return;
    }
    read_row(filing_, url, credential, tells);
  }
  if (!url.empty()) {
    fill(callback_, e.task, task.user, url, credential, when.at()).run();
    on_callback_(task.user, when.at());
  }
  if (e.state == agency::task_state::done && tells) {
    inbox_.add(task.user, {.kind = notice_kind::task_done, .task = e.task, .at = when.at()});
  } else if (e.state == agency::task_state::failed || e.state == agency::task_state::expired) {
    inbox_.add(task.user, {.kind = notice_kind::task_failed, .task = e.task, .at = when.at()});
  }
}

void consequences::draw(moment const& when, agency::task_released const& e, task_row const& task) {
  auto const is_open =
      e.now == agency::task_state::uncertain || e.now == agency::task_state::manual;
  if (!is_open || e.now == task.state) {
    return;
  }
  auto const is_for_staff = e.now == agency::task_state::manual;
  auto const what =
      notice{.kind = is_for_staff ? notice_kind::task_manual : notice_kind::task_uncertain,
             .task = e.task,
             .terminal = task.terminal,
             .at = when.at()};
  auto who = is_for_staff ? watchers_of(task.terminal) : std::set<account_id>{};
  if (is_for_staff && staff_ != nullptr && task.office) {
    auto const near = staff_->of(*task.office, task.user);
    who.insert(near.begin(), near.end());
  }
  who.insert(task.user);
  for (auto const each : who) {
    inbox_.add(each, what);
  }
}

std::set<account_id> consequences::watchers_of(agency::terminal_id terminal) {
  auto out = std::set<account_id>{};
  auto const cleared = reset_after{watchers_};
  fill(watchers_, terminal);
  while (watchers_.step()) {
    out.insert(value_at<account_id>(watchers_, 0));
  }
  return out;
}

void consequences::draw(moment const& when, agency::terminal_seen const& e) {
  if (e.is_online) {
    return;
  }
  for (auto const user : watchers_of(e.terminal)) {
    inbox_.add(user,
               {.kind = notice_kind::terminal_offline, .terminal = e.terminal, .at = when.at()});
  }
}

void consequences::draw(moment const& when,
                        account_id user,
                        agency::fine_units before,
                        agency::fine_units after) {
  if (after >= before) {
    return;
  }
  auto const cleared = reset_after{low_mark_};
  if (!fill(low_mark_, user).step()) {
    return;
  }
  auto const mark = value_at<agency::fine_units>(low_mark_, 0);
  if (before >= mark && after < mark) {
    inbox_.add(user, {.kind = notice_kind::low_balance,
                      .subject = std::to_string(agency::count(after)),
                      .at = when.at()});
  }
}

}  // namespace chepiao::bureau
