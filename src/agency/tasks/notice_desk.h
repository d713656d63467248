#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/tasks/page.h"
#include "agency/tasks/told.h"
#include "platform/base/enum_table.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao::bureau {

class caretakers;
class inbox_feed;
class reading_room;
class writer;

enum class notice_kind : std::uint8_t {
  task_done,  // if asked for
  task_failed,
  task_uncertain,
  low_balance,
  endpoint_disabled,
  terminal_offline,
  schedule_refused,
  task_manual,    // only a person can tell: also for who can decide
  office_ending,  // the user may not work for it much longer
  announcement,   // the subject is its id
  // Alerts, for those in charge. The subject is the account concerned: see alert_user().
  alert_terminal_offline,
  alert_task_failed,
  alert_task_uncertain,
  alert_task_done,
  alert_low_balance,
  alert_application,
  disruption,  // no alert; the subject is its id in the disruption_store
};
constexpr auto kNoticeKinds = kEnumCount<notice_kind>;

constexpr bool is_alert(notice_kind kind) {
  return kind >= notice_kind::alert_terminal_offline && kind <= notice_kind::alert_application;
}

// Follows the schedule's name in the subject of schedule_refused, in place of a refusal's code.
inline constexpr auto kScheduleMissed = std::string_view{": missed"};

struct notice {
  std::uint64_t id = 0;
  notice_kind kind{};
  agency::task_id task{};
  agency::terminal_id terminal{};
  std::string subject{};  // the endpoint's address, the refusal's code, the amount left
  instant at{};
  bool is_read = false;
  std::uint64_t count = 1;  // the events that an alert stands for; it describes the newest
};

// What is told ahead of time, once.
struct reminder {
  account_id user{};
  notice_kind kind{};
  std::string subject{};  // another one for each thing that there is to remember
};

// Users' inboxes: each keeps its newest 500. Any thread; what returns a value reads the disk.
class notice_desk {
 public:
  notice_desk(writer&, reading_room&, inbox_feed&, caretakers const*);

  page<notice> list(account_id, bool only_unread, page_place) const;
  std::uint64_t unread(account_id) const;
  // All up to this one; told is how many are left unread.
  void mark_read(account_id, std::uint64_t up_to, told<std::uint64_t>);
  void mark_one_read(account_id, std::uint64_t id, told<std::uint64_t>);
  // Those that are not in the inboxes yet, read or not.
  void remind(std::vector<reminder>, told<void>);
  // Raises alert_application for those of them for whom it has not been raised yet.
  void alert_applicants(std::vector<account_id>, told<void>);
  // Who hears when a terminal goes offline; at most 20 of one terminal (too_many_waiting).
  void watch(agency::terminal_id, account_id, told<void>);
  void unwatch(agency::terminal_id, account_id, told<void>);
  bool is_watching(agency::terminal_id, account_id) const;

 private:
  void mark_range_read(account_id, std::uint64_t first, std::uint64_t last, told<std::uint64_t>);

  writer& writer_;
  reading_room& room_;
  inbox_feed& feed_;
  caretakers const* staff_;
};

}  // namespace chepiao::bureau
