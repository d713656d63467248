#pragma once

#include <future>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>
#include <boost/json.hpp>

#include "test/agency/host/host_desk.h"

namespace chepiao::test {

// agency_world() with a fare for agencies, one for the web alone, a bicycle and three passenger
// types. G1 costs 200 in second class and 320 in first.
inline small_world world_with_products() {
  auto world = agency_world();
  world.products = product_book::parse(R"(
product = [
  { code = "trade", percent = 80, channels = ["agency"], capacity = 3 },
  { code = "online", percent = 70, channels = ["web"] },
  { code = "bike", kind = "extra", category = "bicycle", amount = 900, capacity = 1 },
])",
                                       "products.toml");
  world.prices.categories = {{.name = {"child", "儿童", "Child"}},
                             {.name = {"senior", "长者", "Senior"}, .percent = 60}};
  world.products.bind(world.schedule, world.prices);
  return world;
}

// Wang at the office BJP001, which has 10,000 yuan.
class pnr_office : public host_desk {
 public:
  static constexpr auto kG1 = departure_id{service_id{0}, kToday + 3};
  static constexpr auto kG103 = departure_id{service_id{1}, kToday + 3};
  static constexpr auto kTwoOnG1 =
      "SS:G1/O/25NOV/BJPSHH/2^NM1张三1李四^SSR FOID CR HK/PPE12345678/P1^"
      "SSR FOID CR HK/PPE12345679/P2^CT13800000000";

  explicit pnr_office(small_world given = world_with_products()) : host_desk{std::move(given)} {
    pay_in(101, 1'000'000);
    type(kWang, "SI:BJP001");
  }

  std::string code(std::string text) { return type(kWang, std::move(text)).code; }
  boost::json::value data(std::string const& text, std::string key = {}) {
    auto const shown = type(kWang, text, std::move(key));
    EXPECT_EQ(shown.code, "ok") << text << ": " << shown.text;
    return boost::json::parse(shown.data);
  }
  // The PNR of what is entered, with its tickets issued.
  std::string ticketed(std::string const& entry = kTwoOnG1) {
    auto pnr = std::string{data(entry + "^@").at("pnr").as_string()};
    data("RT" + pnr + "^ETDZ:1");
    return pnr;
  }
  std::string balance() { return std::string{data("TOL").at("balance").as_string()}; }

  void operate(command_body command) {
    auto done = std::promise<bool>{};
    sales->submit_operation(std::move(command),
                            [&](result<void> const& r) { done.set_value(r.has_value()); });
    EXPECT_TRUE(done.get_future().get());
    pay_in(102, 1);  // the writer settles a disruption before it takes the next command
  }
};

// One field of each element of a list, as text.
inline std::vector<std::string> fields_of(boost::json::value const& list, std::string_view field) {
  auto out = std::vector<std::string>{};
  for (auto const& each : list.as_array()) {
    auto const& value = each.at(field);
    out.emplace_back(value.is_string() ? std::string{value.as_string()} : serialize(value));
  }
  return out;
}

}  // namespace chepiao::test
