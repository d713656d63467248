#pragma once

#include <expected>
#include <string_view>
#include <vector>

#include <boost/json.hpp>

#include "notify/outbox/carrier.h"
#include "platform/http_client/caller.h"

namespace chepiao::channels {

// How a service says what came of a message. Many say it in a body of JSON, whatever the status.
struct reply_form {
  std::string_view code = {};               // the field that tells; empty: the status tells all
  std::string_view fine = {};               // what it holds when all is well
  std::string_view words = {};              // the field that says it to people
  std::vector<std::string_view> busy = {};  // codes that mean: come again
  bool (*has_arrived)(boost::json::object const&) = nullptr;  // where the code is not enough
};

outbound::receipt judged(std::expected<outbound::answer, outbound::no_answer> const&,
                         reply_form const&);

}  // namespace chepiao::channels
