#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>

#include "retail/watch/watch_records.h"
#include "retail/watch/watchman.h"
#include "test/sales/pipeline/rig.h"
#include "test/support/temporary_folder.h"
#include "test/support/world_catalog.h"

namespace chepiao::test {

// One of several programs with the same jobs: a watchman and what it wrote down. It may die while
// the sale goes on, and hears of the sale while it lives. Dies only when it has all its answers;
// it need not have looked at them.
class watch_node final : public durable_listener {
 public:
  using question = std::function<watchman::found_out(account_id, watch_id)>;

  watch_node() { std::filesystem::create_directory(disk_); }

  void start(durable_things& things, pipeline& sales, question const& find_out) {
    records_ = std::make_unique<watch_records>(disk_);
    catalog_.emplace(catalog_of(*things.world));
    watch_ = std::make_unique<watchman>(watchman::parts{
        .catalog = *catalog_, .sales = sales, .records = *records_, .time = things.time});
    watch_->on_work([] {});  // it works when the test says so
    watch_->begin(find_out);
  }
  // Nothing that is written from here on is left after the next death.
  void stop_writing() { std::filesystem::copy(disk_, left_); }
  void die() {
    watch_.reset();
    records_.reset();
    if (std::filesystem::exists(left_)) {
      std::filesystem::remove_all(disk_);
      std::filesystem::rename(left_, disk_);
    }
  }
  bool lives() const { return watch_ != nullptr; }
  watchman& watch() { return *watch_; }
  watch_records const& records() const { return *records_; }

  void on_durable(std::uint64_t seq, shared_records const& what) override {
    if (lives()) {
      watch_->on_durable(seq, what);
    }
  }

 private:
  temporary_folder folder_;
  std::filesystem::path disk_ = folder_.path() / "disk";
  std::filesystem::path left_ = folder_.path() / "left";
  std::unique_ptr<watch_records> records_;
  std::optional<live_catalog> catalog_;
  std::unique_ptr<watchman> watch_;
};

}  // namespace chepiao::test
