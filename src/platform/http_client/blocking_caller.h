#pragma once

#include <utility>

#include "platform/http_client/send_and_wait.h"

namespace chepiao::outbound {

// A caller for tests of settings. It answers each call before it returns, so that the keys that a
// provider fetches in the background are there for its next call.
class blocking_caller final : public caller {
 public:
  explicit blocking_caller(caller& inner) : inner_{inner} {}

  void send(call request, on_answer done) override {
    done(send_and_wait(inner_, std::move(request), {}));
  }

 private:
  caller& inner_;
};

}  // namespace chepiao::outbound
