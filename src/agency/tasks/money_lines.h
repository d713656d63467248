#pragma once

#include <optional>
#include <vector>

#include "agency/dispatch/event.h"
#include "agency/dispatch/money.h"
#include "agency/tasks/moment.h"
#include "platform/db/sql.h"

namespace chepiao::bureau {

// Users' accounts, entry by entry, with their balances and days, as they follow from the journal.
class money_lines {
 public:
  money_lines(sql::connection&, seconds utc_offset);

  // `user` and `task`: whom and what it is about.
  void enter(moment&,
             std::vector<agency::transfer> const&,
             account_id user,
             std::optional<agency::task_id> task);
  void enter(moment&, agency::funds_changed const&);
  void enter(agency::credit_set const&);

  agency::fine_units cash_of(account_id);

 private:
  struct balance {
    agency::fine_units cash{};
    agency::fine_units held{};
  };
  balance balance_of(account_id);
  void change(moment const&, account_id, agency::transfer const&);

  seconds utc_offset_;
  sql::statement find_;
  sql::statement set_;
  sql::statement credit_;
  sql::statement entry_;
  sql::statement day_;
  sql::statement funds_;
};

}  // namespace chepiao::bureau
