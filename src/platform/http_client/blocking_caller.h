#pragma once

#include <expected>
#include <future>
#include <utility>

#include "platform/http_client/caller.h"

namespace chepiao::outbound {

// A caller for tests of settings. It answers each call before it returns, so that the keys that a
// provider fetches in the background are there for its next call.
class blocking_caller final : public caller {
 public:
  explicit blocking_caller(caller& inner) : inner_{inner} {}

  void send(call request, on_answer done) override {
    auto promise = std::promise<std::expected<answer, no_answer>>{};
    auto response = promise.get_future();
    inner_.send(std::move(request), [promise = std::move(promise)](auto got) mutable {
      promise.set_value(std::move(got));
    });
    done(response.get());
  }

 private:
  caller& inner_;
};

}  // namespace chepiao::outbound
