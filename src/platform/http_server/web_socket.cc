#include "platform/http_server/web_socket.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/core/stream_traits.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/message.hpp>
#include <boost/beast/http/rfc7230.hpp>
#include <boost/beast/websocket/ssl.hpp>
#include <boost/beast/websocket/stream.hpp>

#include "platform/http_server/characters.h"

namespace chepiao::http {
namespace {

namespace websocket = boost::beast::websocket;

// Of a client that says nothing a sign of life is asked for after half of it: so whoever stands
// between does not forget the connection, and one whose client is gone ends.
constexpr auto kSilence = std::chrono::seconds{100};
constexpr auto kHandshake = std::chrono::seconds{5};

constexpr auto kSocketVersion = std::string_view{"13"};
constexpr auto kKeyBytes = std::size_t{24};  // 16 of chance, as base64

// What the client asked for, as far as it matters for the answer.
auto handshake_for(std::string const& key) {
  using boost::beast::http::field;
  constexpr auto kHttp11 = 11;
  auto out = boost::beast::http::request<boost::beast::http::empty_body>{
      boost::beast::http::verb::get, "/", kHttp11};
  out.set(field::host, "-");
  out.set(field::connection, "upgrade");
  out.set(field::upgrade, "websocket");
  out.set(field::sec_websocket_version, kSocketVersion);
  out.set(field::sec_websocket_key, key);
  return out;
}

template <typename Stream>
class web_socket final : public text_wire {
 public:
  web_socket(Stream stream, speech const& how)
      : socket_{std::move(stream)}, handshake_{handshake_for(how.key)} {
    socket_.set_option(websocket::stream_base::timeout{
        .handshake_timeout = kHandshake, .idle_timeout = kSilence, .keep_alive_pings = true});
    socket_.set_option(websocket::stream_base::decorator{
        [protocol = how.protocol](websocket::response_type& answer) {
          answer.set(boost::beast::http::field::server, "chepiao");
          if (!protocol.empty()) {
            answer.set(boost::beast::http::field::sec_websocket_protocol, protocol);
          }
        }});
    socket_.read_message_max(how.text_max);
    socket_.auto_fragment(false);
    socket_.text(true);
  }

  void open(on_done tell) override { socket_.async_accept(handshake_, std::move(tell)); }

  void read(on_text tell) override {
    socket_.async_read(in_, [this, tell = std::move(tell)](error_code ec, std::size_t) {
      auto text = std::string{static_cast<char const*>(in_.data().data()), in_.size()};
      in_.clear();
      tell(ec, std::move(text));
    });
  }

  void write(std::string text, on_done tell) override {
    out_ = std::move(text);
    socket_.async_write(boost::asio::buffer(out_),
                        [tell = std::move(tell)](error_code ec, std::size_t) { tell(ec); });
  }

  void end(on_done tell) override {
    socket_.async_close(websocket::close_code::going_away, std::move(tell));
  }

  void close() override {
    // Else the thread would wait for a sign of life.
    socket_.set_option(
        websocket::stream_base::timeout{.handshake_timeout = websocket::stream_base::none(),
                                        .idle_timeout = websocket::stream_base::none(),
                                        .keep_alive_pings = false});
    auto ignored = error_code{};
    boost::beast::get_lowest_layer(socket_).close(ignored);
  }

 private:
  // Nobody needs compression here, and it would let a small message become a large one.
  websocket::stream<Stream, false> socket_;
  boost::beast::http::request<boost::beast::http::empty_body> handshake_;
  boost::beast::flat_buffer in_;
  std::string out_;
};

}  // namespace

std::optional<std::string> web_socket_key(request const& asked) {
  auto const connection = asked.header("connection").value_or("");
  auto options = boost::beast::http::token_list{{connection.data(), connection.size()}};
  auto const key = asked.header("sec-websocket-key").value_or("");
  auto const is_whole = asked.method == "GET" &&
                        equals_ignoring_case(asked.header("upgrade").value_or(""), "websocket") &&
                        options.exists("upgrade") &&
                        asked.header("sec-websocket-version") == kSocketVersion &&
                        key.size() == kKeyBytes && key.ends_with("==");
  return is_whole ? std::optional{std::string{key}} : std::nullopt;
}

std::unique_ptr<text_wire> make_web_socket(boost::asio::ip::tcp::socket over, speech const& how) {
  return std::make_unique<web_socket<boost::asio::ip::tcp::socket>>(std::move(over), how);
}

std::unique_ptr<text_wire> make_web_socket(
    boost::asio::ssl::stream<boost::asio::ip::tcp::socket> over, speech const& how) {
  return std::make_unique<web_socket<boost::asio::ssl::stream<boost::asio::ip::tcp::socket>>>(
      std::move(over), how);
}

}  // namespace chepiao::http
