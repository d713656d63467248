#include "test/server/api/shop.h"

#include <future>
#include <tuple>
#include <utility>

#include "agency/service/cloud.h"
#include "identity/accounts/api_clients.h"
#include "planning/catalog_versions/catalog_country.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "platform/base/await_result.h"
#include "retail/waiting_room/sale_gate.h"
#include "test/server/small_server.h"

namespace chepiao::test {
namespace {

// Lag is measured on the real clock, so a stall of the machine would shed a test's request.
// overload_test.cc calls the routes with the lag that it wants.
std::vector<http::route> without_lag(std::vector<http::route> routes) {
  for (auto& each : routes) {
    each.handle = [next = std::move(each.handle)](http::request request,
                                                  std::unique_ptr<http::responder> reply) {
      request.lag = {};
      next(std::move(request), std::move(reply));
    };
  }
  return routes;
}

}  // namespace

void called_back::send(outbound::call what, on_answer tell) {
  {
    auto const lock = std::lock_guard{mutex_};
    calls_.push_back(std::move(what));
  }
  arrived_.notify_all();
  tell(outbound::answer{.status = status});
}

std::optional<outbound::call> called_back::next() {
  auto lock = std::unique_lock{mutex_};
  if (!arrived_.wait_for(lock, std::chrono::seconds{60}, [&] { return !calls_.empty(); })) {
    return std::nullopt;
  }
  auto out = std::move(calls_.front());
  calls_.pop_front();
  return out;
}

shop::shop(sale_limits limits, small_world world, guard_rules watched)
    : world_{std::move(world)}, limits_{std::move(limits)}, watched_{watched} {
  open();
}

shop::~shop() {
  close();
}

shared_catalog shop::catalog_of(small_world const& world) const {
  auto made = snapshot_of(world);
  made.limits = limits_;
  made.content.invoice_terms = R"(seller.name = "Test railway"
tax = [{ from = 2020-01-01, permille = 90 },
       { from = 2020-01-01, permille = 200, products = ["tandem", "luxury"] }]
)";
  made.country = country_of(made.content);
  made.taxes = invoice_terms_of(made.content).taxes;
  return std::make_shared<catalog_snapshot const>(std::move(made));
}

void shop::open() {
  auto config = small_server_config(folder_.path(), world_, limits_);
  config.abuse_rules = watched_;
  config.arguments.sandbox = "staging";
  config.facts.sample_data = config.facts.demo = true;
  config.facts.demo_accounts = {{"demo", "demo-password"}};
  config.catalog = catalog_of(world_);
  config.sign_on = provider_;
  auto const count = job{.name = "count",
                         .text_zh = "数数",
                         .text_en = "Counts",
                         .at = std::chrono::hours{3},
                         .work = [this] { return fmt::format("{}", ++counted_); }};
  backend_ = std::make_unique<app::server>(std::move(config),
                                           app::server_overrides{.time = &time,
                                                                 .random = &chance_,
                                                                 .external_calls = &outside,
                                                                 .sign_on_calls = provider_calls_,
                                                                 .account_mail = &post,
                                                                 .mail = &letters_,
                                                                 .daily_jobs = std::vector{count},
                                                                 .with_agencies = has_agencies_,
                                                                 .with_timers = false});
  rooms().on_work([this] { let_in(); });
  routes_ = app::api_routes(*backend_);
  server_ = std::make_unique<http::server>(http::server_options{.port = 0}, without_lag(routes_),
                                           http::handler{});
  backend_->handlers.resources().http_figures = [this] { return server_->figures(); };
  server_->start();
}

void shop::close() {
  backend_->abuse.stop();  // else the HTTP server waits for delayed requests on a standing clock
  server_->stop();
  backend_->stop();
  server_.reset();
  routes_.clear();
  backend_.reset();
}

void shop::restart(std::function<void()> const& meanwhile) {
  close();
  meanwhile();
  open();
}

void shop::open_agencies() {
  close();
  has_agencies_ = true;
  open();
}

