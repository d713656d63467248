#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "agency/dispatch/event.h"
#include "agency/tasks/consequences.h"
#include "agency/tasks/hour_lines.h"
#include "agency/tasks/moment.h"
#include "agency/tasks/money_lines.h"
#include "agency/tasks/news.h"
#include "agency/tasks/task_lines.h"
#include "agency/tasks/terminal_lines.h"
#include "platform/db/sql.h"
#include "platform/journal/journal.h"

namespace chepiao::bureau {

// Enters what the journal holds in the books, row by row, and remembers how far it got. Used on the
// writer's connection, within its transactions.
class book_fold {
 public:
  book_fold(sql::connection&,
            seconds utc_offset,
            consequences::on_callback,
            caretakers const*,
            news_listener*);

  // The last row that was entered; seq 0: none. Only seq and hash are set.
  journal::position position() const;
  // Returns its news, valid until the next call; the listener is told when they can be read.
  std::span<news const> enter(journal::position const& row, std::span<agency::record const>);
  void tell(std::span<news const>);

 private:
  void on(agency::task_accepted const&);
  void on(agency::task_assigned const&);
  void on(agency::task_released const&);
  void on(agency::task_taken const&);
  void on(agency::task_ranked const&);
  void on(agency::cancel_asked const&);
  void on(agency::task_ended const&);
  void on(agency::late_result const&);
  void on(agency::terminal_put const&);
  void on(agency::terminal_seen const&);
  void on(agency::funds_changed const&);
  void on(agency::credit_set const&);
  void on(agency::tasks_forgotten const&) {}

  void move_money(std::vector<agency::transfer> const&, account_id, std::optional<agency::task_id>);
  void note_task(agency::task_id);
  void note(news);
  void remember(journal::position const&);

  sql::connection& db_;
  task_lines tasks_;
  money_lines money_;
  terminal_lines terminals_;
  hour_lines hours_;
  consequences consequences_;
  news_listener* listener_;
  sql::statement set_mark_;
  std::uint64_t drawn_ = 0;  // consequences up to this row

  moment now_{0, {}};
  bool is_new_ = false;  // its consequences were not drawn yet
  std::vector<news> news_;
};

}  // namespace chepiao::bureau
