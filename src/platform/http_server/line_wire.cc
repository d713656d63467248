#include "platform/http_server/line_wire.h"

#include <algorithm>
#include <utility>

#include <boost/asio/write.hpp>

namespace chepiao::http {

line_wire::line_wire(stream over, std::size_t text_max)
    : stream_{std::move(over)}, text_max_{text_max} {}

void line_wire::open(on_done tell) {
  tell({});
}

std::optional<std::string> line_wire::next_line() {
  auto const end = unread_.find('\n');
  line_.append(unread_, 0, std::min(end, text_max_ + 1 - line_.size()));
  if (end == std::string::npos) {
    unread_.clear();
    return std::nullopt;
  }
  unread_.erase(0, end + 1);
  if (line_.ends_with('\r')) {
    line_.pop_back();
  }
  return std::exchange(line_, {});
}

void line_wire::read(on_text tell) {
  if (auto line = next_line()) {
    return tell({}, *std::move(line));
  }
  stream_.async_read_some(boost::asio::buffer(received_),
                          [this, tell = std::move(tell)](error_code ec, std::size_t size) {
                            if (ec) {
                              return tell(ec, {});
                            }
                            unread_.append(received_.data(), size);
                            read(tell);
                          });
}

void line_wire::write(std::string text, on_done tell) {
  out_ = std::move(text);
  boost::asio::async_write(stream_, boost::asio::buffer(out_),
                           [tell = std::move(tell)](error_code ec, std::size_t) { tell(ec); });
}

void line_wire::end(on_done tell) {
  stream_.async_shutdown(std::move(tell));
}

void line_wire::close() {
  auto ignored = error_code{};
  stream_.next_layer().close(ignored);
}

}  // namespace chepiao::http
