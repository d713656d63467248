#include <charconv>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "agency/host/commands.h"
#include "agency/host/core.h"
#include "agency/host/core.h"
#include "agency/host/pnr_lines.h"
#include "agency/host/verbs.h"
#include "agency/host/words.h"
#include "platform/base/await_result.h"
#include "sales/read_model/order_store.h"

namespace chepiao::host {
namespace {

std::string_view word_of(money_move what) {
  switch (what) {
    case money_move::paid:
      return "PAID";
    case money_move::returned:
      return "REFUND";
    case money_move::fee:
      return "FEE";
  }
  std::unreachable();
}

std::string code_of_order(turn const& t, order_id order) {
  auto const found = pnrs_of_order(t, order).value_or(std::vector<pnr>{});
  return found.empty() ? std::string{"------"} : t.names.pnr_code(found.front().number);
}

// From the left to the right, as a desk calculator does it.
std::optional<double> calculated(std::string_view text) {
  auto value = 0.0;
  auto action = '+';
  while (!text.empty()) {
    auto number = 0.0;
    auto const read =
        std::from_chars(text.data(), text.data() + text.size(), number, std::chars_format::fixed);
    if (read.ec != std::errc{}) return std::nullopt;
    value = action == '+'   ? value + number
            : action == '-' ? value - number
            : action == '*' ? value * number
                            : value / number;
    text.remove_prefix(static_cast<std::size_t>(read.ptr - text.data()));
    if (text.empty()) break;
    action = text.front();
    text.remove_prefix(1);
    if (!std::string_view{"+-*/"}.contains(action) || text.empty()) return std::nullopt;
  }
  constexpr auto kMost = 1e12;
  return std::isfinite(value) && std::abs(value) < kMost ? std::optional{value} : std::nullopt;
}

void add_help(verb const& what, page& out) {
  out.lines.push_back(fmt::format("{:<7}{}", what.word, what.usage));
  out.lines.push_back(fmt::format("       {}", what.en));
  out.lines.push_back(fmt::format("       {}", what.zh));
}

}  // namespace

// The host numbers tickets itself, so that there is no stock to run out of: what an office can run
// out of is money.
answer show_balance(turn const& t, std::string_view) {
  auto const has = await_result<minor_units>(
      [&](auto told) { t.with.sales.find_balance(t.office->account, std::move(told)); });
  if (!has) return no(has.error());
  auto const& money = t.with.schedule.money;
  return page{
      .lines = {fmt::format("{} BALANCE {}", t.office->number.text(), money_text(*has, money))},
      .data = {{"office", t.office->number.text()},
               {"balance", amount_text(*has, money)},
               {"currency", money.text()}}};
}

answer show_sales(turn const& t, std::string_view argument) {
  auto const day = argument.empty() ? std::optional{t.today()} : date_in(argument, t.today());
  if (!day) return no(why_not::date);
  auto* const past = t.with.past();
  if (past == nullptr) return no(why_not::busy);
  auto const& schedule = t.with.schedule;
  auto out = page{.lines = {fmt::format("{} {}", t.office->number.text(), long_date(*day))}};
  auto lines = boost::json::array{};
  auto paid = minor_units{};
  auto back = minor_units{};
  for (auto const& each : past->statement_of(t.office->account, schedule.day_start(*day),
                                             schedule.day_start(*day + 1))) {
    auto const code = code_of_order(t, each.order);
    auto const amount = money_text(each.amount, each.money);
    paid += each.what == money_move::paid ? each.amount : minor_units{};
    back += each.what == money_move::returned ? each.amount : minor_units{};
    out.lines.push_back(fmt::format("{}  {:<7}{:>14}", code, word_of(each.what), amount));
    lines.push_back(
        boost::json::object{{"pnr", code}, {"what", word_of(each.what)}, {"amount", amount}});
  }
  out.lines.push_back(fmt::format("TOTAL PAID {}  REFUND {}", money_text(paid, schedule.money),
                                  money_text(back, schedule.money)));
  out.data = {{"date", to_text(*day)},
              {"lines", std::move(lines)},
              {"paid", amount_text(paid, schedule.money)},
              {"refund", amount_text(back, schedule.money)}};
  return out;
}

// "25NOV/7" is a week later.
answer show_date(turn const& t, std::string_view argument) {
  auto const words = pieces(argument, '/');
  auto const day = words[0].empty() ? std::optional{t.today()} : date_in(words[0], t.today());
  auto const later = words.size() > 1 ? number_in(words[1]) : std::optional{0};
  constexpr auto kDaysMax = 9999;
  if (!day || !later || *later > kDaysMax) return no(why_not::date);
  auto const then = *day + *later;
  return page{.lines = {fmt::format("{} {}", long_date(then), weekday_in_three(then))},
              .data = {{"date", to_text(then)}}};
}

answer show_time(turn const& t, std::string_view) {
  auto const offset = t.with.schedule.operator_offset(t.now);
  auto const now = wall_time_of(t.now, offset);
  return page{.lines = {fmt::format("{} {}", in_digits(now.minutes), long_date(now.day))},
              .data = {{"time", to_rfc3339(t.now, offset)}}};
}

answer calculate(turn const&, std::string_view argument) {
  auto const value = calculated(argument);
  if (argument.empty() || !value) return no(why_not::format);
  auto const text = fmt::format("{:.2f}", *value);
  return page{.lines = {text}, .data = {{"value", text}}};
}

answer help(turn const&, std::string_view argument) {
  auto out = page{};
  if (!argument.empty()) {
    auto const* const found = verb_called(argument);
    if (found == nullptr) return no(why_not::format, argument);
    add_help(*found, out);
    out.data = {
        {"verb", found->word}, {"usage", found->usage}, {"en", found->en}, {"zh", found->zh}};
    return out;
  }
  auto listed = boost::json::array{};
  for (auto const& each : verbs()) {
    out.lines.push_back(fmt::format("{:<7}{}", each.word, each.usage));
    listed.push_back(boost::json::object{{"verb", each.word}, {"usage", each.usage}});
  }
  out.data = {{"verbs", std::move(listed)}};
  return out;
}

answer set_key(turn const& t, std::string_view argument) {
  constexpr auto kArgumentMax = std::size_t{128};
  if (argument.size() > kArgumentMax) return no(why_not::format);
  t.session.key = argument;
  return page{.lines = {argument.empty() ? "NO KEY" : "KEY SET"}};
}

}  // namespace chepiao::host
