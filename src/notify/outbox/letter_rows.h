#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/instant.h"
#include "platform/db/sql.h"
#include "platform/db/store_definition.h"

namespace chepiao::outbound {

store_definition outbox_store();

enum class letter_state : std::uint8_t { waiting, sent, failed };

// A letter as outbox.db has it. What it says, to whom, and what the server said are sealed.
struct letter_row {
  std::uint64_t id = 0;
  std::uint8_t kind = 0;  // a letter_kind, or the event of a push message
  letter_state state{};
  bool is_urgent = false;  // stored as rank 0, others as 1
  instant posted_at{};
  instant next_at{};  // when it is tried next; or when it ended
  instant give_up_at{};
  std::uint32_t attempts = 0;
  std::vector<std::byte> content{};  // empty once nobody will send it again
  std::vector<std::byte> trace{};
};

// The tables of outbox.db, on one connection. One thread at a time. Throws sql::error.
class letter_rows {
 public:
  explicit letter_rows(sql::connection);

  void put(letter_row const&);  // new, or in place of the old one
  void remove(std::uint64_t id);
  void remove_ended(letter_state, instant before);
  void remove_ended_except_newest(std::size_t kept);  // `kept` counts rows of every state
  std::vector<std::uint64_t> waiting_except_newest(std::size_t kept);
  std::optional<letter_row> find(std::uint64_t id);
  // Those that may be sent, without their contents: first by rank, then by time.
  std::vector<std::uint64_t> due(instant now, std::size_t limit);
  // When the next one of the others may be.
  std::optional<instant> next_after(instant now);
  // Those below `before`, newest first.
  std::vector<letter_row> page(letter_state, std::uint64_t before, std::size_t limit);
  // Of every state, newest first, without their contents.
  std::vector<letter_row> newest(std::size_t limit);
  std::uint64_t last_id();
  std::uint64_t count(letter_state);

  // Up to which row of the journal letters were written; nothing when none ever were.
  std::optional<std::uint64_t> position();
  void set_position(std::uint64_t);

  sql::connection& connection() { return db_; }

 private:
  sql::connection db_;
  sql::statement put_;
  sql::statement remove_;
  sql::statement remove_ended_;
  sql::statement find_;
  sql::statement due_;
  sql::statement next_;
  sql::statement page_;
};

// The SQL that creates the tables.
std::string letter_tables();

// Throws unusable_database, sql::error.
letter_rows open_letter_writer(std::filesystem::path const&);
letter_rows open_letter_reader(std::filesystem::path const&);

}  // namespace chepiao::outbound
