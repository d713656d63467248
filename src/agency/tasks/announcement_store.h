#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agency/tasks/notice_desk.h"
#include "agency/tasks/page.h"
#include "agency/tasks/told.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {
class cipher;
}

namespace chepiao::bureau {

constexpr auto kAnnouncementsPerAuthor = 100;
constexpr auto kAnnouncementLifetime = std::chrono::days{180};

struct announcement {
  std::uint64_t id = 0;
  account_id author{};
  std::string scopes{};  // whose users it is for, separated by spaces
  std::uint64_t recipients = 0;
  instant at{};
  std::string title{};
  std::string text{};
};

// Announcements, with title and text encrypted. Each reaches its recipients as a notice, and
// deleting it deletes those notices. Any thread; methods that return a value read the disk.
class announcement_store {
 public:
  announcement_store(writer&, reading_room&, inbox_feed&, cipher const&);

  // Stores and delivers it, and returns its id. Deletes the author's oldest beyond the limit.
  void publish(announcement, std::vector<account_id> recipients, told<std::uint64_t>);
  void withdraw(std::uint64_t id, told<void>);
  // Deletes those that are older than their lifetime.
  void expire(told<void>);

  std::optional<announcement> find(std::uint64_t id) const;
  // Those whose scopes are accepted.
  page<announcement> list(std::function<bool(std::string_view scopes)> const& accepts,
                          page_place) const;

 private:
  std::uint64_t insert(announcement const&, instant now);
  void deliver(std::uint64_t id, std::vector<account_id> remaining, told<std::uint64_t>);

  writer& writer_;
  reading_room& room_;
  inbox_feed& feed_;
  cipher const& cipher_;
};

}  // namespace chepiao::bureau
