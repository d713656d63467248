#include "platform/http_server/tls_records.h"

#include <cstddef>
#include <memory>

#include <openssl/bio.h>
#include <openssl/err.h>

#include "platform/base/check.h"

namespace chepiao::http {
namespace {

int append_to_string(BIO* sink, char const* bytes, std::size_t size, std::size_t* written) {
  static_cast<std::string*>(BIO_get_data(sink))->append(bytes, size);
  *written = size;
  return 1;
}

// OpenSSL flushes after a key update, and takes a failure for a broken connection.
long control_string_sink(BIO*, int command, long, void*) {
  return command == BIO_CTRL_FLUSH ? 1 : 0;
}

BIO_METHOD const* string_sink_method() {
  static auto const* const method = [] {
    auto* const made = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "string");
    CHECK(made != nullptr);
    BIO_meth_set_write_ex(made, append_to_string);
    BIO_meth_set_ctrl(made, control_string_sink);
    return made;
  }();
  return method;
}

// This thread's sink, with a reference for the caller.
BIO* string_sink(std::string& out) {
  thread_local auto const sink =
      std::unique_ptr<BIO, decltype(&BIO_free)>{BIO_new(string_sink_method()), BIO_free};
  CHECK(sink != nullptr);
  BIO_set_data(sink.get(), &out);
  BIO_set_init(sink.get(), 1);
  BIO_up_ref(sink.get());
  return sink.get();
}

bool write_whole(SSL* connection, boost::asio::const_buffer bytes) {
  while (bytes.size() > 0) {
    auto written = std::size_t{0};
    if (SSL_write_ex(connection, bytes.data(), bytes.size(), &written) != 1) {
      ERR_clear_error();
      return false;
    }
    bytes += written;
  }
  return true;
}

}  // namespace

bool append_tls_records(std::string& out,
                        SSL* connection,
                        std::span<boost::asio::const_buffer const> plain) {
  auto* const usual = SSL_get_wbio(connection);
  BIO_up_ref(usual);
  SSL_set0_wbio(connection, string_sink(out));
  auto is_written = true;
  for (auto const& bytes : plain) {
    is_written = is_written && write_whole(connection, bytes);
  }
  SSL_set0_wbio(connection, usual);
  return is_written;
}

}  // namespace chepiao::http
