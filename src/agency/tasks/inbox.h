#pragma once

#include <cstdint>
#include <span>

#include "agency/tasks/notice_desk.h"
#include "platform/db/sql.h"

namespace chepiao::bureau {

struct notice_channels;

constexpr auto kNoticesKept = 500;  // of each user

// Puts notices into users' inboxes, on the writer's connection. One that says the same as an unread
// one takes its place. Honours the user's preferences, and queues the email if they want one.
class inbox {
 public:
  explicit inbox(sql::connection&);
  void add(account_id, notice const&);
  // Notices of one kind, oldest first. If more than `most` would be unread, they are merged, so
  // that they do not push all others out of the inbox.
  void add_or_merge(account_id, std::span<notice const>, std::uint64_t most);
  // These two leave the preferences to the caller. The first replaces the unread notice of that
  // kind, and adds up their counts.
  void merge(account_id, notice);
  void queue_email(account_id, notice const&);

 private:
  notice_channels channels_of(account_id, notice_kind);
  void insert(account_id, notice const&);

  sql::statement preference_;
  sql::statement queue_email_;
  sql::statement replace_;
  sql::statement take_unread_;
  sql::statement count_unread_;
  sql::statement add_;
  sql::statement trim_;
};

}  // namespace chepiao::bureau
