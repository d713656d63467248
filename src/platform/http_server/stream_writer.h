#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <memory>
#include <string>

#include "platform/base/instant.h"

namespace chepiao::http {

class sse_stream;

// The connection's side of an event stream: says what is to be written next, and when that is all.
// Counts as open while it lives, and with it the stream ends. On the connection's io_thread.
class stream_writer {
 public:
  // `open` was counted up for it, and outlives it.
  stream_writer(std::shared_ptr<sse_stream>, std::atomic<std::uint64_t>& open);
  ~stream_writer();
  stream_writer(stream_writer const&) = delete;
  stream_writer& operator=(stream_writer const&) = delete;

  enum class next : std::uint8_t { write, wait, close };
  using moment = std::chrono::steady_clock::time_point;

  // Each may fill `out`, which is to be written then. The head is being written at first.
  next on_written(std::string& out, moment now);
  next on_changed(std::string& out);
  next on_sweep(std::string& out, moment now, milliseconds heartbeat);
  void end();  // once all is written that waits

 private:
  next take(std::string& out);

  std::shared_ptr<sse_stream> const stream_;
  std::atomic<std::uint64_t>& open_;
  bool is_writing_ = true;
  moment spoke_at_;
};

}  // namespace chepiao::http
