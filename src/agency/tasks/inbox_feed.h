#pragma once

#include <cstdint>
#include <optional>
#include <set>

#include "agency/tasks/news.h"
#include "agency/tasks/writer.h"
#include "platform/db/sql.h"

namespace chepiao::bureau {

// Reports changed inboxes to the change feed, in the writer's turn after the one that committed the
// change. New notices are found in their table, so the code that adds them need not know of it.
// Writer's thread only.
class inbox_feed final : public chore {
 public:
  inbox_feed(writer&, news_listener*);

  // For changes other than a new notice: one was read or withdrawn.
  void note_change(account_id);

  std::optional<instant> next_due() const override;
  void look(instant now) override;

 private:
  news_listener* listener_;  // null: nobody listens
  mutable sql::statement newer_;
  std::uint64_t last_notice_ = 0;
  std::set<account_id> changed_;
};

}  // namespace chepiao::bureau
