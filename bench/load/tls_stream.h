#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <span>

struct ssl_st;

namespace chepiao::load {

// The client side of a TLS session on a socket that the caller owns. It does not verify the server.
class tls_stream {
 public:
  // Shakes hands, so the socket must still be blocking. Throws std::system_error.
  explicit tls_stream(int socket);

  // Both return the bytes transferred, 0 if the socket would block, and nothing if it is broken.
  std::optional<std::size_t> write(std::span<char const>);
  std::optional<std::size_t> read(std::span<char>);
  // Whether bytes have left the socket but were not read yet. Polling does not report those.
  bool has_buffered() const;

 private:
  struct deleter {
    void operator()(ssl_st*) const;
  };
  std::optional<std::size_t> outcome(int result, std::size_t count) const;

  std::unique_ptr<ssl_st, deleter> session_;
};

}  // namespace chepiao::load
