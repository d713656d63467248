#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <deque>
#include <memory>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <boost/json.hpp>

#include "identity/accounts/access_control.h"
#include "platform/http_server/server.h"
#include "server/compat12306/routes.h"
#include "server/wiring/routes.h"
#include "server/wiring/server.h"
#include "test/identity/accounts/post_box.h"
#include "test/notify/outbox/letters.h"
#include "test/support/http_client.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/small_world.h"
#include "test/support/temporary_folder.h"

// The whole house from socket to disk, on a clock that the test moves.

namespace chepiao::test {

// Refunds and changes cost nothing.
inline constexpr auto kFreeRules = R"([[set]]
id = 1
name = "free"
valid_from = 2020-01-01
[set.refund]
rounding = { step = 1, mode = "half_up" }
tiers = [{ at_least = "0h", percent = 0 }]
[set.change]
times = "any"
rounding = { step = 1, mode = "half_up" }
boarding_station = "free"
destination = "free"
tiers = [{ percent = 0 }]
)";

// G1 Aton - Bton - Cton, four seats of second class (the first row has two, so has the next) and
// one of first class, leaves at 08:00; G2 the same way at 10:00 with 100 seats; K9 a line without
// fares.
inline small_world shop_world() {
  auto world = small_world{};
  auto const stops = std::vector<std::string>{"Aton", "Bton", "Cton"};
  world.add({.number = "G1",
             .stops = stops,
             .classes = {{.code = "second", .seats = 4}, {.code = "first", .seats = 1}},
             .seats_per_row = 2});
  world.add({.number = "G2",
             .stops = stops,
             .classes = {{.code = "second", .seats = 100}},
             .departs_s = 10 * 3600});
  auto const free = world.add(
      {.number = "K9", .stops = {"Bton", "Dton"}, .classes = {{.code = "seat", .seats = 9}}});
  world.rates["first"] = 160'000;
  world.after_sale = rulebook::parse(kFreeRules, "rules.toml");
  world.finish();
  world.schedule.services[std::to_underlying(free)].distance_usable = false;
  return world;
}

// Where callbacks go: kept for the test to look at, answered with 200.
class called_back final : public outbound::caller {
 public:
  void send(outbound::call, on_answer) override;
  // The next one, which may still be on its way; nothing when none comes.
  std::optional<outbound::call> next();

  std::atomic<int> status = 200;

 private:
  std::mutex mutex_;
  std::condition_variable arrived_;
  std::deque<outbound::call> calls_;
};

class shop {
 public:
  explicit shop(sale_limits limits = generous(),
                small_world = shop_world(),
                guard_rules watched = no_rules());
  ~shop();

  http_client connect() const { return http_client{server_->port()}; }
  // The token of a new account of that name.
  std::string sign_up(std::string const& username);
  // The same, of somebody who works for the operator.
  std::string hire(std::string const& username,
                   give_role = {.username = {}, .role = "administrator"});
  void dismiss(std::string const& username);  // works there no longer
  // The token of a new API client, with a role if one is named.
  std::string connect_client(std::string const& name, std::string const& role = {});
  // Another token of it.
  std::string sign_in(std::string const& username);
  // Starts again with an OpenID provider to sign in with.
  void trust(oidc::settings, outbound::caller& way_there);
  std::vector<http::route> const& routes() const { return routes_; }
  // Where existing 12306 clients would call, for a server of its own; until the next start.
  std::vector<http::route> wire12306(api::wire12306::settings with = {
                                         .site = "https://tickets.example.org"}) {
    return app::compat_routes(*backend_, routes_, std::move(with));
  }
  std::filesystem::path const& folder() const { return folder_.path(); }
  void advance(milliseconds);
  ticket_seal const& seal() const { return backend_->handlers.resources().ticket_signer; }
  app::server& backend() { return *backend_; }
  pipeline& sales() { return backend_->sales.writer; }
  void use(api::payment_counter counter) {
    backend_->payments.counter = counter;
  }  // before requests
  rail_seal const& rail() const { return backend_->handlers.resources().rail_signer; }
  // The waiting rooms have no thread of their own here: whoever comes is taken in at once.
  void let_in();
  // One with a waiting room, for G2 on 2026-12-01: the doors stand open, it begins in an hour and
  // ends three hours later. Two are let in at once, then one every ten seconds.
  std::string announce_sale();
  void look_around() { backend_->watch.scheduler.work(); }  // watch jobs have no thread, either
  void run_jobs();                                          // those that are due or were asked for
  // One that the mail server refuses; its number.
  std::string lose_letter(std::string const& to = "lina@example.org");
  void restart(std::function<void()> const& meanwhile = [] {});
  // Starts again, and sells for agencies from then on.
  void open_agencies();
  api::agency_service& agencies() { return *backend_->agencies.service(); }
  // Starts again with another timetable.
  void reimport(small_world);

