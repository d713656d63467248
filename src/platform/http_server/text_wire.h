#pragma once

#include <cstddef>
#include <functional>
#include <string>

#include <boost/system/error_code.hpp>

namespace chepiao::http {

// What is spoken on a connection that is HTTP's no more.
struct speech {
  std::string key;       // Sec-WebSocket-Key; empty: lines
  std::string protocol;  // Sec-WebSocket-Protocol; may be empty
  std::size_t text_max = 0;
};

// Carries the texts of a conversation over a connection that it owns. On the connection's thread
// only; one call of each kind at a time. Whoever calls keeps it until the callback has run.
class text_wire {
 public:
  using error_code = boost::system::error_code;
  using on_done = std::function<void(error_code)>;
  using on_text = std::function<void(error_code, std::string)>;

  virtual ~text_wire() = default;
  virtual void open(on_done) = 0;  // first
  virtual void read(on_text) = 0;
  virtual void write(std::string, on_done) = 0;
  // Says goodbye and waits until the client does. What is being read ends, too.
  virtual void end(on_done) = 0;
  // At once. What is under way fails.
  virtual void close() = 0;
};

}  // namespace chepiao::http
