#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "cli/watch/journey_watch.h"
#include "platform/base/io.h"
#include "platform/http_server/server.h"
#include "test/cli/watch/wire_host.h"
#include "test/server/api/shop.h"

// Somebody's own assistant at our wire: both sides of it are ours, and have to understand each
// other.

namespace chepiao::test::wire12306_assistant_tests {
namespace {

// Wherever it calls, this server answers.
class way_to_server final : public outbound::caller {
 public:
  explicit way_to_server(std::uint16_t port) : client_{port} {}
  void send(outbound::call call, on_answer done) override {
    constexpr auto kScheme = std::string_view{"https://"};
    auto const target = call.url.substr(call.url.find('/', kScheme.size()));
    auto got = client_.request(call.method, target, call.body, call.headers);
    std::erase_if(got.headers,
                  [](auto const& each) { return each.first == "date"; });  // not the test's
    done(outbound::answer{
        .status = got.status, .headers = std::move(got.headers), .body = std::move(got.body)});
  }

 private:
  http_client client_;
};

// Two trains, and no way from Aton to Dton without both.
small_world world_of_two_lines() {
  auto world = small_world{};
  world.add(
      {.number = "G1", .stops = {"Aton", "Cton"}, .classes = {{.code = "second", .seats = 9}}});
  world.add({.number = "D4",
             .stops = {"Cton", "Dton"},
             .classes = {{.code = "second", .seats = 1}},
             .departs_s = 10 * 3600});
  world.finish();
  return world;
}

upstream::account_settings by_password() {
  auto out = upstream::account_settings{};
  out.name = "me";
  out.how = upstream::account_settings::sign_in::password;
  out.username = "buyer";
  out.password = "correct horse";
  return out;
}

upstream::wanted_journey way_with_change() {
  auto out = upstream::wanted_journey{};
  out.name = "home";
  out.days = {kToday + 1};
  out.ways = {{"Aton", "Dton"}};
  out.people = {{"张三", ""}};
  out.classes = {"second"};
  out.may_change = true;
  return out;
}

class assistant_here : public testing::Test {
 protected:
  assistant_here() {
    http_client{server_port}.request(
        "POST", "/otn/passengers/add",
        to_form({{"passenger_name", "张三"},
                 {"passenger_id_type_code", "B"},
                 {"passenger_id_no", "E12345678"},
                 {"passenger_type", "1"}}),
        {{"Content-Type", "application/x-www-form-urlencoded"}, {"Cookie", "tk=" + token}});
  }
  std::uint16_t start() {
    server.start();
    return server.port();
  }
  bool looks() {
    signed_in.keep_once();
    return job.look();
  }
  boost::json::array orders() {
    auto api = world.connect();
    return parsed(api.get("/api/v1/orders", as(token))).at("orders").as_array();
  }

  shop world{shop::generous(), world_of_two_lines()};
  std::string token = world.sign_up("buyer");
  http::server server{{.port = 0}, world.wire12306(), {}};
  std::uint16_t server_port = start();
  way_to_server calls{server_port};
  temporary_folder folder;
  system_io files;
  seeded_rng chance{1};
  quick_patience waiting{world.time};
  upstream::account_settings account = by_password();
  upstream::wanted_journey wish = way_with_change();
  upstream::assistant_records records{folder.path(), files, chance};
  upstream::host_line line{calls, world.time, chance, {"https://host"}};
  std::function<void(channels::notice const&)> tell = [](channels::notice const&) {};
  upstream::signed_account signed_in{{.settings = account,
                                      .line = line,
                                      .calls = calls,
                                      .records = records,
                                      .time = world.time,
                                      .waiting = waiting,
                                      .tell = tell}};
  upstream::rests resting;
  upstream::journey_watch job{{.wish = wish,
                               .interval = seconds{5},
                               .seats_rest = seconds{30},
                               .line = line,
                               .accounts = {&signed_in},
                               .records = records,
                               .resting = resting,
                               .time = world.time,
                               .chance = chance,
                               .waiting = waiting,
                               .tell = tell}};
};

TEST_F(assistant_here, orders_a_journey_with_a_change) {
  EXPECT_FALSE(looks());
  EXPECT_EQ(records.job("home").state, upstream::job_state::ordered);
  auto const all = orders();
  ASSERT_EQ(all.size(), 1);
  EXPECT_EQ(all[0].at("tickets").as_array().size(), 2);
}

TEST_F(assistant_here, orders_no_part_of_it) {
  auto const other = world.sign_up("other");
  auto api = world.connect();
  ASSERT_EQ(
      api.post("/api/v1/orders", order_body(departure(1), "Cton", "Dton"), as(other, "one")).status,
      201);
  EXPECT_TRUE(looks());
  EXPECT_TRUE(orders().empty());
}

}  // namespace
}  // namespace chepiao::test::wire12306_assistant_tests
