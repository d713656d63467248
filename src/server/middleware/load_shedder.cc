#include "server/middleware/load_shedder.h"

#include <memory>
#include <utility>

#include "platform/base/enum_table.h"
#include "server/common/answers.h"

namespace chepiao::api {
namespace {

// By urgency: how late the server's threads may be. An order is to be answered within half a
// second, of which the deciding thread's queue takes its part.
constexpr auto kLagMax = std::to_array<milliseconds>({
    milliseconds::max(), milliseconds{300}, milliseconds{150}, milliseconds{75}});

}  // namespace

bool load_shedder::is_too_many(urgency u, milliseconds lag) {
  auto const index = static_cast<std::size_t>(u);
  auto const most = enum_entry(kLagMax, u);
  if (lag <= most) {
    return false;
  }
  // Cubed, because a share that only falls in proportion takes seconds to drain a sudden backlog.
  auto const ratio = std::chrono::duration<double>{most} / lag;
  auto const share = ratio * ratio * ratio;
  // Evenly: the n-th is let in when n shares of one are a whole number more than before.
  auto const n = asked_late_[index].fetch_add(1, std::memory_order_relaxed);
  auto const let_in = [&](std::uint64_t asked) {
    return static_cast<std::uint64_t>(static_cast<double>(asked) * share);
  };
  return let_in(n + 1) == let_in(n);
}

bool load_shedder::is_shut(urgency u, milliseconds lag) {
  if (is_too_many(u, lag)) {
    late_[static_cast<std::size_t>(u)].fetch_add(1, std::memory_order_relaxed);
    return true;
  }
  return u != urgency::money && sales_ != nullptr && sales_->turns_away(u);
}

http::handler load_shedder::wrap(urgency u, http::handler next) {
  return [this, u, next = std::move(next)](http::request&& request,
                                           std::unique_ptr<http::responder> reply) {
    if (is_shut(u, request.lag)) {
      reply->respond(refused(refusal_code::overloaded));
    } else {
      next(std::move(request), std::move(reply));
    }
  };
}

}  // namespace chepiao::api
