// Requests that wait inside the server while something around them ends.

#include <future>
#include <memory>
#include <utility>

#include <gtest/gtest.h>

#include "server/common/caller.h"
#include "server/middleware/audit_recorder.h"
#include "test/server/api/shop.h"

namespace chepiao::test::waiting_request_tests {
namespace {

class status_responder final : public http::responder {
 public:
  explicit status_responder(std::promise<int>& status) : status_{status} {}
  void respond(http::response response) override { status_.set_value(response.status); }
  std::shared_ptr<http::event_stream> stream() override { return nullptr; }

 private:
  std::promise<int>& status_;
};

TEST(waiting_request, is_counted_when_it_is_answered_after_the_modules_stopped) {
  auto world = shop{};
  auto& server = world.backend();
  auto status = std::promise<int>{};
  auto pending = api::reply_to{};
  auto const keep = [&](http::request const&, api::reply_to reply) { pending = std::move(reply); };
  auto const route = server.metrics.wrap({.method = "GET", .pattern = "/slow", .handle = keep});
  route.handle({}, std::make_unique<status_responder>(status));

  server.stop();
  pending->respond({.status = 200});

  EXPECT_EQ(status.get_future().get(), 200);
  EXPECT_EQ(server.metrics.routes().back().count.by_status_class[2], 1U);
}

TEST(waiting_request, is_authenticated_again_after_the_audit_log_was_written) {
  auto world = shop{};
  auto& server = world.backend();
  auto const& accounts = server.accounts.service;
  auto status = std::promise<int>{};
  auto writer = api::worker_pool{{.threads = 1}};
  auto const recorder =
      api::audit_recorder{accounts, server.accounts.audit_log, server.env.time, writer};
  auto const handle = recorder.wrap(
      api::audit_mode::with_response, {}, [&](http::request const& request, api::reply_to reply) {
        reply->respond({.status = api::account_of(accounts, request) ? 200 : 401});
      });

  // Authenticated when it arrived, with a token that no longer opens a session.
  auto request = http::request{};
  request.headers.emplace_back("authorization", "Bearer revoked");
  request.caller = {.is = http::principal::state::authenticated, .account = account_id{1}};
  handle(std::move(request), std::make_unique<status_responder>(status));

  EXPECT_EQ(status.get_future().get(), 401);
}

TEST(waiting_request, of_an_agency_user_takes_no_place_in_the_staffs_audit_queue) {
  auto world = shop{};
  world.open_agencies();
  auto const token = world.sign_up("lina");
  auto const drop_key = [&] {
    return world.connect().request("DELETE", "/api/v1/agency/keys/1", "", as(token)).status;
  };
  auto const usual = drop_key();
  ASSERT_LT(usual, 500);

  world.backend().handlers.resources().audit_writer.stop();

  EXPECT_EQ(drop_key(), usual);
}

}  // namespace
}  // namespace chepiao::test::waiting_request_tests
