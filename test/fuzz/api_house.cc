#include "test/fuzz/api_house.h"

#include <atomic>
#include <chrono>
#include <future>
#include <utility>
#include <variant>

#include "identity/accounts/access_control.h"
#include "platform/base/check.h"
#include "server/compat12306/routes.h"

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

api_house::api_house() : world_{small_railway()}, limits_{wide_limits()} {
  auto options = identity_options{};
  options.argon2_memory_kib = 64;
  options.argon2_passes = 1;
  people_ = std::make_unique<identity>(folder_.path(), files_, time_, chance_, options);
  create_accounts();
  open();
}

api_house::~api_house() {
  close();
  people_->stop();
}

void api_house::create_accounts() {
  buyer_ = sign_in("buyer");
  clerk_ = sign_in("clerk");
  auto appointed = std::promise<bool>{};
  people_->access().change(give_role{.username = "clerk", .role = "administrator"}, std::nullopt,
                           [&](auto const& done) { appointed.set_value(done.has_value()); });
  CHECK(appointed.get_future().get());
}

std::string api_house::sign_in(std::string const& username) {
  auto made = std::promise<bool>{};
  people_->create_account(
      {.username = username, .password = "correct horse", .email = "a@example.com"},
      [&](result<account_id> account) { made.set_value(account.has_value()); });
  CHECK(made.get_future().get());
  auto entered = std::promise<std::string>{};
  people_->sign_in(username, "correct horse", "192.0.2.1", [&](result<session> begun) {
    CHECK(begun.has_value());
    entered.set_value(begun->token);
  });
  return entered.get_future().get();
}

void api_house::open() {
  orders_ = std::make_unique<order_store>(folder_.path());
  feed_ = std::make_unique<live_feed>();
  projected_ = std::make_unique<projector>(*orders_);
  log_ = std::make_unique<journal::memory_log>(std::make_shared<journal::memory_disk>());
  auto options = pipeline_options{};
  options.limits = limits_;
  options.snapshot_every = seconds{1'000'000};
  sales_ = std::make_unique<pipeline>(
      pipeline::parts{.schedule = {std::shared_ptr<void>{}, &world_.schedule},
                      .prices = {std::shared_ptr<void>{}, &world_.prices},
                      .log = *log_,
                      .time = time_,
                      .files = files_,
                      .snapshot_folder = (folder_.path() / "snapshots").string()},
      options);
  sales_->add_listener(*projected_, 0);
  sales_->add_listener(*feed_, 0);
  guard_ = std::make_unique<api::warden>(api::warden::parts{.schedule = world_.schedule,
                                                            .people = *people_,
                                                            .time = time_,
                                                            .chance = chance_,
                                                            .is_quiet = [] { return true; }},
                                         api::warden_settings{.rules = no_rules()});
  sales_->add_listener(*guard_, 0);
  watch_records_ = std::make_unique<watch_records>(folder_.path());
  watch_ = std::make_unique<watchman>(watchman::parts{.schedule = world_.schedule,
                                                      .prices = world_.prices,
                                                      .limits = limits_,
                                                      .sales = *sales_,
                                                      .records = *watch_records_,
                                                      .time = time_});
  watch_->on_work([] {});
  sales_->start();
  jobs_ = std::make_unique<job_board>(
      std::vector<job>{}, folder_.path() / "jobs", files_, time_,
      [](instant now, int days) { return now + std::chrono::days{days}; });
  book_ = std::make_unique<logbook>(folder_.path(), people_->logbook_key());
  hall_record_ = std::make_unique<hall_database>(folder_.path());
  hall_ = std::make_unique<waiting_hall>(*hall_record_, time_, chance_, people_->hall_key());
  hall_->on_work([this] {
    auto const lock = std::lock_guard{hall_mutex_};  // the pipeline's thread may come, too
    hall_->work();
  });
  outside_ = std::make_unique<nobody_outside>();
  agencies_ = std::make_unique<api::agencies>(api::agency_parts{.data_folder = folder_.path(),
                                                                .schedule = world_.schedule,
                                                                .prices = world_.prices,
                                                                .limits = limits_,
                                                                .sales = *sales_,
                                                                .projected = *projected_,
                                                                .orders = *orders_,
                                                                .people = *people_,
                                                                .time = time_,
                                                                .files = files_,
                                                                .chance = chance_,
                                                                .book = *book_,
                                                                .way_out = *outside_});
  agencies_->start();
  context_ = std::unique_ptr<api::context>{new api::context{
      .schedule = world_.schedule,
      .prices = world_.prices,
      .limits = options.limits,
      .facts = {.operator_name = "Test railway", .version = "0.0.0", .demo_accounts = {}},
      .sales = *sales_,
      .feed = *feed_,
      .projected = *projected_,
      .orders = *orders_,
      .people = *people_,
      .time = time_,
      .chance = chance_,
      .jobs = *jobs_,
      .book = *book_,
      .guard = *guard_,
      .hall = *hall_,
      .hall_record = *hall_record_,
      .watch = *watch_,
      .agencies = &agencies_->rooms()}};
  auto routes = api::routes(*context_);
  for (auto& each : api::wire12306::routes(*context_, routes, {.site = "https://example.org"})) {
    routes.push_back(std::move(each));
  }
  router_ = std::make_unique<http::router>(std::move(routes));
  found_agency();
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
  guard_->stop();
  agencies_->stop();
  sales_->stop();
  projected_->stop();
  router_.reset();
  context_.reset();
  agencies_.reset();
  jobs_.reset();
  book_.reset();
  hall_.reset();
  hall_record_.reset();
  sales_.reset();
  watch_.reset();
  watch_records_.reset();
  guard_.reset();
  projected_.reset();
  feed_.reset();
  orders_.reset();
  log_.reset();
  order_store::erase_files(folder_.path());
  for (std::string const part : {"hall.db", "watch.db", "agency.db", "host.db"}) {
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
