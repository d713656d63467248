#pragma once

#include <string_view>

#include "platform/http_client/caller.h"

namespace chepiao::outbound {

// Why a feed could not be fetched, for the operator.
inline std::string_view cause_of(no_answer why) {
  switch (why) {
    case no_answer::timed_out:
      return "no answer in time";
    case no_answer::too_long:
      return "the feed is too large";
    case no_answer::not_allowed:
      return "the URL or a header is malformed";
    case no_answer::too_many:
      return "too many outgoing calls are waiting";
    case no_answer::unreachable:
    case no_answer::stopping:
      break;
  }
  return "the server cannot be reached";
}

}  // namespace chepiao::outbound
