#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <future>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/server/api/shop.h"
#include "test/support/gunzip.h"
#include "test/support/world_catalog.h"

// A property: whatever has happened, a cached search equals a new one.

namespace chepiao::test::search_cache_tests {
namespace {

constexpr auto kTrains = 28U;
constexpr auto kBodyMax = std::size_t{256} * 1024;

constexpr auto kProducts = R"(product = [
  { code = "flex", default = true, percent = 120 },
  { code = "saver", percent = 50, capacity = 1 },
])";
constexpr auto kQuotas = R"(channels = ["web", "agency"]
[[plan]]
name = "agents"
version = 1
number = "G1*"
protect = [{ channels = ["agency"], seats = 2, release = [{ hours = 20, left_percent = 50 }, { hours = 3, left_percent = 0 }] }]
)";

class search_cache : public testing::TestWithParam<std::uint64_t> {
 protected:
  std::uint32_t below(std::size_t limit) {
    return static_cast<std::uint32_t>(random.next_u64() % limit);
  }

  // Few seats and round times, so that legs sell out and journeys tie.
  small_world random_network() {
    auto const routes = std::vector<std::vector<std::string>>{
        {"A", "B", "C", "D"}, {"A", "B"},      {"B", "C"}, {"C", "D"},
        {"A", "C"},           {"B", "C", "D"}, {"A", "D"}};
    auto out = small_world{};
    for (auto n = 0U; n < kTrains; ++n) {
      auto const& route = stops.emplace_back(routes[n % routes.size()]);
      auto const is_through = route.front() == "A" && route.back() == "D";
      out.add({.number = fmt::format("G{}", n),
               .stops = route,
               .classes = {{.code = "second", .seats = 2}},
               .departs_s = static_cast<std::int32_t>((9 * 3600) + (below(16) * 1800)),
               .segment_s = is_through ? 4 * 3600 : 1800,
               .dwell_s = 0,
               .segment_m = static_cast<std::int32_t>(10'000 + (below(9) * 1000))});
    }
    out.after_sale = rulebook::parse(kFreeRules, "rules.toml");
    out.finish();
    return out;
  }

  void activate(bool has_quotas) {
    auto content = snapshot_of(network).content;
    content.products = kProducts;
    content.quotas = has_quotas ? kQuotas : "";
    auto& service = world.backend().catalogs.service;
    auto const outcome =
        service.activate({.content = std::move(content), .parent = service.in_force().info.number});
    ASSERT_TRUE(outcome && outcome->version);
  }

  http_response post(std::string const& path, std::string const& body, std::string const& token) {
    auto response =
        client.post("/api/v1/" + path, body, as(token, fmt::format("key-{}", ++serial)));
    if (response.status < 300) ++done[path.substr(path.rfind('/') + 1)];
    return response;
  }

  // As a realtime feed reports it.
  void leave_early(std::string const& departure, seconds by) {
    auto report = report_running{.departure = parse_departure_id(departure).value(), .stops = {}};
    for (auto const& each : network.schedule.find(report.departure.service)->calls) {
      report.stops.push_back({.stop = {each.at, {}}, .arrival_delay = -by, .departure_delay = -by});
    }
    auto answer = std::promise<bool>{};
    world.sales().submit_operation(
        std::move(report), [&](result<void> const& made) { answer.set_value(made.has_value()); });
    done["early"] += answer.get_future().get() ? 1 : 0;
  }

  void random_step() {
    auto const train = below(kTrains);
    auto const id = departure(train, below(3) == 0 ? 0 : 1);
    auto const admin = "admin/departures/" + id;
    auto const kind = below(40);
    if (kind < 17) {
      auto const from = below(stops[train].size() - 1);
      auto body = order_body(id, stops[train][from], stops[train].back(), passenger(++serial));
      if (kind % 2 == 0) body.insert(body.find("\"class\""), R"("product":"saver",)");
      auto const held = post("orders", body, buyer);
      if (held.status != 201) return;
      orders.push_back("orders/" + text_at(held, "/order_id"));
      post(orders.back() + "/payments", R"({"method":"sandbox"})", buyer);
    } else if (kind < 23 && !orders.empty()) {
      post(orders[below(orders.size())] + "/refunds", "{}", buyer);
    } else if (kind < 26) {
      leave_early(id, std::chrono::minutes{30 * below(4)});
    } else if (kind < 33) {
      if (kind % 2 == 0 || late.empty()) late.push_back(admin);
      post(late[below(late.size())] + "/delay", fmt::format(R"({{"minutes":{}}})", 30 * below(5)),
           staff);
    } else if (kind < 35) {
      post(admin + std::array{"/close", "/cancel"}[below(2)], "{}", staff);
    } else {
      world.advance(std::chrono::minutes{30 * below(5)});
      staff = world.sign_in("staff");
    }
  }

  boost::json::value search(std::string const& query, header_list const& headers = {}) {
    auto response = client.get("/api/v1/" + query, headers);
    if (response.header("content-encoding")) response.body = gunzip(response.body, kBodyMax);
    EXPECT_EQ(response.status, 200) << query << response.body;
    return parsed(response);
  }
  boost::json::value cached(std::string const& query) {
    return search(query, {{"Accept-Encoding", "gzip"}});
  }
  // A repeated parameter changes nothing but the cache key.
  boost::json::value fresh(std::string const& query) {
    return search(fmt::format("{}&channel=web&channel={}", query, ++serial));
  }

  static boost::json::value in_basic_form(boost::json::value response) {
    response.as_object().erase("more");
    for (auto& journey : response.at("journeys").as_array()) {
      journey.as_object().erase("changes");
      journey.as_object().erase("cheapest");
      journey.at("legs").at(0).as_object().erase("classes");
    }
    return response;
  }

  static boost::json::value lowest_price_in(boost::json::value const& by_price) {
    auto missing = boost::system::error_code{};
    auto const* const price = by_price.find_pointer("/journeys/0/cheapest/price", missing);
    return price != nullptr ? *price : boost::json::value{};
  }

  seeded_rng random{GetParam()};
  std::vector<std::vector<std::string>> stops;
  small_world const network = random_network();
  shop world{shop::generous(), network};
  std::string buyer = world.sign_up("wei");
  std::string staff = world.hire("staff");
  http_client client = world.connect();
  std::vector<std::string> orders;
  std::vector<std::string> late;
  std::map<std::string, int> done;
  int serial = 0;
};

TEST_P(search_cache, equals_a_new_search_after_sales_refunds_delays_and_versions) {
  for (auto step = 0; step < 180; ++step) {
    if (step % 60 == 0) activate(step == 60);
    random_step();
    auto const day = network.schedule.today(world.time.now()) + (step % 2);
    auto const places = "from=A&to=D&date=" + to_text(day);
    ASSERT_EQ(cached("journeys?" + places), in_basic_form(fresh("journeys?" + places))) << step;
    auto const inbound = fmt::format("&changes=1&not_before={}T{:02}:00:00Z{}",
                                     to_text(day + -static_cast<int>(below(2))), 4 * below(6),
                                     step % 3 == 0 ? "&arrive_by=18:00" : "");
    for (auto const* const options :
         {inbound.c_str(), "&sort=price", "&depart_after=11:00&only_available=true", "&changes=2",
          "&changes=1&arrive_by=18:00", "&changes=2&only_available=true&passengers=2",
          "&changes=2&sort=duration&child_prices=true"}) {
      for (auto const* const path : {"journeys?", "lowest-fares?days=2&"}) {
        auto const query = path + places + options;
        ASSERT_EQ(cached(query), fresh(query)) << query << " at step " << step;
      }
    }
    for (auto const& times :
         {std::string{"&depart_after=13:00"}, "&not_before=" + to_text(day) + "T04:00:00Z"}) {
      ASSERT_EQ(cached(fmt::format("lowest-fares?days=1&{}{}", places, times))
                    .at("days")
                    .at(0)
                    .at("price"),
                lowest_price_in(cached(fmt::format("journeys?sort=price&{}{}", places, times))))
          << times << " at step " << step;
    }
  }
  for (auto const* const kind : {"payments", "refunds", "delay", "early"})
    EXPECT_GT(done[kind], 2) << kind;
}

TEST_P(search_cache, returns_on_a_later_day_share_an_entry) {
  auto const today = network.schedule.today(world.time.now());
  for (auto const* const path : {"journeys?", "lowest-fares?days=1&"}) {
    for (auto const hour : {10, 11}) {
      cached(fmt::format("{}from=A&to=D&date={}&not_before={}T{}:00:00Z", path, to_text(today + 1),
                         to_text(today), hour));
    }
  }
  auto const version = world.backend().handlers.generations.current();
  EXPECT_EQ(version->journeys.used().entries, 1U);
  EXPECT_EQ(version->lowest_fares.used().entries, 1U);
}

// Sells a train of 30 seats until it refuses, and cancels every order again. Returns the
// different lowest fares that a party of two saw.
std::set<std::string> lowest_fares_seen(std::vector<fare_multiplier> multipliers,
                                        std::string quotas) {
  auto network = small_world{};
  network.add(
      {.number = "G1", .stops = {"A", "B", "C"}, .classes = {{.code = "second", .seats = 30}}});
  network.finish();
  auto world = shop{shop::generous(), network};
  network.prices.multipliers = std::move(multipliers);
  auto content = snapshot_of(network).content;
  content.quotas = std::move(quotas);
  auto& service = world.backend().catalogs.service;
  EXPECT_TRUE(
      service.activate({.content = std::move(content), .parent = service.in_force().info.number}));

  auto client = world.connect();
  auto const query = "/api/v1/lowest-fares?days=1&passengers=2&from=A&to=C&date=" +
                     to_text(network.schedule.today(world.time.now()) + 1);
  auto seen = std::set<std::string>{};
  auto serial = 0;
  auto const post = [&](std::string const& path, std::string const& body,
                        std::string const& buyer) {
    auto response = client.post(path, body, as(buyer, fmt::format("key-{}", ++serial)));
    auto const cached = client.get(query).body;
    EXPECT_EQ(cached, client.get(fmt::format("{}&channel=web&channel={}", query, serial)).body);
    seen.insert(cached);
    return response;
  };
  auto buyers_by_order = std::map<std::string, std::string>{};
  for (auto n = 0; n < 30; ++n) {
    auto const buyer = world.sign_up(fmt::format("buyer{}", n));  // each may have one unpaid order
    auto const held =
        post("/api/v1/orders", order_body(departure(0, 1), "A", "B", passenger(n)), buyer);
    if (held.status != 201) {
      EXPECT_EQ(text_at(held, "/code"), "not_admitted") << "only a quota may refuse";
      break;
    }
    buyers_by_order[text_at(held, "/order_id")] = buyer;
  }
  for (auto const& [id, buyer] : buyers_by_order)
    EXPECT_EQ(post("/api/v1/orders/" + id + "/cancel", "{}", buyer).status, 200);
  return seen;
}

TEST(lowest_fare_cache, follows_a_large_train_until_it_is_sold_out_and_back) {
  EXPECT_THAT(lowest_fares_seen({}, ""), testing::SizeIs(2));
}

TEST(lowest_fare_cache, follows_a_price_that_rises_while_seats_are_ample) {
  auto surcharge = fare_multiplier{};
  surcharge.on = fare_amount::public_price;
  surcharge.permille = 1500;
  surcharge.load_permille.from = 200;
  EXPECT_THAT(lowest_fares_seen({surcharge}, ""), testing::SizeIs(3));
}

TEST(lowest_fare_cache, follows_a_quota_that_ends_while_seats_are_ample) {
  EXPECT_THAT(lowest_fares_seen({}, R"(channels = ["web", "agency"]
plan = [{ name = "agents", version = 1, number = "G1", protect = [{ channels = ["agency"], seats = 20 }] }]
)"),
              testing::SizeIs(2));
}

INSTANTIATE_TEST_SUITE_P(seeds, search_cache, testing::Range(std::uint64_t{1}, std::uint64_t{5}));

}  // namespace
}  // namespace chepiao::test::search_cache_tests
