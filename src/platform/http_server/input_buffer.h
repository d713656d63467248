#pragma once

#include <cstddef>
#include <cstring>
#include <string_view>
#include <utility>
#include <vector>

#include <boost/asio/buffer.hpp>

namespace chepiao::http {

// What has come from the peer and was not looked at yet.
class input_buffer {
 public:
  std::string_view unread() const { return {bytes_.data() + begin_, end_ - begin_}; }
  void drop(std::size_t size) { begin_ += size; }  // the first bytes of unread()
  void clear() { begin_ = end_ = 0; }

  // Where more may be written, behind what is unread; both together have at least this size. It
  // stays where it is until the next call.
  boost::asio::mutable_buffer room(std::size_t size) {
    if (begin_ > 0) {
      std::memmove(bytes_.data(), bytes_.data() + begin_, end_ - begin_);
      end_ -= std::exchange(begin_, 0);
    }
    if (bytes_.size() < size) {
      bytes_.resize(size);
    }
    return boost::asio::buffer(bytes_.data() + end_, bytes_.size() - end_);
  }
  void add(std::size_t size) { end_ += size; }  // so much was written there

  std::size_t memory() const { return bytes_.size(); }

 private:
  std::vector<char> bytes_;
  std::size_t begin_ = 0;
  std::size_t end_ = 0;
};

}  // namespace chepiao::http
