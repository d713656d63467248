#pragma once

#include <expected>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "platform/base/clock.h"
#include "platform/http_client/caller.h"
#include "platform/runtime/service_failures.h"

namespace chepiao::outbound {

struct oauth_client {
  std::string token_url;
  std::string client_id;
  std::string client_secret;
  std::string scope;          // for the client credentials grant
  std::string refresh_token;  // if set, its grant is used instead
};

// The cached OAuth 2 access token (RFC 6749) for a mail server. Any thread.
class oauth_tokens : public std::enable_shared_from_this<oauth_tokens> {
 public:
  struct failure {
    failure_reason reason{};
    std::string message;
  };
  using on_token = std::move_only_function<void(std::expected<std::string, failure>)>;

  // The caller and the clock outlive it.
  oauth_tokens(oauth_client client, caller& calls, clock const& time)
      : client_{std::move(client)}, calls_{calls}, time_{time} {}

  // Never blocks. Concurrent calls share one request.
  void get(on_token);
  // The mail server has rejected this token. A newer one stays.
  void discard(std::string const& token);

 private:
  void finish(std::expected<answer, no_answer> const&);

  oauth_client const client_;
  caller& calls_;
  clock const& time_;

  std::mutex mutex_;
  std::string token_;
  instant valid_until_{};
  std::vector<on_token> waiting_;  // at most the emails in flight
};

}  // namespace chepiao::outbound
