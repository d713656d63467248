#pragma once

#include <chrono>

namespace chepiao::http {

struct response;

// Refusing costs as much as it spares when who is refused asks again at once. So a connection that
// was told to wait (503 with Retry-After), asks before that time is over and is to be refused again
// gets the second refusal when it is over. Whatever is not refused is answered at once.
class retry_wait {
 public:
  using moment = std::chrono::steady_clock::time_point;

  // An answer that is ready: false, and it begins the wait it tells, or true: it came too early.
  bool holds_back(response const&, moment now);
  moment end() const { return end_; }
  // The answer goes out now.
  void begin(response const&, moment now);

 private:
  moment end_{};
};

// Raises the Retry-After of a held-back `overloaded` to the longest wait that is enforced. Each
// connection that ignores it costs one refusal per wait, which thousands of them take from sales.
// Other refusals keep theirs, or clients would stay away long after a failover has ended.
void extend_retry_after(response&);

}  // namespace chepiao::http
