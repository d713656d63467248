#include "agency/tasks/handing.h"

#include <utility>
#include <variant>

#include "agency/tasks/papers.h"
#include "platform/base/check.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

constexpr auto kAfterWork = milliseconds{1000};  // there may be more
constexpr auto kUnreadable = std::string_view{
    "任务参数已损坏，无法读取，未交给终端 (the parameters are damaged: no terminal was given "
    "them)"};

std::string request_id_of(sql::connection& db, agency::task_id task) {
  auto query = db.prepare("SELECT request_id FROM filings WHERE task = ?");
  return fill(query, task).step() ? value_at<std::string>(query, 0) : std::string{};
}

}  // namespace

// Nothing when nobody can read what it is about. The books are not asked: they come later.
std::optional<handed_task> handing::open(agency::leased_task const& leased) {
  auto const task = writer_.state().find(leased.task);
  CHECK(task);
  auto const& [id, wish, whole, parts] = task->what;
  auto& db = writer_.db();
  auto parameters = papers{db, seal_}.read_if_whole({whole.value_or(id), paper_kind::parameters});
  if (!parameters) {
    return std::nullopt;
  }
  return handed_task{.lease = leased,
                     .type = wish.type,
                     .pnr = wish.pnr,
                     .fare_most = wish.fare_most,
                     .request_id = request_id_of(db, whole.value_or(id)),
                     .parameters = *std::move(parameters)};
}

// It ends as failed, or goes to a person if it may have been done before.
void handing::give_back(agency::terminal_id terminal, agency::leased_task const& leased) {
  using enum agency::report_task::outcome;
  auto const is_check = leased.mode == agency::task_mode::verify;
  auto const said = agency::report_task{.terminal = terminal,
                                        .task = leased.task,
                                        .lease = leased.lease,
                                        .says = is_check ? cannot_tell : failed};
  writer_.insist([this, said](auto no) {
    if (no || !writer_.carry_out(said)) {
      return;  // its lease ends by itself, and it comes here again
    }
    writer_.write([this, said] {
      auto all = papers{writer_.db(), seal_};
      all.put({said.task, paper_kind::result, *said.lease}, "");
      all.put({said.task, paper_kind::error, *said.lease}, kUnreadable);
    });
  });
}

poll_answer handing::open(agency::terminal_id terminal,
                          std::vector<agency::leased_task> const& taken) {
  auto out = poll_answer{.next_poll = kAfterWork};
  for (auto const& leased : taken) {
    if (auto task = open(leased)) {
      out.tasks.push_back(*std::move(task));
    } else {
      give_back(terminal, leased);
    }
  }
  return out;
}

void handing::decide(poll_board& board, waiting_poll p) {
  auto work = [this, &board, p = std::move(p)](auto no) mutable {
    no ? p.tell(refuse(*no)) : look(board, std::move(p));
  };
  writer_.enqueue(std::move(work), writer::books::may_lag);
}

void handing::look(poll_board& board, waiting_poll p) {
  auto const terminal = p.asked.terminal;
  auto const before = writer_.state().glance_at(terminal);
  auto const take = agency::take_tasks{terminal, p.asked.most};
  auto answer = writer_.carry_out(take);
  if (answer && before && before->would_abandon) {  // that only freed a slot
    answer = writer_.carry_out(take);
  }
  if (!answer) {
    p.tell(std::unexpected{std::move(answer).error()});
    return;
  }
  auto taken = std::get<agency::taken_tasks>(std::move(*answer)).tasks;
  if (!taken.empty()) {
    hand_over(board, std::move(p), std::move(taken));
  } else if (before && before->is_online) {  // nothing that must not be lost
    found_nothing(board, std::move(p));
  } else {  // it is back: there may be work for it now
    writer_.when_durable([this, &board, p = std::move(p)](auto failed) mutable {
      failed ? p.tell(refuse(*failed)) : found_nothing(board, std::move(p));
    });
  }
}

void handing::hand_over(poll_board& board, waiting_poll p, std::vector<agency::leased_task> taken) {
  writer_.when_journaled(
      [this, &board, p = std::move(p), taken = std::move(taken)](auto failed) mutable {
        if (failed) {
          p.tell(refuse(*failed));
          return;
        }
        auto out = open(p.asked.terminal, taken);
        out.signals = board.signals_for(p.asked.terminal);
        p.tell(std::move(out));
      });
}

void handing::found_nothing(poll_board& board, waiting_poll p) {
  if (p.asked.most == 0) {  // it was only to be online again
    p.tell(poll_answer{});
  } else {
    board.keep(std::move(p), writer_.now());
  }
}

}  // namespace chepiao::bureau
