// The relay of a WebSocket. Like every http::talk, it has one answer for each message.

#include <chrono>
#include <cstddef>
#include <optional>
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

// Only a bound: the upstream applies the deadlines of the conversation.
constexpr auto kConversationIdleMax = std::chrono::hours{1};

class web_socket_relay final : public relay {
 public:
  web_socket_relay(relay_context& shared, request asked, std::unique_ptr<responder> reply)
      : relay{shared, std::move(reply), false}, asked_{std::move(asked)} {}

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

  std::shared_ptr<web_socket_relay> self() {
    return std::static_pointer_cast<web_socket_relay>(shared_from_this());
  }

  void send() override {
    socket_ = std::make_unique<client_socket>(stream());
    socket_->binary(true);  // a client's message need not be UTF-8
    socket_->set_option(boost::beast::websocket::stream_base::decorator{
        [headers = forwarded_headers(asked_)](boost::beast::websocket::request_type& upgrade) {
          for (auto const& [name, value] : headers) {
            auto const is_of_this_hop =
                name.starts_with("sec-websocket-") && name != "sec-websocket-protocol";
            if (!is_of_this_hop && name != "host") {
              upgrade.insert(name, value);
            }
          }
        }});
    socket_->async_handshake(accepted_, asked_.header("host").value_or("localhost"),
                             forwarded_target(asked_),
                             [kept = self()](error_code ec) { kept->on_handshake(ec); });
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
        asked_,
        {.hear = client_side{self()},
         .first_deadline = kConversationIdleMax,
         .idle_deadline = kConversationIdleMax,
         .protocol = std::string{accepted_[boost::beast::http::field::sec_websocket_protocol]}});
  }

  // A read is always under way, because only a read answers the upstream's pings.
  void read() {
    socket_->async_read(in_, [kept = self()](error_code ec, std::size_t) {
      if (ec || !kept->answer_) {
        return kept->end();
      }
      auto text = std::string{static_cast<char const*>(kept->in_.data().data()), kept->in_.size()};
      kept->in_.clear();
      std::exchange(kept->answer_, nullptr)({.text = std::move(text)});
      kept->read();
    });
  }

  // Dropping `answer` closes the client's connection.
  void write(std::string text, talk::teller answer) {
    if (has_ended()) {
      return;
    }
    answer_ = std::move(answer);
    out_ = std::move(text);
    socket_->async_write(boost::asio::buffer(out_), [kept = self()](error_code ec, std::size_t) {
      if (ec) {
        kept->end();
      }
    });
  }

  void on_end() override { answer_ = nullptr; }

  using client_socket = boost::beast::websocket::stream<upstream_connection::tls_stream&, false>;

  request const asked_;
  std::unique_ptr<client_socket> socket_;
  upstream_response accepted_;
  boost::beast::flat_buffer in_;
  std::string out_;
  talk::teller answer_;  // of the message that the upstream is working on
};

}  // namespace

std::shared_ptr<relay> make_web_socket_relay(relay_context& shared,
                                             request asked,
                                             std::unique_ptr<responder> reply) {
  return std::make_shared<web_socket_relay>(shared, std::move(asked), std::move(reply));
}

}  // namespace chepiao::http
