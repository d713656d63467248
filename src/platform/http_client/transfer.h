#pragma once

#include <expected>
#include <string>

#include "platform/base/instant.h"
#include "platform/http_client/caller.h"

namespace chepiao::outbound {

using curl_handle = void*;  // a CURL*

// One exchange with a server, whatever it speaks.
class transfer {
 public:
  virtual ~transfer() = default;
  virtual std::string const& url() const = 0;
  virtual seconds timeout() const = 0;
  // Says what is to be sent, and takes what comes; the way there is the dialer's. On one of its
  // threads.
  virtual void set_up(curl_handle) = 0;
  // Exactly once, after set_up or without it, with the last status that the server gave. On the
  // same thread, or within run().
  virtual void done(std::expected<int, no_answer>) noexcept = 0;
};

}  // namespace chepiao::outbound