void shop::trust(oidc::settings provider, outbound::caller& way_there) {
  close();
  provider_ = std::move(provider);
  provider_calls_ = &way_there;
  open();
}

void shop::reimport(small_world next) {
  close();
  world_ = std::move(next);
  open();
}

void shop::let_in() {
  auto const lock = std::lock_guard{hall_mutex_};
  rooms().work();
}

std::string shop::announce_sale() {
  auto plan = sale_plan{};
  plan.name = "December";
  plan.first_day = plan.last_day = kToday + 9;
  plan.services = {service_id{1}};
  plan.doors_at = time.now();
  plan.opens_at = time.now() + std::chrono::hours{1};
  plan.ends_at = time.now() + std::chrono::hours{4};
  plan.at_once = 2;
  plan.per_minute = 6;
  auto made = std::promise<result<sale_id>>{};
  rooms().announce(plan, [&](result<sale_id> id) { made.set_value(std::move(id)); });
  auto const id = made.get_future().get().value();
  EXPECT_TRUE(api::restore_gates(sales(), rooms(), time.now()));
  return std::to_string(std::to_underlying(id));
}

void shop::advance(milliseconds by) {
  time.advance(by);
  let_in();
  sales().clock_moved();
  if (has_agencies_) {
    agencies().clock_moved();
    // The writer runs its due timers before any request. Without this wait, a test that polls and
    // advances in a loop can use up its attempts during one slow flush.
    std::ignore = await_result<bool>([this](auto done) {
      agencies().rooms().tasks.terminals().has_open_tasks({}, std::move(done));
    });
  }
}

void shop::run_jobs() {
  while (backend_->jobs.board().run_next()) {
  }
}

std::string shop::lose_letter(std::string const& to) {
  namespace mail = outbound::test;
  auto lost = mail::some_letter(outbound::letter_kind::order_ticketed);
  lost.to = to;
  EXPECT_TRUE(mail::post(letters_, lost));
  mail::settle(letters_);
  constexpr auto kNewest = ~std::uint64_t{0} >> 1U;
  return std::to_string(letters_.list(outbound::letter_state::failed, kNewest, 1).at(0).id);
}

std::string shop::sign_up(std::string const& username) {
  auto client = connect();
  auto const account = fmt::format(
      R"({{"username":"{0}","password":"correct horse","email":"{0}@example.com"}})", username);
  auto const made =
      client.post("/api/v1/accounts", account, {{"Idempotency-Key", "new-" + username}});
  EXPECT_EQ(made.status, 201) << made.body;
  return sign_in(username);
}

std::string shop::hire(std::string const& username, give_role as_what) {
  auto token = sign_up(username);
  as_what.username = username;
  change_access(std::move(as_what));
  return token;
}

std::string shop::connect_client(std::string const& name, std::string const& role) {
  auto made = std::promise<result<std::string>>{};
  backend_->accounts.service.clients().put({.name = name, .title = "A machine"},
                                           [&](auto secret) { made.set_value(std::move(secret)); });
  auto const secret = made.get_future().get().value();
  if (!role.empty()) {
    change_access(give_role{.username = name, .role = role});
  }
  return backend_->accounts.service.clients().token_for(name, secret).value().text;
}

void shop::dismiss(std::string const& username) {
  change_access(chepiao::dismiss{username});
}

void shop::change_access(access_change change) {
  auto done = std::promise<result<std::uint64_t>>{};
  backend_->accounts.service.access().change(std::move(change), std::nullopt,
                                             [&](auto r) { done.set_value(std::move(r)); });
  EXPECT_TRUE(done.get_future().get());
}

std::string shop::sign_in(std::string const& username) {
  auto const session =
      connect().post("/api/v1/sessions",
                     fmt::format(R"({{"username":"{}","password":"correct horse"}})", username));
  EXPECT_EQ(session.status, 201) << session.body;
  return text_at(session, "/token");
}

}  // namespace chepiao::test
