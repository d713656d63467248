#pragma once

#include <cstdint>
#include <exception>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "agency/dispatch/ids.h"
#include "agency/service/cloud.h"
#include "platform/http_server/server.h"
#include "server/agency/wire_answer.h"
#include "server/common/answers.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::cloud {

// A signed request of a terminal, on its way to its answer. Any thread, one at a time.
class terminal_call {
 public:
  using pointer = std::shared_ptr<terminal_call>;

  // Answers the call, or returns a refusal. Must not block.
  using handler = result<void> (*)(agency_cloud&, http::request const&, pointer const&);

  // Refuses the call, or runs the handler once the signature is checked and the nonce is stored.
  static void begin(agency_cloud&, http::request, std::unique_ptr<http::responder>, handler);

  // For http::route::admit: refuses a request whose headers already show that it is no terminal's.
  // The signature covers the body, so it is checked only by begin().
  static std::optional<http::response> refuse_at_headers(agency_cloud&, http::request const&);

  agency::terminal_id id() const { return id_; }
  void answer(wire_answer);
  void refuse(refusal const&);

  // Has it done on a thread that may block.
  template <typename Work>
  static void later(std::shared_ptr<terminal_call> const& call, Work work) {
    auto const taken =
        call->all_.desk.run(urgency::money, [call, work = std::move(work)]() mutable {
          refuse_on_failure(work, [&](refusal_id why) { call->refuse(why); });
        });
    if (!taken) {
      call->refuse(refusal_code::overloaded);
    }
  }

 private:
  terminal_call(agency_cloud& all, std::unique_ptr<http::responder> to)
      : all_{all}, to_{std::move(to)} {}
  std::optional<wire_no> check(http::request const&);

  agency_cloud& all_;
  std::unique_ptr<http::responder> to_;
  agency::terminal_id id_{};
  std::string nonce_;
  std::uint64_t nonce_digest_ = 0;
};

template <typename Operation>
void add_terminal_call(endpoint_table& table, terminal_call::handler handle) {
  auto& all = *table.environment->leader->agencies;
  table.add_raw<Operation>(
      [&all, handle](http::request&& request, reply_to reply) {
        terminal_call::begin(all, std::move(request), std::move(reply), handle);
      },
      [&all](http::request const& head) { return terminal_call::refuse_at_headers(all, head); });
}

}  // namespace chepiao::api::cloud
