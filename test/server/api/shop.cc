#include "test/server/api/shop.h"

#include <future>
#include <utility>

#include "identity/accounts/account_desk.h"
#include "identity/accounts/api_clients.h"
#include "retail/waiting_room/sale_gate.h"

namespace chepiao::test {
namespace {

identity_options light_options() {
  auto options = identity_options{};
  options.argon2_memory_kib = 64;
  options.argon2_passes = 1;
  return options;
}

}  // namespace

void called_back::send(outbound::call what, on_answer tell) {
  {
    auto const lock = std::lock_guard{mutex_};
    calls_.push_back(std::move(what));
  }
  arrived_.notify_all();
  tell(outbound::answer{.status = 200});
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
    : world_{std::move(world)}, limits_{limits}, watched_{watched} {
  open();
}

shop::~shop() {
  close();
}

void shop::open() {
  files_.create_folders(folder_.path() / "snapshots");
  log_ = std::make_unique<journal::sqlite_log>(folder_.path());
  people_ = std::make_unique<identity>(folder_.path(), files_, time, chance_, light_options());
  people_->accounts().send_letters_by(post, "https://tickets.example");
  orders_ = std::make_unique<order_store>(folder_.path());
  feed_ = std::make_unique<live_feed>();
  projected_ = std::make_unique<projector>(*orders_);
  auto options = pipeline_options{};
  options.limits = limits_;
  sales_ = std::make_unique<pipeline>(
      pipeline::parts{.schedule = std::make_shared<timetable const>(world_.schedule),
                      .prices = std::make_shared<tariff const>(world_.prices),
                      .rules = world_.after_sale
                                   ? std::make_shared<rulebook const>(*world_.after_sale)
                                   : nullptr,
                      .log = *log_,
                      .time = time,
                      .files = files_,
                      .snapshot_folder = (folder_.path() / "snapshots").string()},
      options);
  sales_->add_listener(*projected_, orders_->applied_seq());
  sales_->add_listener(*feed_, orders_->applied_seq());
  guard_ = std::make_unique<api::warden>(api::warden::parts{.schedule = world_.schedule,
                                                            .people = *people_,
                                                            .time = time,
                                                            .chance = chance_,
                                                            .is_quiet = [] { return true; }},
                                         api::warden_settings{.rules = watched_});
  sales_->add_listener(*guard_, log_->end().seq);
  watch_records_ = std::make_unique<watch_records>(folder_.path());
  watch_ = std::make_unique<watchman>(watchman::parts{.schedule = world_.schedule,
                                                      .prices = world_.prices,
                                                      .limits = limits_,
                                                      .sales = *sales_,
                                                      .records = *watch_records_,
                                                      .time = time});
  watch_->on_work([] {});
  sales_->start();
  watch_->begin([](account_id, watch_id) { return watchman::found_out{}; });
  jobs_ = std::make_unique<job_board>(
      std::vector<job>{{.name = "count",
                        .text_zh = "数数",
                        .text_en = "Counts",
                        .at = std::chrono::hours{3},
                        .work = [this] { return fmt::format("{}", ++counted_); }}},
      folder_.path() / "jobs", files_, time, [this](instant now, int days) {
        return world_.schedule.day_start(world_.schedule.today(now) + days);
      });
  book_ = std::make_unique<logbook>(folder_.path(), people_->logbook_key());
  letters_ = std::make_unique<outbound::outbox>(
      folder_.path(), outbound::outbox_options{.from = {"Test railway", "tickets@example.org"}},
      outbound::test::plain_seal(), mail_server_, time);
  channels_ = std::make_unique<own_channels>(own_channels::parts{.kept = people_->notifications(),
                                                                 .calls = outside,
                                                                 .post = nullptr,
                                                                 .folder = folder_.path(),
                                                                 .site = "https://tickets.example",
                                                                 .files = files_,
                                                                 .time = time,
                                                                 .chance = chance_});
  hall_record_ = std::make_unique<hall_database>(folder_.path());
  hall_ = std::make_unique<waiting_hall>(*hall_record_, time, chance_, people_->hall_key());
  hall_->on_work([this] { let_in(); });
  EXPECT_TRUE(api::restore_gates(*sales_, *hall_, time.now()));
  if (has_agencies_) {
    agencies_ = std::make_unique<api::agencies>(api::agency_parts{.data_folder = folder_.path(),
                                                                  .schedule = world_.schedule,
                                                                  .prices = world_.prices,
                                                                  .limits = limits_,
                                                                  .sales = *sales_,
                                                                  .projected = *projected_,
                                                                  .orders = *orders_,
                                                                  .people = *people_,
                                                                  .time = time,
                                                                  .files = files_,
                                                                  .chance = chance_,
                                                                  .book = *book_,
                                                                  .way_out = outside});
    agencies_->start();
  }
  context_ = std::unique_ptr<api::context>{
      new api::context{.schedule = world_.schedule,
                       .prices = world_.prices,
                       .limits = limits_,
                       .facts = {.operator_name = "Test railway",
                                 .version = "0.0.0",
                                 .sample_data = true,
                                 .demo = true,
                                 .demo_accounts = {{"demo", "demo-password"}}},
                       .sales = *sales_,
                       .feed = *feed_,
                       .projected = *projected_,
                       .orders = *orders_,
                       .people = *people_,
                       .time = time,
                       .chance = chance_,
                       .jobs = *jobs_,
                       .book = *book_,
                       .guard = *guard_,
                       .hall = *hall_,
                       .hall_record = *hall_record_,
                       .watch = *watch_,
                       .invoicing = {.seller = {.name = "Test railway"},
                                     .taxes = {{.from = "2020-01-01", .permille = 90}}},
                       .provider = provider_.get(),
                       .letters = letters_.get(),
                       .channels = channels_.get(),
                       .agencies = agencies_ ? &agencies_->rooms() : nullptr}};
  if (provider_) {
    context_->facts.provider_zh = provider_->with().title_zh;
    context_->facts.provider_en = provider_->with().title_en;
  }
  auto server = http::server_options{};
  server.port = 0;
  routes_ = api::routes(*context_);
  server_ = std::make_unique<http::server>(server, routes_, http::handler{});
  context_->server_figures = [this] { return server_->figures(); };
  server_->start();
}

void shop::close() {
  guard_->stop();
  server_->stop();
  if (agencies_) {
    agencies_->stop();
  }
  sales_->stop();
  letters_->stop();
  projected_->stop();
  server_.reset();
  routes_.clear();
  context_.reset();
  agencies_.reset();
  letters_.reset();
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
  people_.reset();
  log_.reset();
}

void shop::restart() {
  close();
  open();
}

void shop::open_agencies() {
  close();
  has_agencies_ = true;
  open();
}

void shop::trust(oidc::settings provider, outbound::caller& way_there) {
  close();
  provider_ = std::make_unique<oidc::sign_on>(std::move(provider), way_there, time, chance_);
  open();
}

void shop::reimport(small_world next) {
  close();
  world_ = std::move(next);
  open();
}

void shop::let_in() {
  auto const lock = std::lock_guard{hall_mutex_};
  hall_->work();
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
  hall_->announce(plan, [&](result<sale_id> id) { made.set_value(std::move(id)); });
  auto const id = made.get_future().get().value();
  EXPECT_TRUE(api::restore_gates(*sales_, *hall_, time.now()));
  return std::to_string(std::to_underlying(id));
}

void shop::advance(milliseconds by) {
  time.advance(by);
  let_in();
  sales_->clock_moved();
  if (agencies_) {
    agencies_->clock_moved();
  }
}

void shop::run_jobs() {
  while (jobs_->run_next()) {
  }
}

std::string shop::lose_letter(std::string const& to) {
  namespace mail = outbound::test;
  auto lost = mail::some_letter(outbound::letter_kind::order_ticketed);
  lost.to = to;
  EXPECT_TRUE(mail::post(*letters_, lost));
  mail::settle(*letters_);
  constexpr auto kNewest = ~std::uint64_t{0} >> 1U;
  return std::to_string(letters_->list(outbound::letter_state::failed, kNewest, 1).at(0).id);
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
  people_->clients().put({.name = name, .title = "A machine"},
                         [&](auto secret) { made.set_value(std::move(secret)); });
  auto const secret = made.get_future().get().value();
  if (!role.empty()) {
    change_access(give_role{.username = name, .role = role});
  }
  return people_->clients().token_for(name, secret).value().text;
}

void shop::dismiss(std::string const& username) {
  change_access(chepiao::dismiss{username});
}

void shop::change_access(access_change change) {
  auto done = std::promise<result<std::uint64_t>>{};
  people_->access().change(std::move(change), std::nullopt,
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
