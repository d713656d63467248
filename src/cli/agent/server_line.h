#pragma once

#include <cstdint>
#include <expected>
#include <functional>
#include <string>

#include <boost/json.hpp>

#include "platform/base/clock.h"
#include "platform/base/instant.h"
#include "platform/base/rng.h"
#include "platform/http_client/caller.h"
#include "platform/runtime/interruptible_sleep.h"

namespace chepiao::agent {

// Who signs. Without an id nothing is signed.
struct terminal_identity {
  std::string server;  // "https://tickets.example.org", without a path
  std::string id = {};
  std::string secret = {};
};

struct server_no {
  enum class kind : std::uint8_t {
    unsent,    // what was asked has not happened: ask again in some seconds
    silent,    // nobody knows whether it has
    stranger,  // the server does not know this terminal, or it is disabled
    wrong,     // the request is
    not_ours,  // another one's task, or none
  };
  kind why{};
  std::string text = {};
};
using server_answer = std::expected<boost::json::object, server_no>;  // all of it: "data" and more

struct server_call {
  std::string method = "POST";
  std::string target;  // path and query
  std::string body;
  std::string type = "application/json";
  seconds timeout{10};
  bool may_be_left = false;  // unanswered, when the agent is to end
  bool is_for_now = false;   // it must not arrive later: never sent a second time
};

// Signed requests to the server, one after the other: docs/agencies/terminals.md. The time is the
// server's, whatever this machine's clock says.
class server_line {
 public:
  struct parts {
    outbound::caller& calls;
    wakeable_sleeper& waiting;  // outlives the caller's answers, too
    clock const& time;
    rng& chance;
  };
  server_line(parts, terminal_identity);

  // Blocks. `meanwhile` is called now and then until the answer is there; it may ask, too.
  server_answer ask(server_call const&, std::function<void()> const& meanwhile = {});
  rng& chance() const { return with_.chance; }

 private:
  server_answer ask_once(server_call const&, std::function<void()> const& meanwhile);
  outbound::call signed_call(server_call const&) const;
  server_answer read(std::expected<outbound::answer, outbound::no_answer> const&);

  parts const with_;
  terminal_identity const who_;
  milliseconds ahead_{0};  // the server's clock, of ours
};

}  // namespace chepiao::agent
