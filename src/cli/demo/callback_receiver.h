#pragma once

#include <cstdint>
#include <mutex>
#include <string>

#include "platform/base/clock.h"
#include "platform/http_server/server.h"

namespace chepiao::demo {

// An example of an agency's callback endpoint, on a free port of this machine. It checks each
// callback's Standard Webhooks signature and prints the outcome.
class callback_receiver {
 public:
  callback_receiver();

  // Until this is called, every callback is refused.
  void set_secret(std::string webhook_secret);
  std::uint16_t port() const { return server_.port(); }
  std::string url() const;

 private:
  bool is_authentic(http::request const&);
  http::response receive(http::request const&);

  system_clock clock_;
  std::mutex mutex_;
  std::string secret_;
  http::server server_;  // last, so that its threads end first
};

}  // namespace chepiao::demo
