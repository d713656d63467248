#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/instant.h"

// HTTP requests to the world outside.

namespace chepiao::outbound {

// The credentials of AWS Signature Version 4.
struct aws_signer {
  std::string region;
  std::string service;
  std::string access_key;
  std::string secret_key;
};

struct call {
  std::string method = "GET";
  std::string url;  // https://..., or http:// where that is allowed
  std::vector<std::pair<std::string, std::string>> headers = {};
  std::string body = {};
  seconds timeout{10};                    // for all of it
  std::size_t answer_bytes_max = 65'536;  // a longer one is a failure
  // A signed call must be safe to repeat. Older libcurl signs the URL as it is, so sort and escape
  // its query.
  std::optional<aws_signer> signer = {};
};

struct answer {
  int status = 0;
  std::vector<std::pair<std::string, std::string>> headers = {};  // names in lower case
  std::string body = {};
};

// Why there is no answer. After all but `not_allowed` and `too_many` the other side may have done
// what it was asked.
enum class no_answer : std::uint8_t {
  not_allowed,  // the address is inside our network, of another scheme or port
  too_many,     // calls are waiting already
  unreachable,  // no such name, refused, no trust in the certificate
  timed_out,
  too_long,
  stopping,
};

// Any thread. Redirects are answers, never followed.
class caller {
 public:
  using on_answer = std::move_only_function<void(std::expected<answer, no_answer>)>;
  virtual ~caller() = default;
  // Never blocks. The callback runs exactly once, perhaps within the call, on any thread; it must
  // not block or throw.
  virtual void send(call, on_answer) = 0;
};

}  // namespace chepiao::outbound
