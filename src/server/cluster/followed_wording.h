#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>

#include "platform/db/sql.h"
#include "platform/runtime/bell_thread.h"

namespace chepiao::app {

// A follower's copy of the operator's languages and rewordings, which it polls from the database.
// After a failure, the last copy stays in force. Thread: "wording".
class followed_wording {
 public:
  explicit followed_wording(std::filesystem::path const& data_folder);
  void stop() { thread_.stop(); }

 private:
  void poll();

  std::filesystem::path const store_;
  std::optional<sql::connection> db_;
  std::optional<std::int64_t> revision_;
  bool is_failing_ = false;
  bell_thread thread_{"wording"};
};

}  // namespace chepiao::app
