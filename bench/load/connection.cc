#include "bench/load/connection.h"

#include <cerrno>
#include <cstring>
#include <span>
#include <system_error>

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

#include "bench/load/api_client.h"

namespace chepiao::load {
namespace {

constexpr auto kReadBytes = std::size_t{16} << 10U;

bool would_block() {
  return errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR;
}

}  // namespace

void connection::open(std::string const& host, std::uint16_t port, bool tls) {
  close();
  socket_ = connected_socket(host, port);
  if (tls) {
    try {
      tls_.emplace(socket_);
    } catch (std::system_error const&) {
      close();
      throw;
    }
  }
  ::fcntl(socket_, F_SETFL, ::fcntl(socket_, F_GETFL) | O_NONBLOCK);
  out_.clear();
  sent_ = 0;
  filled_ = 0;
}

void connection::close() {
  tls_.reset();
  if (socket_ >= 0) {
    ::close(socket_);
    socket_ = -1;
  }
}

bool connection::send(std::string_view request) {
  out_ = request;
  sent_ = 0;
  return flush();
}

bool connection::flush() {
  if (tls_) {
    auto const written = tls_->write(std::span{out_}.subspan(sent_));
    sent_ += written.value_or(0);
    return written.has_value();
  }
  auto const count =
      ::send(socket_, out_.data() + sent_, out_.size() - sent_, MSG_NOSIGNAL | MSG_DONTWAIT);
  if (count < 0) {
    return would_block();
  }
  sent_ += static_cast<std::size_t>(count);
  return true;
}

std::optional<std::size_t> connection::read_some() {
  if (in_.size() < filled_ + kReadBytes) {
    in_.resize(filled_ + 2 * kReadBytes);
  }
  auto const room = std::span{in_}.subspan(filled_);
  if (tls_) {
    return tls_->read(room);
  }
  auto const count = ::recv(socket_, room.data(), room.size(), 0);
  if (count > 0) {
    return static_cast<std::size_t>(count);
  }
  return count < 0 && would_block() ? std::optional<std::size_t>{0} : std::nullopt;
}

parsed connection::receive(http_reply& reply) {
  auto broken = false;
  for (auto more = true; more;) {
    auto const count = read_some();
    broken = !count;
    filled_ += count.value_or(0);
    more = count.value_or(0) > 0 && tls_ && tls_->has_buffered();
  }
  auto const found = parse({in_.data(), filled_}, reply);
  reply_bytes_ = found.bytes;
  // The end of a TLS session may follow a whole reply.
  return broken && found.state != parsed::whole ? parsed::broken : found.state;
}

void connection::done() {
  std::memmove(in_.data(), in_.data() + reply_bytes_, filled_ - reply_bytes_);
  filled_ -= reply_bytes_;
  reply_bytes_ = 0;
}

}  // namespace chepiao::load
