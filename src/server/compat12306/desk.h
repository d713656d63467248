#pragma once

#include <cstdint>
#include <exception>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "platform/http_server/server.h"
#include "platform/runtime/live_value.h"
#include "server/common/answers.h"
#include "server/compat12306/asked.h"
#include "server/compat12306/dependencies.h"
#include "server/compat12306/inner_calls.h"

namespace chepiao::api::wire12306 {

enum class dialect : std::uint8_t {
  of_2019,   // submitOrderRequest says "N"
  of_today,  // "0"
};

// What a password is not enough for: so that clients can try how they ask people. The answers are
// told to whoever asks, and keep nobody out.
enum class sign_in_check : std::uint8_t { none, message, slider };

struct settings {
  live_value<std::string> site = {};  // "https://HOST" of the web application, where people confirm and pay
  std::optional<dialect> spoken = {};  // none: as each client asks
  char letter = 0;                     // of the only query that is answered; 0: any will do
  sign_in_check check = sign_in_check::none;
};

// What the endpoints of this wire work on.
struct desk {
  dependencies c;
  inner_calls v1;
  settings with;
  std::string station_script;
  std::shared_ptr<std::string const> sale_times;  // as JSON
};

inline bool speaks_old_dialect(desk const& d, asked const& a) {
  return d.with.spoken ? *d.with.spoken == dialect::of_2019 : is_old_dialect(a);
}

// As the pages name it: "queryG".
inline std::string query_name(desk const& d) {
  return std::string{"query"} += d.with.letter != 0 ? d.with.letter : 'G';
}

using reply_to = std::shared_ptr<http::responder>;
using endpoint = void (*)(desk const&, asked const&, reply_to);

// Calls work(reply) on a thread that may read the disk.
template <typename Work>
void on_reader(desk const& d, reply_to reply, Work work) {
  auto const taken = d.c.readers.run(urgency::hold, [reply, work = std::move(work)]() mutable {
    respond_on_failure(*reply, [&] { work(reply); });
  });
  if (!taken) {
    reply->respond(refused(refusal_code::overloaded));
  }
}

}  // namespace chepiao::api::wire12306