  static sale_limits generous() {
    auto limits = sale_limits{};
    limits.unpaid_orders_per_account_max = 100;
    limits.cancellations_per_day_max = 0;
    limits.documents = sale_limits::document_rule::any_journeys;
    limits.children = sale_limits::child_rule::alone;
    return limits;
  }

  manual_clock time;
  post_box post;  // letters that were written
  called_back outside;

 private:
  shared_catalog catalog_of(small_world const&) const;
  void open();
  void close();
  void change_access(access_change);
  waiting_hall& rooms() { return backend_->waiting_rooms.rooms(); }

  small_world world_;
  temporary_folder folder_;
  seeded_rng chance_{42};
  sale_limits limits_;
  guard_rules watched_;
  int counted_ = 0;
  outbound::test::refusing_carrier mail_server_;
  temporary_folder mail_folder_;
  outbound::outbox letters_{mail_folder_.path(),
                            {.from = {"Test railway", "tickets@example.org"}},
                            outbound::test::plain_seal(),
                            mail_server_,
                            time};
  std::recursive_mutex hall_mutex_;
  std::optional<oidc::settings> provider_;
  outbound::caller* provider_calls_ = nullptr;
  bool has_agencies_ = false;
  std::unique_ptr<app::server> backend_;
  std::unique_ptr<http::server> server_;
  std::vector<http::route> routes_;
};

// What every request of a signed-in client carries.
inline header_list as(std::string const& token) {
  return {{"Authorization", "Bearer " + token}};
}
inline header_list as(std::string const& token, std::string const& key) {
  return {{"Authorization", "Bearer " + token}, {"Idempotency-Key", key}};
}

inline boost::json::value parsed(http_response const& response) {
  auto failed = boost::json::error_code{};
  auto value = boost::json::parse(response.body, failed);
  EXPECT_FALSE(failed) << response.body;
  return failed ? boost::json::value{boost::json::object{}} : value;
}

inline std::string text_at(http_response const& response, std::string_view pointer) {
  auto const value = parsed(response);
  auto failed = boost::json::error_code{};
  auto const* found = value.find_pointer(pointer, failed);
  if (found == nullptr) {
    ADD_FAILURE() << "no " << pointer << " in " << response.body;
    return {};
  }
  return found->is_string() ? std::string{found->as_string()} : boost::json::serialize(*found);
}

// The session that the token opens, as its owner sees it named.
inline std::string session_named(http_client& client, std::string const& token) {
  auto const all = parsed(client.get("/api/v1/sessions", as(token)));
  for (auto const& each : all.at("sessions").as_array()) {
    if (each.at("current").as_bool()) {
      return std::string{each.at("session_id").as_string()};
    }
  }
  ADD_FAILURE() << "no session is the current one";
  return {};
}

// The departure on sale by default: G1 tomorrow.
inline std::string departure(std::uint32_t service = 0, std::int32_t days_ahead = 1) {
  return to_text(departure_id{.service = service_id{service}, .day = kToday + days_ahead});
}

inline std::string const kWei =
    R"({"name":"王伟","document_type":"resident_id","document_number":"11010519491231002X"})";
inline std::string const kMaria =
    R"({"name":"María Núñez","document_type":"passport","document_number":"PAB123456","type":"child"})";

inline std::string order_body(std::string const& departure_id,
                              std::string_view from = "Aton",
                              std::string_view to = "Cton",
                              std::string const& passengers = kWei,
                              std::string_view place_class = "second") {
  return fmt::format(
      R"({{"legs":[{{"departure_id":"{}","from":"{}","to":"{}","class":"{}"}}],"passengers":[{}]}})",
      departure_id, from, to, place_class, passengers);
}

// A passenger of whom there is only one.
inline std::string passenger(int number) {
  return fmt::format(
      R"({{"name":"P {0}","document_type":"passport","document_number":"PX{0:06}"}})", number);
}

}  // namespace chepiao::test
