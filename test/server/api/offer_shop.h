#pragma once

#include <string>
#include <utility>

#include "test/server/api/booking_shop.h"

namespace chepiao::test {

// booking_shop with fares, extras, a pass, a group discount, and passenger types that go by age.
class offer_shop : public booking_shop {
 protected:
  static small_world with_offers() {
    auto out = network();
    out.after_sale = rulebook::parse(R"([[set]]
id = 1
name = "flex"
valid_from = 2020-01-01
refund = { tiers = [{ at_least = "2h", percent = 0 }, { at_least = "0h", percent = 20 }] }
change = { times = "any", tiers = [{ percent = 0 }] }
[[set]]
id = 2
name = "saver"
valid_from = 2020-01-01
products = ["saver"]
change = { times = "once", tiers = [{ base = "old", percent = 50 }] }
)",
                                     "rules.toml");
    out.prices.categories = {
        {.name = {"child", "儿童", "Child"}, .age_min = 4, .age_max = 15, .needs_companion = true},
        {.name = {"senior", "老年", "Senior"}, .percent = 70, .age_min = 65}};
    out.products = product_book::parse(R"(product = [
  { code = "flex", default = true },
  { code = "saver", percent = 60, capacity = 2, discounts = false },
  { code = "local", percent = 50, channels = ["counter"] },
  { code = "bike", kind = "extra", category = "bicycle", amount = 300, capacity = 1 },
  { code = "wheelchair", kind = "extra", category = "wheelchair", capacity = 1, seats = ["02A"] },
  { code = "seat", kind = "extra", category = "seat_choice", amount = 200 },
  { code = "week", kind = "pass", amount = 7000, valid_days = 7 },
]
discounts = { return_percent = 10, group = [{ passengers_min = 4, percent = 25 }] }
)",
                                       "products.toml");
    auto& stations = out.products.products.back().conditions.rides.stations;
    for (auto const& stop : out.service_called("G1").calls) {
      stations.push_back(out.schedule.find(stop.at)->code);
    }
    out.products.bind(out.schedule, out.prices);
    return out;
  }

  offer_shop() : booking_shop{sale_limits::guest_rule::on, with_offers()} {}

  // A new person, with these fields too.
  object person(object const& more = {}) {
    auto out = boost::json::parse(passenger(++serial)).as_object();
    for (auto const& [name, each] : more) out[name] = each;
    return out;
  }
  static object with_extra(char const* code) { return {{"extras", list{object{{"code", code}}}}}; }

  value book(std::vector<object> const& legs, std::vector<object> const& people) {
    return pay(post("orders", {{"legs", list_of(legs)}, {"passengers", list_of(people)}}));
  }

  // The code and the field.
  std::string problem_of(std::string const& method, std::string const& path, object const& body) {
    auto const problem = parsed(send(method, path, body, buyer));
    return at(problem, "/code") + ' ' + at(problem, "/field");
  }
};

}  // namespace chepiao::test
