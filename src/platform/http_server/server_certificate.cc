#include "platform/http_server/server_certificate.h"

#include <fcntl.h>

#include <algorithm>
#include <span>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <spdlog/spdlog.h>
#include <boost/system/system_error.hpp>

#include "platform/base/file_descriptor.h"
#include "platform/http_server/tls_context.h"

namespace chepiao::http {
namespace {

constexpr auto kPemBytesMax = std::size_t{1} << 20U;

std::string read_pem(std::filesystem::path const& path) {
  auto const file = posix::descriptor{path, O_RDONLY};
  if (!file.is_open()) {
    posix::fail(path, "open");
  }
  auto text = std::string(std::min(posix::size_of(file.get(), path), kPemBytesMax), '\0');
  text.resize(posix::read_fully(file.get(), std::as_writable_bytes(std::span{text}), path));
  return text;
}

}  // namespace

server_certificate::server_certificate(tls_files files) : files_{std::move(files)} {
  reload_if_changed();
}

std::shared_ptr<loaded_certificate const> server_certificate::current() {
  auto const guard = std::lock_guard{mutex_};
  try {
    reload_if_changed();
    last_error_.clear();
  } catch (std::system_error const& error) {
    if (std::exchange(last_error_, error.what()) != error.what()) {
      spdlog::warn("TLS keeps the previous certificate: {}", error.what());
    }
  }
  return current_;
}

// Reading two cached files costs little beside a handshake, and needs no timer or signal.
void server_certificate::reload_if_changed() {
  auto next = loaded_certificate{.chain_pem = read_pem(files_.certificate_chain),
                                 .key_pem = read_pem(files_.private_key),
                                 .context = {}};
  auto const text = next.chain_pem + '\n' + next.key_pem;
  if (std::exchange(last_tried_, text) == text) {
    return;
  }
  try {
    next.context = make_tls_context(next.chain_pem, next.key_pem);
  } catch (boost::system::system_error const& error) {
    throw std::system_error{
        error.code(),
        fmt::format("cannot use the certificate {} with the key {}: not a valid PEM pair",
                    files_.certificate_chain.string(), files_.private_key.string())};
  }
  if (current_) {
    spdlog::info("TLS certificate reloaded from {}", files_.certificate_chain.string());
  }
  current_ = std::make_shared<loaded_certificate const>(std::move(next));
}

}  // namespace chepiao::http
