#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <utility>
#include <vector>

#include "platform/base/bytes.h"

namespace chepiao {

using byte_sink = std::function<void(std::span<std::byte const>)>;
// Passes its bytes to the sink in pieces. Every call gives the same bytes.
using byte_producer = std::function<void(byte_sink const&)>;

// A byte sequence whose large parts are only produced while it is read, so that it never has to be
// in memory as a whole. One thread builds it, and then any thread may read it.
class deferred_bytes {
 public:
  // Appends bytes now. The reference stays valid across defer().
  byte_writer& writer() { return tail_; }
  // Appends the bytes of a producer, which must own all that it reads.
  void defer(byte_producer source) {
    parts_.push_back({.before = std::exchange(tail_, {}).take(), .source = std::move(source)});
  }

  void write_to(byte_sink const& sink) const {
    for (auto const& each : parts_) {
      sink(each.before);
      each.source(sink);
    }
    sink(tail_.bytes());
  }
  std::vector<std::byte> to_vector() const {
    auto out = byte_writer{};
    write_to([&](auto piece) { out.put_bytes(piece); });
    return out.take();
  }

 private:
  struct part {
    std::vector<std::byte> before;
    byte_producer source;
  };

  std::vector<part> parts_;
  byte_writer tail_;
};

}  // namespace chepiao
