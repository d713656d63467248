// The relay of a WebSocket. Like every http::talk, it has one answer for each message.

#include <chrono>
#include <cstddef>
#include <utility>

#include <boost/asio/post.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/websocket/ssl.hpp>
#include <boost/beast/websocket/stream.hpp>

#include "platform/http_proxy/forwarded_message.h"
#include "platform/http_proxy/relay.h"
#include "platform/http_server/talk.h"

namespace chepiao::http {
namespace {

// Just above the upstream's deadline. If the upstream closes between two messages, the client is
// closed at its next message or after this time.
constexpr auto kConversationIdleMax = std::chrono::seconds{610};

class web_socket_relay final : public relay {
 public:
  web_socket_relay(relay_context& shared, request incoming, std::unique_ptr<responder> reply)
      : relay{shared, std::move(reply), false}, incoming_{std::move(incoming)} {}

 private:
  using error_code = boost::system::error_code;

  // The client's side. It lives on a thread of the server, and goes with the client's connection.
  class client_side {
   public:
    explicit client_side(std::shared_ptr<web_socket_relay> to) : to_{std::move(to)} {}
    client_side(client_side&&) noexcept = default;
    client_side& operator=(client_side&&) = delete;
    ~client_side() {
      if (to_) {
        boost::asio::post(to_->context().loop, [to = to_] { to->end(); });
      }
    }

    void operator()(std::string text, talk::teller answer) const {
      boost::asio::post(to_->context().loop,
                        [to = to_, text = std::move(text), answer = std::move(answer)]() mutable {
                          to->write(std::move(text), std::move(answer));
                        });
    }

   private:
    std::shared_ptr<web_socket_relay> to_;
  };

  std::shared_ptr<web_socket_relay> shared_self() {
    return std::static_pointer_cast<web_socket_relay>(shared_from_this());
  }

  void send() override {
    socket_ = std::make_unique<client_socket>(stream());
    socket_->binary(true);  // a client's message need not be UTF-8
    socket_->set_option(boost::beast::websocket::stream_base::decorator{
        [headers = forwarded_headers(incoming_)](boost::beast::websocket::request_type& upgrade) {
          for (auto const& [name, value] : headers) {
            auto const is_of_this_hop =
                name.starts_with("sec-websocket-") && name != "sec-websocket-protocol";
            if (!is_of_this_hop && name != "host") {
              upgrade.insert(name, value);
            }
          }
        }});
    socket_->async_handshake(accepted_, incoming_.header("host").value_or("localhost"),
                             forwarded_target(incoming_),
                             [self = shared_self()](error_code ec) { self->on_handshake(ec); });
  }

  void on_handshake(error_code ec) {
    if (ec == boost::beast::websocket::error::upgrade_declined && !has_ended()) {
      return finish(std::move(accepted_), false);
    }
    if (ec || has_ended()) {
      return end();
    }
    read();
    take_responder()->converse(
        incoming_,
        {.hear = client_side{shared_self()},
         .first_deadline = kConversationIdleMax,
         .idle_deadline = kConversationIdleMax,
         .protocol = std::string{accepted_[boost::beast::http::field::sec_websocket_protocol]}});
  }

  // A read is always under way, because only a read answers the upstream's pings.
  void read() {
    socket_->async_read(in_, [self = shared_self()](error_code ec, std::size_t) {
      if (ec || !self->answer_) {
        return self->end();
      }
      auto text = std::string{static_cast<char const*>(self->in_.data().data()), self->in_.size()};
      self->in_.clear();
      std::exchange(self->answer_, nullptr)({.text = std::move(text)});
      self->read();
    });
  }

  // Dropping `answer` closes the client's connection.
  void write(std::string text, talk::teller answer) {
    if (has_ended()) {
      return;
    }
    answer_ = std::move(answer);
    out_ = std::move(text);
    socket_->async_write(boost::asio::buffer(out_),
                         [self = shared_self()](error_code ec, std::size_t) {
                           if (ec) {
                             self->end();
                           }
                         });
  }

  void on_end() override { answer_ = nullptr; }

  using client_socket = boost::beast::websocket::stream<upstream_connection::tls_stream&, false>;

  request const incoming_;
  std::unique_ptr<client_socket> socket_;
  upstream_response accepted_;
  boost::beast::flat_buffer in_;
  std::string out_;
  talk::teller answer_;  // of the message that the upstream is working on
};

}  // namespace

std::shared_ptr<relay> make_web_socket_relay(relay_context& shared,
                                             request incoming,
                                             std::unique_ptr<responder> reply) {
  return std::make_shared<web_socket_relay>(shared, std::move(incoming), std::move(reply));
}

}  // namespace chepiao::http
