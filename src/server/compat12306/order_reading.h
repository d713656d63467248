#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "server/compat12306/desk.h"
#include "server/compat12306/price_text.h"

// Orders as /api/v1 tells them, in the terms of this wire.

namespace chepiao::api::wire12306 {

// Of "2026-11-30T09:00:00+08:00": "2026-11-30", "09:00". Of nothing: nothing.
inline std::string date_of(std::string_view time) {
  return std::string{time.substr(0, 10)};
}
inline std::string clock_of(std::string_view time) {
  return time.size() < 16 ? "" : std::string{time.substr(11, 5)};
}

inline std::string price_of(boost::json::object const& money) {
  auto const& code = money.at("currency").as_string();
  return price_text(minor_units{money.at("amount").as_int64()},
                    currency{{code.at(0), code.at(1), code.at(2)}});
}

inline std::string_view name_of_status(std::string_view status) {
  return status == "RESERVED"    ? "待支付"
         : status == "INIT"      ? "候补待支付"
         : status == "PAID"      ? "候补中"
         : status == "TICKETED"  ? "已支付"
         : status == "REFUNDED"  ? "已退票"
         : status == "CHANGED"   ? "已改签"
         : status == "CANCELLED" ? "已取消"
                                 : "已过期";
}

// How far back in an account's orders somebody looks.
struct order_reach {
  std::size_t orders_max = 50;
  std::string first_day = {};  // "2026-11-30": none that were made before
};
inline constexpr auto kOrdersReadMax = std::size_t{1'000};

// Calls then(orders, more) with the newest first, or responds with the error.
void read_orders(desk const&,
                 asked const&,
                 order_reach,
                 reply_to,
                 std::move_only_function<void(boost::json::array, bool)> then);
void respond_with_orders(http::responder&, boost::json::object data, bool more);

// Answers with the data that tell(orders) makes of them, the newest first. The data also gets
// "more": true if older orders were not read because of `orders_max`.
void with_orders(desk const&,
                 asked const&,
                 order_reach,
                 reply_to,
                 std::move_only_function<boost::json::object(boost::json::array)> tell);

// The page of the list that the form asks for by these two fields, of so many where it does not
// say: pages are counted from 0.
boost::json::array page_of(boost::json::array const& all,
                           std::string_view index,
                           std::string_view size = "");

// Does the day lie in the days of the form? Those that it does not name have no end.
bool is_within(std::string_view day, std::string_view first, std::string_view last);

}  // namespace chepiao::api::wire12306
