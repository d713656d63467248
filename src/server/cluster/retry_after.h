#pragma once

#include <string>
#include <vector>

#include "platform/base/instant.h"
#include "server/common/answers.h"

namespace chepiao::api {

// Problem details with this Retry-After in place of the usual one, or with none for zero.
inline http::response refused_for(refusal const& why, seconds wait) {
  auto answer = refused(why);
  std::erase_if(answer.headers, [](auto const& header) { return header.first == "Retry-After"; });
  if (wait > seconds{0}) {
    answer.headers.emplace_back("Retry-After", std::to_string(wait.count()));
  }
  return answer;
}

}  // namespace chepiao::api
