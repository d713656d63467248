#include "platform/http_server/retry_wait.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "platform/http_server/server.h"

namespace chepiao::http {
namespace {

using std::chrono::seconds;

// However long others ask a client to stay away: it holds a connection meanwhile.
constexpr auto kWaitMax = seconds{5};

bool tells_to_wait(response const& answer) {
  return answer.status == 503;
}

// By the body, which is all that a follower knows of a refusal that it forwards.
bool is_overloaded(response const& answer) {
  return answer.body.contains(R"("code":"overloaded")");
}

seconds wait_told(response const& answer) {
  using field = std::pair<std::string, std::string>;
  auto const found = std::ranges::find(answer.headers, "Retry-After", &field::first);
  auto wait = seconds::rep{0};
  if (found != answer.headers.end()) {
    std::from_chars(found->second.data(), found->second.data() + found->second.size(), wait);
  }
  return std::clamp(seconds{wait}, seconds{0}, kWaitMax);
}

}  // namespace

bool retry_wait::holds_back(response const& answer, moment now) {
  if (!tells_to_wait(answer)) {
    return false;
  }
  if (now < end_) {
    return true;
  }
  begin(answer, now);
  return false;
}

void retry_wait::begin(response const& answer, moment now) {
  // Whole seconds would bring all who were refused in the same instant back in the same instant.
  // Twice the fraction of a second they came at draws them apart, each time more.
  auto const wait = wait_told(answer);
  auto const apart = now.time_since_epoch() % seconds{1};
  end_ = wait > seconds{0} ? now + wait + apart : now;
}

void extend_retry_after(response& answer) {
  if (!is_overloaded(answer) || wait_told(answer) == kWaitMax) {
    return;
  }
  for (auto& [name, value] : answer.headers) {
    if (name == "Retry-After") {
      value = std::to_string(kWaitMax.count());
    }
  }
}

}  // namespace chepiao::http
