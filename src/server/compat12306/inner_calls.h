#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <boost/json/value.hpp>

#include "platform/http_server/server.h"

namespace chepiao::api::wire12306 {

// What is asked of an operation of /api/v1.
struct inner_call {
  std::string_view operation;              // "GET /api/v1/orders/{id}"
  std::vector<std::string> captures = {};  // values of its {placeholders}
  boost::json::value body = nullptr;       // null: none
  std::string key = {};                    // Idempotency-Key
  std::string proof = {};                  // Challenge-Answer
  std::vector<std::pair<std::string, std::string>> query = {};
};

struct inner_answer {
  http::response raw;       // as it came: refusals go on as they are
  boost::json::value body;  // null where it is no JSON
  bool is_good() const { return raw.status < 300; }
  // The text of a member of the body; empty when it has none. A view into the body.
  std::string_view text(std::string_view name) const;
};

// The operations of /api/v1, asked in the same process with all that stands before them: who may,
// how often, and the same answer to the same key. So this wire books as everybody else does.
class inner_calls {
 public:
  explicit inner_calls(std::vector<http::route> const& api);

  using on_answer = std::move_only_function<void(inner_answer)>;
  // In the name of who sent `from`. Calls once, on any thread. Throws std::out_of_range for an
  // operation that there is not.
  void operator()(http::request const& from, inner_call, on_answer) const;

 private:
  std::map<std::string, http::handler, std::less<>> operations_;
};

}  // namespace chepiao::api::wire12306
