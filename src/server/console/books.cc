#include <algorithm>
#include <array>
#include <limits>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/query.h"
#include "server/console/finance_routes.h"

// The books as they stood at the end of each day, for whoever keeps the operator's.

namespace chepiao::api::admin {
namespace {

// By number of LedgerAccount in proto/event.proto.
constexpr auto kAccountNames = std::to_array<std::string_view>(
    {"sandbox", "customer_funds", "revenue", "fees", "alipay", "wechat_pay", "stripe", "counter",
     "balances", "payouts", "reversals"});
constexpr auto kLastDay = service_day{std::numeric_limits<std::int32_t>::max() / 2};

struct page_wish {
  service_day before = kLastDay;
  std::size_t limit = 0;
};

result<page_wish> read_page(http::request const& request) {
  auto const limit =
      TRY(query_number(request, "limit", {.least = 1, .most = 366, .otherwise = 31}));
  auto const before = request.query_value("cursor") ? TRY(query_day(request, "cursor")) : kLastDay;
  return page_wish{.before = before, .limit = limit};
}

// What the line was the day before.
minor_units earlier(day_closed const* before, day_closed::line const& line) {
  if (before == nullptr) {
    return {};
  }
  auto const same = std::ranges::find_if(before->balances, [&](day_closed::line const& each) {
    return each.money == line.money && each.account == line.account;
  });
  return same == before->balances.end() ? minor_units{} : same->balance;
}

void append_line(std::string& out, day_closed::line const& line, day_closed const* before) {
  out += "{\"account\":\"";
  out += kAccountNames.at(line.account);
  out += "\",\"balance\":";
  append_money(out, line.balance, line.money);
  out += ",\"change\":";
  append_money(out, line.balance - earlier(before, line), line.money);
  out += '}';
}

// Latest first. Of the last one only what it says about the day after is told.
struct told_days {
  std::vector<day_closed> found;
  std::size_t limit = 0;

  std::span<day_closed const> shown() const {
    return std::span{found}.first(std::min(limit, found.size()));
  }
  day_closed const* before(std::size_t i) const {
    return i + 1 < found.size() ? &found[i + 1] : nullptr;
  }
  bool has_more() const { return found.size() > limit; }
};

http::response as_json(told_days const& days) {
  auto out = std::string{"{\"days\":["};
  auto const shown = days.shown();
  for (auto i = std::size_t{0}; i < shown.size(); ++i) {
    out += i == 0 ? "{\"day\":\"" : ",{\"day\":\"";
    out += to_text(shown[i].day) + "\",\"books\":[";
    for (auto const& line : shown[i].balances) {
      out += out.back() == '[' ? "" : ",";
      append_line(out, line, days.before(i));
    }
    out += "]}";
  }
  out += "],\"next_cursor\":";
  out += days.has_more() ? "\"" + to_text(shown.back().day) + "\"" : "null";
  out += '}';
  return private_json(200, std::move(out));
}

// Of minor units, as spreadsheets like numbers: "-553.50" would need to know the currency.
http::response as_csv(told_days const& days) {
  auto out = std::string{"day,currency,account,balance_minor_units,change_minor_units\r\n"};
  auto const shown = days.shown();
  for (auto i = std::size_t{0}; i < shown.size(); ++i) {
    for (auto const& line : shown[i].balances) {
      out += to_text(shown[i].day) + ",";
      out.append(line.money.code.begin(), line.money.code.end());
      out += ",";
      out += kAccountNames.at(line.account);
      out += ",";
      append_number(out, count(line.balance));
      out += ",";
      append_number(out, count(line.balance - earlier(days.before(i), line)));
      out += "\r\n";
    }
  }
  auto answer = private_json(200, std::move(out));
  answer.content_type = "text/csv; charset=utf-8";
  if (days.has_more()) {
    answer.headers.emplace_back("Next-Cursor", to_text(shown.back().day));
  }
  return answer;
}

}  // namespace

void get_closed_days::operator()(http::request const& request, reply_to reply) const {
  auto const wish = read_page(request);
  if (!wish) {
    return reply->respond(refused(wish.error()));
  }
  respond_from(
      past.readers, urgency::order_read, std::move(reply), [past = past, wish = *wish, how = told] {
        if (auto const current = past.catch_up_to_show(); !current) {
          return refused(current.error());
        }
        auto const days = told_days{.found = past.kept.closed_days(wish.before, wish.limit + 1),
                                    .limit = wish.limit};
        return how == form::csv ? as_csv(days) : as_json(days);
      });
}

}  // namespace chepiao::api::admin
