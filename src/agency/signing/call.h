#pragma once

#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace chepiao::signing {

using header_list = std::vector<std::pair<std::string, std::string>>;

// A request as it came. Refers to what its maker keeps.
struct call {
  std::string_view method;  // "POST"
  std::string_view target;  // path and query as they were sent, "/api/task_status?task_id=T17"
  std::span<std::pair<std::string, std::string> const> headers;  // names in lower case
  std::string_view body;
  std::string_view peer;  // the address of who asks, after trusted proxies
};

// The target, where only its decoded parts are known: all but A-Z a-z 0-9 - . _ ~ is escaped, in
// the path also not '/'. So has a client to write it that signs in tier raw.
std::string target_of(std::string_view path,
                      std::span<std::pair<std::string, std::string> const> query);

}  // namespace chepiao::signing
