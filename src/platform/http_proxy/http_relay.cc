// The relay of an ordinary request, whose response may be an event stream.

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/read.hpp>

#include "platform/http_proxy/event_parser.h"
#include "platform/http_proxy/forwarded_message.h"
#include "platform/http_proxy/relay.h"

namespace chepiao::http {
namespace {

constexpr auto kResponseHeadBytesMax = std::uint32_t{64} << 10U;
constexpr auto kResponseBodyBytesMax = std::uint64_t{1} << 30U;
constexpr auto kTlsRecordBytes = std::size_t{16} << 10U;

class http_relay final : public relay {
 public:
  http_relay(relay_context& shared, request incoming, std::unique_ptr<responder> reply)
      : relay{shared, std::move(reply), incoming.method != "GET" && incoming.method != "HEAD"},
        head_{forwarded_head(incoming)},
        body_{std::move(incoming.body)} {
    parser_.header_limit(kResponseHeadBytesMax);
    parser_.body_limit(kResponseBodyBytesMax);
  }

 private:
  using error_code = boost::system::error_code;

  std::shared_ptr<http_relay> shared_self() {
    return std::static_pointer_cast<http_relay>(shared_from_this());
  }

  // It reads while it writes, because the upstream may refuse a request before reading its body.
  void send() override {
    boost::asio::async_write(stream(),
                             std::array{boost::asio::buffer(head_), boost::asio::buffer(body_)},
                             [self = shared_self()](error_code ec, std::size_t) {
                               self->is_written_ = !ec;
                               std::string{}.swap(self->body_);
                             });
    buffer_.reserve(kTlsRecordBytes);
    boost::beast::http::async_read_header(
        stream(), buffer_, parser_,
        [self = shared_self()](error_code ec, std::size_t) { self->on_head(ec); });
  }

  void on_head(error_code ec) {
    if (ec || has_ended()) {
      return end();
    }
    if (parser_.get()[boost::beast::http::field::content_type] == "text/event-stream") {
      events_ = take_responder()->stream();
      return on_events({});
    }
    boost::beast::http::async_read(
        stream(), buffer_, parser_,
        [self = shared_self()](error_code failure, std::size_t) { self->on_body(failure); });
  }

  void on_body(error_code ec) {
    if (ec || has_ended()) {
      return end();
    }
    auto const is_reusable = is_written_ && parser_.keep_alive() && buffer_.size() == 0;
    finish(parser_.release(), is_reusable);
  }

  void on_events(error_code ec) {
    auto const bytes =
        std::string_view{static_cast<char const*>(buffer_.data().data()), buffer_.size()};
    if (!events_ || !event_parser_.relay(bytes, *events_) || ec) {
      return end();
    }
    buffer_.clear();
    stream().async_read_some(buffer_.prepare(kTlsRecordBytes),
                             [self = shared_self()](error_code failure, std::size_t size) {
                               self->buffer_.commit(size);
                               self->on_events(failure);
                             });
  }

  bool is_client_gone() const override { return events_ && !events_->open(); }
  void on_end() override { events_.reset(); }

  std::string head_;
  std::string body_;
  bool is_written_ = false;
  boost::beast::flat_buffer buffer_;
  boost::beast::http::response_parser<boost::beast::http::string_body> parser_;
  std::shared_ptr<event_stream> events_;
  event_parser event_parser_;
};

}  // namespace

std::shared_ptr<relay> make_http_relay(relay_context& shared,
                                       request incoming,
                                       std::unique_ptr<responder> reply) {
  return std::make_shared<http_relay>(shared, std::move(incoming), std::move(reply));
}

}  // namespace chepiao::http
