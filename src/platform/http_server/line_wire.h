#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>

#include "platform/http_server/text_wire.h"

namespace chepiao::http {

// Texts as lines over TLS: each heard one ends with \n or \r\n. What is said goes out as it is.
class line_wire final : public text_wire {
 public:
  using stream = boost::asio::ssl::stream<boost::asio::ip::tcp::socket>;

  // Of a line that is longer than `text_max` bytes one more is told, and the rest left out.
  line_wire(stream, std::size_t text_max);

  void open(on_done) override;
  void read(on_text) override;
  void write(std::string, on_done) override;
  void end(on_done) override;
  void close() override;

 private:
  std::optional<std::string> next_line();

  stream stream_;
  std::size_t const text_max_;
  std::array<char, 4096> received_{};
  std::string unread_;
  std::string line_;  // its beginning
  std::string out_;
};

}  // namespace chepiao::http
