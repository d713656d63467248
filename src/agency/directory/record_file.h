#pragma once

#include <filesystem>
#include <memory>
#include <mutex>
#include <shared_mutex>
#include <span>
#include <utility>

#include "agency/directory/records.h"
#include "identity/accounts/or_refusal.h"
#include "platform/base/clock.h"
#include "platform/base/result.h"
#include "platform/base/rng.h"
#include "platform/crypto/cipher.h"
#include "platform/db/sql.h"
#include "platform/db/store_definition.h"
#include "platform/db/transaction.h"

namespace chepiao::offices {

store_definition directory_store();
// The key that record_file takes.
digest256 directory_key(key_ring const&);

// DIR/agency.db, all of it in memory, too. Readers of any thread take a snapshot and never wait for
// who writes; writers wait for each other and for the disk.
class record_file {
 public:
  // Creates it, sealed with what is derived from `key`, which stays the same for good. Throws
  // std::runtime_error when it was written with another key, unusable_database, sql::error,
  // corrupt_bytes.
  record_file(std::filesystem::path const& data_folder,
              digest256 const& key,
              clock const&,
              rng&,
              std::span<secret_key const> key_rotations = {});

  std::shared_ptr<records const> now() const;

  // What `work(connection, next)` returns, a result: next is what holds from then on, and durable
  // by the time that anybody sees it. A refusal leaves everything as it was. Refusals beside those
  // of `work`: storage_full, overloaded.
  template <typename Work>
  auto write(Work work)
      -> decltype(work(std::declval<sql::connection&>(), std::declval<records&>())) {
    return or_refusal([&] {
      auto const alone = std::lock_guard{writing_};
      auto const next = std::make_shared<records>(*now());
      auto all = transaction{db_};
      auto outcome = work(db_, *next);
      if (outcome) {
        all.commit();
        publish(next);
      }
      return outcome;
    });
  }

  // What `work(connection)` returns, for the tables that are not in memory. Throws sql::error.
  template <typename Work>
  auto read(Work work) {
    auto const alone = std::lock_guard{writing_};
    return work(db_);
  }

  // A consistent copy while others write; the folder exists and has none. Throws sql::error.
  void backup_to(std::filesystem::path const& folder);

  cipher const& seals() const { return seals_; }
  clock const& time() const { return time_; }
  rng& random() const { return random_; }

 private:
  void publish(std::shared_ptr<records const>) noexcept;

  clock const& time_;
  rng& random_;
  cipher const seals_;
  std::mutex writing_;  // whoever uses db_
  sql::connection db_;
  mutable std::shared_mutex reading_;
  std::shared_ptr<records const> now_;
};

// Changes one book of the records that will hold.
template <typename Book, typename Change>
void edit(std::shared_ptr<Book const>& book, Change change) {
  auto next = std::make_shared<Book>(*book);
  change(*next);
  book = std::move(next);
}

}  // namespace chepiao::offices
