#include "server/cluster/local_reads.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <string>
#include <utility>

#include "platform/base/check.h"
#include "platform/ip/ip_address.h"
#include "server/cluster/journal_position.h"
#include "server/cluster/retry_after.h"
#include "server/middleware/single_headers.h"

namespace chepiao::api {

local_reads::local_reads(dependencies given, rate_rules const& rules, rng& random)
    : deps_{std::move(given)},
      limits_{rules, {.first = random.next_u64(), .second = random.next_u64()}} {}

http::route local_reads::build(route_row row) {
  CHECK(!row.operation.is_protected() && row.operation.method == "GET");
  auto handle = when_current(std::move(row.handle));
  if (row.operation.rate_limit) {
    handle = limited(*row.operation.rate_limit, std::move(handle));
  }
  if (row.operation.priority) {
    handle = shedder_.wrap(*row.operation.priority, std::move(handle));
  }
  row.handle = with_single_headers(std::move(handle));
  return plain_route(std::move(row));
}

http::handler local_reads::limited(errand what, http::handler next) {
  return [this, what, next = std::move(next)](http::request&& request, reply_to reply) {
    auto const now = deps_.time.now();
    auto const reached =
        limits_.count({.account = {}, .network = subscriber_of(request.peer)}, what, now);
    if (!reached) {
      return next(std::move(request), std::move(reply));
    }
    reply->respond(
        refused_for({refusal_code::rate_limited, std::string{name_of(reached->by)}},
                    std::max(std::chrono::ceil<seconds>(reached->until - now), seconds{1})));
  };
}

http::handler local_reads::when_current(http::handler handler) {
  return [this, local = std::make_shared<http::handler const>(std::move(handler))](
             http::request&& request, reply_to reply) {
    auto const wanted = wanted_position_of(request);
    if (!wanted) {
      return reply->respond(refused(wanted.error()));
    }
    auto const status = deps_.status();
    if (!status.is_ready || wanted->seq <= status.applied_seq) {
      return answer(*local, status, std::move(request), std::move(reply));
    }
    deps_.waiter.wait(wanted->seq,
                      [this, local, is_required = wanted->is_required, request = std::move(request),
                       reply = std::move(reply)](bool is_reached) mutable {
                        if (!is_reached && (is_required || deps_.has_leader())) {
                          return deps_.forward(std::move(request), std::move(reply));
                        }
                        answer(*local, deps_.status(), std::move(request), std::move(reply));
                      });
    deps_.poll_journal();
  };
}

void local_reads::answer(http::handler const& local,
                         replica_status const& status,
                         http::request request,
                         reply_to reply) const {
  if (!status.is_ready) {
    return deps_.forward(std::move(request), std::move(reply));
  }
  auto const age = std::chrono::floor<seconds>(status.age).count();
  local(std::move(request),
        amending(std::move(reply), [seq = status.applied_seq, age](http::response& response) {
          state_position(response, seq);
          response.headers.emplace_back("Data-Age", std::to_string(age));
        }));
}

}  // namespace chepiao::api
