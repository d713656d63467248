#include "cli/watch/order_words.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <utility>

#include <fmt/format.h>

#include "platform/text/scan.h"

namespace chepiao::upstream {

std::string names_of(std::vector<listed_person> const& people) {
  auto out = std::string{};
  for (auto const& each : people) {
    out += (out.empty() ? "" : "、") + each.name;
  }
  return out;
}

std::string journey_text(order_wish const& wish) {
  return fmt::format("{} {} – {}{}, {} {}, {}", wish.train.number, wish.from, wish.to,
                     wish.rides.empty() ? "" : " (" + wish.rides + ")", to_text(wish.day),
                     wish.train.leaves_text, wish.seat->chinese);
}

std::string time_of_day_text(int minutes) {
  constexpr auto kHour = 60;
  constexpr auto kDay = 24 * kHour;
  auto const of_day = (minutes % kDay + kDay) % kDay;
  return fmt::format("{:02}:{:02}", of_day / kHour, of_day % kHour);
}

std::map<std::string, std::string> delay_facts(train_row const& train) {
  if (train.delay == 0) {
    return {};
  }
  return {{train.delay > 0 ? "delay" : "early", std::to_string(std::abs(train.delay))},
          {"departs", time_of_day_text(train.leaves + train.delay)},
          {"arrives", time_of_day_text(train.leaves + train.delay + train.takes)}};
}

std::string asked_text(order_wish const& wish) {
  if (wish.train.parts.empty()) {
    return wish.train.number + ' ' + to_text(wish.day);
  }
  auto out = std::string{};
  for (auto const& each : wish.train.parts) {
    out += fmt::format("{}{} {}", out.empty() ? "" : kAnd, each.number, each.day);
  }
  return out;
}

std::vector<std::string> listed_names_of(own_ride const& ride) {
  auto out = std::vector{ride.train};
  for (auto rest = std::string_view{ride.train}; ride.train.contains('/') && !rest.empty();) {
    out.emplace_back(take_field(rest, '/'));
  }
  return out;
}

std::vector<std::string> missing_in(own_order const& order, std::string_view asked) {
  auto out = std::vector<std::string>{};
  while (!asked.empty()) {
    auto const end = std::min(asked.find(kAnd), asked.size());
    auto const train = asked.substr(0, end);
    if (std::ranges::none_of(order.rides, [&](own_ride const& ride) {
          return std::ranges::any_of(listed_names_of(ride), [&](std::string const& name) {
            return name + ' ' + ride.day() == train;
          });
        })) {
      out.emplace_back(train);
    }
    asked.remove_prefix(std::min(end + kAnd.size(), asked.size()));
  }
  return out;
}

bool holds_some_of(own_order const& order, std::string const& asked) {
  auto const trains = std::ranges::count(asked, '+') + 1;
  return !asked.empty() && std::cmp_less(missing_in(order, asked).size(), trains);
}

std::string rides_text(own_order const& order) {
  auto out = std::string{};
  for (auto const& each : order.rides) {
    out += fmt::format("{}{} {} – {}, {}", out.empty() ? "" : kAnd, each.train, each.from, each.to,
                       each.day());
  }
  return out;
}

bool is_among(std::string const& number, std::string const& numbers) {
  return (' ' + numbers + ' ').contains(' ' + number + ' ');
}

bool belongs_to(own_order const& order, std::string const& numbers) {
  return is_among(order.number, numbers) || (order.is_change() && is_among(order.booking, numbers));
}

std::string ticket_text(own_order const& order) {
  auto out = std::string{};
  for (auto const& each : order.rides) {
    out += fmt::format("{}{} {} – {}, {}", out.empty() ? "" : kAnd, each.train, each.from, each.to,
                       each.leaves);
  }
  return order.seat == nullptr ? out : fmt::format("{}, {}", out, order.seat->chinese);
}

std::map<std::string, std::string> payment_facts(own_order const& order) {
  auto out = std::map<std::string, std::string>{{"order", order.number}};
  if (order.reference != order.number) {
    out["reference"] = order.reference;
  }
  if (!order.price.empty()) {
    auto const has_tenths = order.price.size() > 2 && order.price[order.price.size() - 2] == '.';
    out["due"] = order.currency == "CNY" ? "¥" + order.price + (has_tenths ? "0" : "")
                                         : order.price + ' ' + order.currency;
  }
  if (order.pay_by) {
    out["until"] = to_rfc3339(*order.pay_by, std::chrono::hours{8}).substr(11, 5) + " (UTC+8)";
  }
  return out;
}

readable_message payment_text(own_order const& order) {
  auto const facts = payment_facts(order);
  auto out = readable_message{"订单 " + order.reference, "order " + order.reference};
  if (facts.contains("due")) {
    out.zh += fmt::format("，应付 {}", facts.at("due"));
    out.en += fmt::format(", {} due", facts.at("due"));
  }
  if (facts.contains("until")) {
    out.zh += fmt::format("，{} 前支付", facts.at("until"));
    out.en += fmt::format(", pay by {}", facts.at("until"));
  }
  return out;
}

std::string payment_message(own_order const& order, std::string const& journey) {
  auto const payment = payment_text(order);
  return coded_message("payment_due", fmt::format("{}；{}", journey, payment.zh),
                       fmt::format("{}; {}", journey, payment.en));
}

}  // namespace chepiao::upstream
