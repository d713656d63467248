#include "test/fuzz/api_house.h"

#include <atomic>
#include <chrono>
#include <future>
#include <thread>
#include <utility>
#include <variant>

#include "identity/accounts/access_control.h"
#include "platform/base/check.h"
#include "server/wiring/routes.h"
#include "test/server/small_server.h"

namespace chepiao::fuzz {
namespace {

class closed_stream final : public http::event_stream {
 public:
  bool send(std::string_view, std::string_view, std::string_view) override { return open_; }
  bool open() const override { return open_; }
  void close() override { open_ = false; }

 private:
  std::atomic<bool> open_ = true;
};

// Gives the one answer to whoever waits; dropped without one, it is 500 as the server has it.
class one_answer final : public http::responder {
 public:
  explicit one_answer(std::promise<http::response> to) : to_{std::move(to)} {}
  ~one_answer() override {
    if (!given_) {
      to_.set_value({.status = 500});
    }
  }
  void respond(http::response answer) override {
    CHECK(!given_);
    given_ = true;
    to_.set_value(std::move(answer));
  }
  std::shared_ptr<http::event_stream> stream() override {
    CHECK(!given_);
    given_ = true;
    to_.set_value({.status = 200, .content_type = "text/event-stream"});
    auto out = std::make_shared<closed_stream>();
    out->close();
    return out;
  }

 private:
  std::promise<http::response> to_;
  bool given_ = false;
};

class nobody_outside final : public outbound::caller {
 public:
  void send(outbound::call, on_answer tell) override {
    tell(std::unexpected{outbound::no_answer::unreachable});
  }
};

test::small_world small_railway() {
  auto world = test::small_world{};
  auto const stops = std::vector<std::string>{"Aton", "Bton", "Cton"};
  world.add({.number = "G1",
             .stops = stops,
             .classes = {{.code = "second", .seats = 4}, {.code = "first", .seats = 1}},
             .seats_per_row = 2});
  world.add({.number = "G2",
             .stops = stops,
             .classes = {{.code = "second", .seats = 100}},
             .departs_s = 10 * 3600});
  world.finish();
  return world;
}

sale_limits wide_limits() {
  auto limits = sale_limits{};
  limits.unpaid_orders_per_account_max = 1'000;
  limits.open_orders_per_account_max = 1'000;
  return limits;
}

}  // namespace

api_house::api_house() : world_{small_railway()}, outside_{std::make_unique<nobody_outside>()} {
  open();
  create_accounts();
  found_agency();
}

api_house::~api_house() {
  // A static object outlives the main thread's thread-local ones, which a stopping server uses.
  std::thread{[this] { close(); }}.join();
}

void api_house::create_accounts() {
  buyer_ = sign_in("buyer");
  clerk_ = sign_in("clerk");
  auto appointed = std::promise<bool>{};
  backend_->accounts.service.access().change(
      give_role{.username = "clerk", .role = "administrator"}, std::nullopt,
      [&](auto const& done) { appointed.set_value(done.has_value()); });
  CHECK(appointed.get_future().get());
}

std::string api_house::sign_in(std::string const& username) {
  auto made = std::promise<bool>{};
  backend_->accounts.service.create_account(
      {.username = username, .password = "correct horse", .email = "a@example.com"},
      [&](result<account_id> account) { made.set_value(account.has_value()); });
  CHECK(made.get_future().get());
  auto entered = std::promise<std::string>{};
  backend_->accounts.service.sign_in(username, "correct horse", "192.0.2.1",
                                     [&](result<session> begun) {
                                       CHECK(begun.has_value());
                                       entered.set_value(begun->token);
                                     });
  return entered.get_future().get();
}

void api_house::open() {
  log_ = std::make_unique<journal::memory_log>(std::make_shared<journal::memory_disk>());
  auto config = test::small_server_config(folder_.path(), world_, wide_limits());
  config.sales.snapshot_every = seconds{1'000'000};
  backend_ = std::make_unique<app::server>(std::move(config),
                                           app::server_overrides{.time = &time_,
                                                                 .random = &chance_,
                                                                 .journal_log = log_.get(),
                                                                 .external_calls = outside_.get(),
                                                                 .daily_jobs = std::vector<job>{},
                                                                 .with_timers = false});
  auto& rooms = backend_->waiting_rooms.rooms();
  rooms.on_work([this, &rooms] {
    auto const lock = std::lock_guard{hall_mutex_};  // the pipeline's thread may come, too
    rooms.work();
  });
  auto routes = app::api_routes(*backend_);
  for (auto& each : app::compat_routes(*backend_, routes, {.site = "https://example.org"})) {
    routes.push_back(std::move(each));
  }
  router_ = std::make_unique<http::router>(std::move(routes));
}

void api_house::order(std::string method, std::string path, std::string body) {
  auto request = http::request{};
  request.method = std::move(method);
  request.path = "/api/v1/admin/agency" + std::move(path);
  request.headers = {{"content-type", "application/json"},
                     {"authorization", "Bearer " + clerk_},
                     {"idempotency-key", "founding"}};
  request.body = std::move(body);
  request.peer = "192.0.2.1";
  auto const answer = ask(std::move(request));
  CHECK(answer.status < 300);
}

void api_house::found_agency() {
  order("PUT", "/members/buyer", R"({"scope":"/acme","status":"active"})");
  order("PUT", "/offices/BJP001",
        R"({"name":"Example travel","scope":"/acme","station":"ATN","contact":"010-1"})");
  order("PUT", "/offices/BJP001/users/buyer", "{}");
  order("POST", "/prices", R"({"charged":"on_success","tiers":[{"from":0,"fee":"0.5"}]})");
  order("POST", "/members/buyer/funds", R"({"kind":"recharge","amount":"100000","remark":"cash"})");
  order("POST", "/terminals", R"({"office":"BJP001","pid":"A1"})");
}

void api_house::close() {
  backend_->stop();
  router_.reset();
  backend_.reset();
  log_.reset();
  order_store::erase_files(folder_.path());
  for (std::string const part : {"back_office.db", "reporting.db", "sums.db", "hall.db", "watch.db",
                                 "agency.db", "host.db", "outbox.db"}) {
    for (auto const* more : {"", "-wal", "-shm"}) {
      std::filesystem::remove(folder_.path() / (part + more));
    }
  }
  std::filesystem::remove_all(folder_.path() / "agency");
  std::filesystem::remove_all(folder_.path() / "snapshots");
}

void api_house::start_over() {
  close();
  open();
  found_agency();
}

http::response api_house::ask(http::request request) {
  auto const found = router_->find(request.method, request.path);
  auto const* match = std::get_if<http::router::match>(&found);
  if (match == nullptr || request.body.size() > match->found->body_max) {
    return {.status = 0};
  }
  request.captures = match->captures;
  auto promised = std::promise<http::response>{};
  auto answer = promised.get_future();
  match->found->handle(std::move(request), std::make_unique<one_answer>(std::move(promised)));
  CHECK(answer.wait_for(seconds{20}) == std::future_status::ready);
  return answer.get();
}

}  // namespace chepiao::fuzz
