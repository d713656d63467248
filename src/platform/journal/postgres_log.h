#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "platform/journal/table_log.h"

namespace chepiao::postgres {
struct mounted_store;
}

namespace chepiao::journal {

// Which rows a log shows that was opened without an epoch.
enum class visible_rows : std::uint8_t {
  // Those that a leader has seen acknowledged. A later row may be lost in a database failover.
  durable,
  all,
};

// The log in the table `journal` of a store's schema, with the columns of the SQLite journal. Used
// by one thread at a time.
//
// With an epoch it writes, and every append checks the store's fence. Without one it follows: end()
// moves with each call of some_after(), a journal that does not exist yet is empty, and a call
// after a sql::error connects again.
class postgres_log final : public table_log {
 public:
  // Throws sql::error and corrupt_journal.
  explicit postgres_log(postgres::mounted_store const&, visible_rows = visible_rows::durable);
  ~postgres_log() override;
  postgres_log(postgres_log const&) = delete;
  postgres_log& operator=(postgres_log const&) = delete;

  position end() const override;
  position begin_epoch(instant at, std::string const& writer) override;
  position append(instant at, std::uint32_t records, std::span<std::byte const> payload) override;
  void read_after(std::uint64_t seq, std::function<void(row const&)> const& visit) override;
  std::vector<row> some_after(std::uint64_t seq, std::size_t bytes) override;
  std::optional<position> find(std::uint64_t seq) override;
  void adopt(std::span<row const>) override;
  void adopt_first(row const&) override;
  void drop(std::uint64_t first, std::uint64_t last) override;

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao::journal
