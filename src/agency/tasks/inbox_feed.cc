#include "agency/tasks/inbox_feed.h"

#include <utility>
#include <vector>

#include "platform/base/failure.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao::bureau {

inbox_feed::inbox_feed(writer& w, news_listener* listener)
    : listener_{listener},
      newer_{w.db().prepare("SELECT id, user FROM notices WHERE id > ? ORDER BY id")} {
  auto newest = w.db().prepare("SELECT coalesce(max(id), 0) FROM notices");
  newest.step();
  last_notice_ = value_at<std::uint64_t>(newest, 0);
}

void inbox_feed::note_change(account_id user) {
  changed_.insert(user);
}

std::optional<instant> inbox_feed::next_due() const {
  try {
    auto const cleared = reset_after{newer_};
    if (changed_.empty() && !fill(newer_, last_notice_).step()) {
      return std::nullopt;
    }
  } catch (sql::error const&) {  // NOLINT(bugprone-empty-catch): look() reports it
  }
  return instant{};
}

void inbox_feed::look(instant now) {
  try {
    auto const cleared = reset_after{newer_};
    fill(newer_, last_notice_);
    while (newer_.step()) {
      last_notice_ = value_at<std::uint64_t>(newer_, 0);
      changed_.insert(value_at<account_id>(newer_, 1));
    }
  } catch (storage_failure const& e) {
    // The writer would end the process, and with it all sales. The next turn reads on from here.
    report_failure("reading new agency notices", e);
  }
  auto changes = std::vector<news>{};
  for (auto const user : std::exchange(changed_, {})) {
    changes.push_back({.at = now, .about = news::subject::inbox, .user = user});
  }
  if (listener_ != nullptr && !changes.empty()) {
    listener_->on_news(changes);
  }
}

}  // namespace chepiao::bureau
