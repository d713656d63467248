#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "notify/outbox/carrier.h"
#include "notify/push/notice.h"
#include "notify/push/notifier.h"
#include "platform/base/instant.h"
#include "platform/db/sqlite.h"

namespace chepiao::channels {

struct due_message {
  std::string channel;
  instant told_at{};
  notice what;
};

// The table of messages.db. One thread at a time. Throws sqlite::error.
class message_rows {
 public:
  // Throws unusable_database.
  explicit message_rows(std::filesystem::path const& file);

  // Does the work in a durable transaction: all of it or, when this throws, nothing.
  void write(std::function<void()> const& work);

  // Within `work` only.
  void add(std::string const& channel, std::string const& title, notice const&, instant now);
  void note(std::uint64_t id, outbound::receipt const&, instant now);
  // Ends the oldest that wait, and forgets the oldest that have ended, when there are too many.
  void tidy(instant now);

  std::vector<std::uint64_t> due(instant now, std::size_t limit);
  std::optional<instant> next_due();
  due_message find(std::uint64_t id);                   // one that waits. Throws corrupt_bytes, too
  std::vector<sent_message> latest(std::size_t limit);  // newest first

 private:
  sqlite::connection db_;
  sqlite::statement add_;
  sqlite::statement attempts_;
  sqlite::statement note_;
  sqlite::statement due_;
  sqlite::statement next_;
  sqlite::statement find_;
  sqlite::statement latest_;
};

}  // namespace chepiao::channels
