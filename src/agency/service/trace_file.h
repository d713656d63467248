#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <mutex>
#include <string_view>

#include "platform/crypto/cipher.h"
#include "platform/db/sql.h"
#include "platform/db/store_definition.h"

namespace chepiao::api::cloud {

store_definition traces_store();

// agency/traces.db: the newest of what is looked into when something went wrong, for a while. What
// may name people is sealed. Whoever loses the file loses nothing else.
class trace_file {
 public:
  // One that is damaged is begun anew. Throws sql::error, std::system_error.
  trace_file(std::filesystem::path const& folder, cipher const& seal);

  // The result of `use(connection)`. Any thread, one at a time; it may take a while.
  template <typename Use>
  auto with(Use use) {
    auto const alone = std::lock_guard{mutex_};
    return use(db_);
  }
  cipher const& seal() const { return seal_; }

  // The folder exists and has none. Throws sql::error.
  void backup_to(std::filesystem::path const& folder);

 private:
  std::mutex mutex_;
  sql::connection db_;
  cipher const& seal_;
};

// Within `with`: drops all but the newest rows of this owner, in a table with numbers that rise.
void keep_newest(sql::connection&,
                 std::string_view table,
                 std::string_view owner_column,
                 std::uint64_t owner,
                 std::size_t most);

}  // namespace chepiao::api::cloud
