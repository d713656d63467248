#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "agency/tasks/notice_desk.h"
#include "agency/tasks/told.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao::bureau {

struct notice_channels {
  bool on_page = true;
  bool by_email = false;
};

// Alerts about others' tasks and balances are frequent, so they need a subscription. A schedule
// runs while its owner is away, so its failure is emailed.
constexpr notice_channels default_channels(notice_kind kind) {
  return {.on_page = !is_alert(kind) || kind == notice_kind::alert_terminal_offline ||
                     kind == notice_kind::alert_application,
          .by_email = kind == notice_kind::schedule_refused};
}

// Whether the kind always reaches the inbox. Email is no substitute: it may never arrive.
constexpr bool is_required(notice_kind kind) {
  return kind == notice_kind::task_manual;
}

// The email that one user is owed for one kind.
struct pending_email {
  account_id user{};
  notice newest{};
  std::uint64_t notices = 0;  // since the last email
};

// Users' notification preferences, and the queue of emails that follows from them. The queue has
// one row per user and kind, so a burst of notices becomes one email. Any thread; methods that
// return a value read the disk.
class notice_preferences {
 public:
  notice_preferences(writer&, reading_room&);

  std::array<notice_channels, kNoticeKinds> of(account_id) const;  // indexed by notice_kind
  // Other kinds keep their channels. The caller keeps required kinds on the page.
  void set(account_id, std::map<notice_kind, notice_channels>, told<void>);

  std::vector<pending_email> due_emails(instant now, std::size_t limit) const;
  // Takes them off the queue. The next email of the same user and kind waits until `next_at`.
  void mark_sent(std::vector<pending_email>, instant next_at, told<void>);

 private:
  writer& writer_;
  reading_room& room_;
};

}  // namespace chepiao::bureau
