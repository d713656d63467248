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

// Each lane has its own slots, so that neither waits for the other. Stored.
enum class delivery_lane : std::uint8_t {
  direct,  // each message has its own receiver; also all that earlier releases queued
  mail,    // all go through one server
};

// A letter as outbox.db has it. What it says, to whom, and what the server said are sealed.
struct letter_row {
  std::uint64_t id = 0;
  std::uint8_t kind = 0;  // a letter_kind, or the event of a push message
  letter_state state{};
  bool is_urgent = false;
  instant posted_at{};
  instant next_at{};  // when it is tried next; or when it ended
  instant give_up_at{};
  std::uint32_t attempts = 0;
  std::vector<std::byte> content{};  // empty once nobody will send it again
  std::vector<std::byte> trace{};
  // As in new_message.
  delivery_lane lane{};
  bool goes_first = false;
  std::int64_t topic = 0;  // 0 again once it is sent
  std::int64_t news = 0;
  bool is_held = false;  // behind an earlier one of its topic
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
  std::vector<std::uint64_t> due(delivery_lane, instant now, std::size_t limit);
  // When the next of those that were postponed may be.
  std::optional<instant> next_after(instant now);
  void make_all_due(delivery_lane, instant now);
  // Those that a wrong clock has put off for longer than any retry.
  void make_due_if_dated_ahead(instant now);
  std::vector<letter_row> of_topic(std::int64_t);  // oldest first
  // Those below `before`, newest first.
  std::vector<letter_row> page(letter_state, std::uint64_t before, std::size_t limit);
  // Of every state, newest first, without their contents.
  std::vector<letter_row> newest(std::size_t limit);
  std::uint64_t last_id();
  std::uint64_t count(letter_state);

  // Up to which row of the journal letters were written; nothing when none ever were.
  std::optional<std::uint64_t> position();
  void set_position(std::uint64_t);

  // The email addresses that were refused, by a keyed hash. Only outbox.db has this table.
  void add_bounce(std::int64_t address_key, instant);
  void remove_bounce(std::int64_t address_key);
  void remove_bounces_before(instant);
  bool has_bounce(std::int64_t address_key);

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
  sql::statement topic_;
};

// The SQL that creates the tables, and that which later added lanes and topics.
std::string letter_tables();
std::string letter_order_columns();

// Throws unusable_database, sql::error.
letter_rows open_letter_writer(std::filesystem::path const&);
letter_rows open_letter_reader(std::filesystem::path const&);

}  // namespace chepiao::outbound
