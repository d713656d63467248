#include "server/cluster/local_reads.h"

#include <chrono>
#include <future>
#include <memory>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"

namespace chepiao::test::local_reads_tests {
namespace {

class promised_status final : public http::responder {
 public:
  void respond(http::response answer) override { status.set_value(answer.status); }
  std::shared_ptr<http::event_stream> stream() override { return nullptr; }

  std::promise<int> status;
};

// A search that answers 200 on the follower and 202 on the leader.
struct follower_search {
  static http::handler answering(int status) {
    return
        [status](http::request const&, api::reply_to reply) { reply->respond({.status = status}); };
  }

  std::future<int> ask(std::string peer, std::string position = "0") const {
    auto request = http::request{};
    request.peer = std::move(peer);
    request.headers = {{"journal-position", std::move(position)}};
    auto reply = std::make_unique<promised_status>();
    auto status = reply->status.get_future();
    route.handle(std::move(request), std::move(reply));
    return status;
  }

  manual_clock time = manual_clock{};
  seeded_rng random{1};
  bool is_ready = true;
  api::position_waiter waiter{std::chrono::hours{1}, 1};
  api::local_reads reads{{.status = [this] { return api::replica_status{.is_ready = is_ready}; },
                          .waiter = waiter,
                          .poll_journal = [] {},
                          .has_leader = [] { return true; },
                          .forward = answering(202),
                          .time = time},
                         {},
                         random};
  http::route route = reads.build({api::contract::operation_named("findJourneys"), answering(200)});
};

TEST(local_reads, are_limited_by_address) {
  auto search = follower_search{};
  auto answered = 0;
  while (answered < 10'000 && search.ask("10.0.0.1").get() == 200) {
    ++answered;
  }
  EXPECT_EQ(answered, 2000);
  EXPECT_EQ(search.ask("10.0.0.1").get(), 429);
  EXPECT_EQ(search.ask("10.0.0.2").get(), 200);
}

TEST(local_reads, wait_for_a_position_and_are_forwarded_when_they_cannot) {
  auto search = follower_search{};
  auto waiting = search.ask("10.0.0.1", "5");
  EXPECT_EQ(search.ask("10.0.0.1", "5").get(), 202);  // there is room for one
  search.waiter.advance_to(5);
  EXPECT_EQ(waiting.get(), 200);

  auto abandoned = search.ask("10.0.0.1", "6");
  search.waiter.stop();
  EXPECT_EQ(abandoned.get(), 202);
  search.is_ready = false;
  EXPECT_EQ(search.ask("10.0.0.1").get(), 202);
}

}  // namespace
}  // namespace chepiao::test::local_reads_tests
