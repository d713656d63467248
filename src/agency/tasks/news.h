#pragma once

#include <cstdint>
#include <span>

#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao::bureau {

// Something changed that somebody may be looking at.
struct news {
  enum class subject : std::uint8_t { task, terminal, money, inbox };
  std::uint64_t seq = 0;  // of the journal; several can have the same
  instant at{};
  subject about{};
  account_id user{};  // whose task, money or inbox; 0: of a terminal
  agency::task_id task{};
  agency::task_state state{};  // of the task
  agency::terminal_id terminal{};
};

// Hears of all that is durable and can be read, in order. Runs on the writer's thread: must not
// block or throw.
class news_listener {
 public:
  virtual ~news_listener() = default;
  virtual void on_news(std::span<news const>) = 0;
};

}  // namespace chepiao::bureau
