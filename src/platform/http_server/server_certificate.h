#pragma once

#include <memory>
#include <mutex>
#include <string>

#include "platform/http_server/server.h"

namespace boost::asio::ssl {
class context;
}

namespace chepiao::http {

// A certificate chain and its key, which were found to belong together.
struct loaded_certificate {
  std::string chain_pem;
  std::string key_pem;
  std::shared_ptr<boost::asio::ssl::context> context;
};

// A listener's certificate, which follows its two files. Thread-safe.
class server_certificate {
 public:
  // Throws std::system_error if the files cannot be read or do not belong together.
  explicit server_certificate(tls_files);

  // For each new connection. A renewal replaces one file after the other, so the last usable pair
  // stays in force while they are unusable, which is logged once.
  std::shared_ptr<loaded_certificate const> current();

 private:
  void reload_if_changed();

  tls_files files_;
  std::mutex mutex_;
  std::shared_ptr<loaded_certificate const> current_;
  std::string last_tried_;  // the text of both files
  std::string last_error_;
};

}  // namespace chepiao::http
