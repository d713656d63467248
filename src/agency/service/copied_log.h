#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

#include "platform/journal/open_journal.h"
#include "platform/journal/sqlite_log.h"

namespace chepiao::api::cloud {

// The agencies' journal, which can be copied while the bureau writes it: a piece at a time, between
// two appends.
class copied_log final : public journal::log {
 public:
  explicit copied_log(std::filesystem::path const& folder)
      : inner_{journal::open_journal(folder)} {}

  // Copies the rows up to `last` into a folder that has no journal.
  void copy_to(std::filesystem::path const& folder, std::uint64_t last) {
    auto copy = journal::sqlite_log{folder};
    for (;;) {
      auto rows = next_rows(copy.end().seq);
      std::erase_if(rows, [&](journal::row const& each) { return each.seq > last; });
      if (rows.empty()) {
        return;
      }
      copy.adopt(rows);
      copy.keep_house(journal::lull::short_gap);
    }
  }

  journal::position end() const override {
    auto const lock = std::lock_guard{mutex_};
    return inner_->end();
  }
  journal::position begin_epoch(instant at, std::string const& writer) override {
    auto const lock = std::lock_guard{mutex_};
    return inner_->begin_epoch(at, writer);
  }
  journal::position append(instant at,
                           std::uint32_t records,
                           std::span<std::byte const> payload) override {
    auto const lock = std::lock_guard{mutex_};
    return inner_->append(at, records, payload);
  }
  void read_after(std::uint64_t seq,
                  std::function<void(journal::row const&)> const& visit) override {
    auto const lock = std::lock_guard{mutex_};
    inner_->read_after(seq, visit);
  }
  std::optional<journal::position> find(std::uint64_t seq) override {
    auto const lock = std::lock_guard{mutex_};
    return inner_->find(seq);
  }
  void keep_house(journal::lull l) override {
    auto const lock = std::lock_guard{mutex_};
    inner_->keep_house(l);
  }

 private:
  static constexpr auto kPiece = std::size_t{256} << 10;  // a millisecond or two

  std::vector<journal::row> next_rows(std::uint64_t seq) {
    auto const lock = std::lock_guard{mutex_};
    return inner_->some_after(seq, kPiece);
  }

  mutable std::mutex mutex_;
  std::unique_ptr<journal::log> const inner_;
};

}  // namespace chepiao::api::cloud
