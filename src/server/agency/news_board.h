#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <vector>

#include "agency/tasks/news.h"
#include "platform/http_server/server.h"

namespace chepiao::api::cloud {

// Tells who is signed in at once what changed of what they see. Pages then ask for what they show.
// Any thread.
class news_board final : public bureau::news_listener {
 public:
  // Is somebody to hear of it? Asked on the bureau's thread, one at a time: must not block or
  // throw.
  using interest = std::function<bool(bureau::news const&)>;

  // Ends with the client. The server bounds how many there are.
  void add(interest, std::shared_ptr<http::event_stream>);
  void on_news(std::span<bureau::news const>) override;
  void close();

 private:
  struct reader {
    interest in;
    std::shared_ptr<http::event_stream> to;
  };
  std::mutex mutex_;
  std::vector<reader> readers_;
};

}  // namespace chepiao::api::cloud
