#pragma once

#include "platform/base/instant.h"
#include "platform/db/sqlite.h"
#include "sales/event/event.h"

namespace chepiao {

// What providers moved for us, as rows: of use when their bills come. Within the caller's
// transaction. Throws sqlite::error.
class provider_fold {
 public:
  explicit provider_fold(sqlite::connection&);

  void on(payment_begun const&);
  void on(instant, payment_received const&);
  void on(instant, payout_settled const&);
  void on(instant, reversal_recorded const&);

 private:
  sqlite::statement begin_;
  sqlite::statement receive_;
  sqlite::statement settle_;
  sqlite::statement reopen_;
  sqlite::statement reverse_;
};

}  // namespace chepiao
