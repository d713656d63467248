#pragma once

#include <cstddef>
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>

#include <openssl/ssl.h>

#include "test/support/http_client.h"

namespace chepiao::test {

// TLS over a connection that was opened already, without looking at who is there. One thread.
class tls_client {
 public:
  explicit tls_client(http_client& over, int version_max = TLS1_3_VERSION)
      : context_{SSL_CTX_new(TLS_client_method())} {
    SSL_CTX_set_security_level(context_.get(), 0);
    SSL_CTX_set_max_proto_version(context_.get(), version_max);
    constexpr auto kOffer = std::string_view{"\x02h2\x08http/1.1"};
    SSL_CTX_set_alpn_protos(context_.get(), reinterpret_cast<unsigned char const*>(kOffer.data()),
                            static_cast<unsigned>(kOffer.size()));
    ssl_.reset(SSL_new(context_.get()));
    SSL_set_fd(ssl_.get(), over.descriptor());
  }

  int connect() { return SSL_connect(ssl_.get()); }
  std::string version() const { return SSL_get_version(ssl_.get()); }
  // The server's certificate, as PEM.
  std::string certificate() const {
    auto const memory = std::unique_ptr<BIO, freed_by<BIO_free>>{BIO_new(BIO_s_mem())};
    PEM_write_bio_X509(memory.get(), SSL_get0_peer_certificate(ssl_.get()));
    auto* text = static_cast<char*>(nullptr);
    auto const size = BIO_get_mem_data(memory.get(), &text);
    return {text, static_cast<std::size_t>(size)};
  }
  std::string protocol() const {
    auto const* name = static_cast<unsigned char const*>(nullptr);
    auto size = 0U;
    SSL_get0_alpn_selected(ssl_.get(), &name, &size);
    return {reinterpret_cast<char const*>(name), size};
  }
  void send(std::string_view text) {
    SSL_write(ssl_.get(), text.data(), static_cast<int>(text.size()));
  }
  // With the next send(), asks the server to change its keys too. TLS 1.3 only.
  bool request_key_update() { return SSL_key_update(ssl_.get(), SSL_KEY_UPDATE_REQUESTED) == 1; }
  // Everything up to the end of the connection.
  std::string receive_all() {
    auto text = std::string{};
    char bytes[16'384];
    for (auto size = SSL_read(ssl_.get(), bytes, sizeof bytes); size > 0;
         size = SSL_read(ssl_.get(), bytes, sizeof bytes)) {
      text.append(bytes, static_cast<std::size_t>(size));
    }
    return text;
  }
  // So many bytes; throws when the connection ends before.
  std::string read(std::size_t size) {
    auto out = std::string(size, '\0');
    for (auto got = std::size_t{0}; got < size;) {
      auto const some = SSL_read(ssl_.get(), out.data() + got, static_cast<int>(size - got));
      if (some <= 0) {
        throw std::runtime_error{"the server ended the connection"};
      }
      got += static_cast<std::size_t>(some);
    }
    return out;
  }
  // Without its end.
  std::string read_line() {
    auto line = read(1);
    while (!line.ends_with('\n')) {
      line += read(1);
    }
    line.pop_back();
    return line;
  }

 private:
  template <auto Free>
  struct freed_by {
    template <typename Thing>
    void operator()(Thing* thing) const {
      Free(thing);
    }
  };
  std::unique_ptr<SSL_CTX, freed_by<SSL_CTX_free>> context_;
  std::unique_ptr<SSL, freed_by<SSL_free>> ssl_;
};

}  // namespace chepiao::test
