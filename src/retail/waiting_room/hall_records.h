#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <mutex>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/expiry.h"
#include "platform/db/sql.h"
#include "platform/db/store_definition.h"
#include "retail/waiting_room/sale_plan.h"

namespace chepiao {

store_definition waiting_rooms_store();

// The pages of each sale's record, in order and only ever more of them.
class hall_records {
 public:
  virtual ~hall_records() = default;

  // Durable when it returns; nothing was written when it throws. `page`: from 1, without holes. One
  // thread.
  virtual void append(sale_id, std::uint32_t page, std::string_view text) = 0;

  // Below: any thread.

  // Those that have a page, rising.
  virtual std::vector<sale_id> sales() const = 0;
  // Whole pages after `page` until there are `bytes_max` bytes or more; empty at the end. Sets
  // `page` to the last one.
  virtual std::string read_after(sale_id, std::uint32_t& page, std::size_t bytes_max) const = 0;
  // The text of one page; empty when there is none.
  virtual std::string read(sale_id, std::uint32_t page) const = 0;
};

// In DIR/hall.db. What it throws: unusable_database, sql::error.
class hall_database final : public hall_records {
 public:
  explicit hall_database(std::filesystem::path const& data_folder);

  void append(sale_id, std::uint32_t page, std::string_view text) override;
  std::vector<sale_id> sales() const override;
  std::string read_after(sale_id, std::uint32_t& page, std::size_t bytes_max) const override;
  std::string read(sale_id, std::uint32_t page) const override;

  // A consistent copy while others write; the folder exists and has none.
  void backup_to(std::filesystem::path const& folder) const;

  // Deletes pages of a sale that ended before the cutoff, the last ones first, because start-up
  // reads the first. The newest sale stays, so that no id is given twice. Any thread; also throws
  // corrupt_bytes.
  expiry_result delete_expired(expiry_request const&);

 private:
  std::mutex writer_mutex_;
  sql::connection writer_;
  sql::statement insert_;
  mutable std::mutex mutex_;  // of the reader
  mutable sql::connection reader_;
};

}  // namespace chepiao
