#include "agency/nlu/price_words.h"

#include <algorithm>
#include <array>
#include <cstdint>

#include <fmt/format.h>

#include "agency/nlu/number_words.h"
#include "agency/nlu/word_list.h"
#include "platform/text/ascii.h"

namespace chepiao::intents {
namespace {

constexpr auto kPriceLeads = std::string_view{
    "如果|要是|只要|价格|价钱|票价|总价|总共|票款|总额|金额|在|"
    "if|only if|as long as|provided|with a|keep|the|it|it's|fare|price|total|is|stays|costs"};
constexpr auto kAtMostBefore = std::string_view{
    "不超过|不超|不要超过|不要超|别超过|别超|不能超过|不能超|不得超过|没超过|不高于|不要高于|"
    "不能高于|别高于|不大于|低于|小于|少于|不到|最多|最高|最高价|最高票价|最高限价|至多|顶多|上限|"
    "限价|限额|限|预算|封顶|控制在|<|<=|≤|"
    "under|below|less than|cheaper than|no more than|not more than|no higher than|not over|"
    "not above|nothing over|nothing above|at most|up to|max|maximum|within|budget|cap|capped|"
    "limit|ceiling|not exceeding|not to exceed|don't exceed|do not exceed|doesn't exceed|"
    "must not exceed|should not exceed|cannot exceed|can't exceed|"
    "does not exceed|don't go over|don't go above|don't pay more than|do not pay more than"};
constexpr auto kAtMostAfter = std::string_view{
    "以内|以下|之内|内|封顶|为限|or less|or under|or below|max|at most|tops|limit|cap"};
constexpr auto kAboveWords = std::string_view{"超过|超出|高于|超|over|above|more than|exceeds"};
constexpr auto kRefusesPrice =
    std::string_view{"不要|不看|不用看|不考虑|不出|别出|不要出|不出票|别出票|不要出票|先别出|算了"};

struct currency_words {
  std::string_view code;
  std::string_view signs;  // before an amount
  std::string_view names;  // after it
};
constexpr auto kCurrencyWords = std::to_array<currency_words>({
    {"CNY", "¥|￥|cny|rmb", "元|块|块钱|元钱|人民币|yuan|rmb|cny|kuai"},
    {"EUR", "€|eur", "欧元|欧|€|euro|euros|eur"},
    {"USD", "$|usd", "美元|美金|dollars|usd"},
    {"GBP", "£|gbp", "英镑|pounds|gbp"},
    {"HKD", "hk$|hkd", "港币|港元|hkd"},
    {"JPY", "¥|￥|jpy", "日元|yen|jpy"},
});

bool is_followed_by_currency(std::string_view text, std::size_t at) {
  return std::ranges::any_of(kCurrencyWords, [&](currency_words const& each) {
    return skip_word(text, at, each.names) > at;
  });
}

std::size_t skip_all_words(std::string_view text, std::size_t at, std::string_view words) {
  for (auto next = skip_word(text, at, words); next > at; next = skip_word(text, at, words)) {
    at = next;
  }
  return at;
}

// "1,280.50", "一万二", "1.5k".
price_match read_price_amount(std::string_view text, std::string_view unit_names) {
  auto const whole = read_any_number(text);
  if (whole.length == 0) return {};
  auto at = whole.length;
  auto fen = std::uint64_t{whole.value} * 100;
  auto const digits_after = [&](char separator) {
    auto const follows = at + 1 < text.size() && text[at] == separator && is_digit(text[at + 1]);
    return follows ? read_number(text.substr(at + 1)) : number_read{};
  };
  if (auto const group = digits_after(','); group.length == 3 && whole.length <= 2) {
    fen = fen * 1'000 + std::uint64_t{group.value} * 100;
    at += 1 + group.length;
  }
  if (auto const part = digits_after('.'); part.length == 1 || part.length == 2) {
    fen += std::uint64_t{part.value} * (part.length == 1 ? 10 : 1);
    at += 1 + part.length;
  }
  if (auto const length = longest_word(text.substr(at), "万|w|千|k")) {
    auto const unit = std::uint64_t{longest_word(text.substr(at), "万|w") > 0 ? 10'000U : 1'000U};
    auto const rest = read_number(text.substr(at + length));
    fen = fen * unit + std::uint64_t{rest.value} * (rest.value < 10 ? unit * 10 : 100);
    at += length + rest.length;
  }
  // Less is a count or a time, and a limit of 0 would mean none.
  constexpr auto kLeastFen = std::uint64_t{2'500};
  auto const end = skip_word(text, at, unit_names);
  auto const is_no_price = fen < kLeastFen || is_followed_by_currency(text, at) ||
                           skip_word(text, at, "号|日|分钟|公斤|minutes") > at;
  if (fen == 0 || (end == at && is_no_price)) {
    return {};
  }
  return {
      fen % 100 == 0 ? std::to_string(fen / 100) : fmt::format("{}.{:02}", fen / 100, fen % 100),
      end};
}

// The end of "就别出" after `at`; `at` if no such words follow.
std::size_t skip_price_refusal(std::string_view text, std::size_t at) {
  auto const begin = skip_all_words(text, at, "的话|的|了|就|都");
  auto const end = skip_word(text, begin, kRefusesPrice);
  return end > begin ? skip_word(text, end, "了") : at;
}

}  // namespace

price_match read_price_limit(std::string_view text, currency money) {
  auto const denial = longest_word(text, "不要|不看|unless|not if");
  auto const lead = skip_all_words(text, denial, kPriceLeads);
  auto const at_most = skip_all_words(text, lead, kAtMostBefore);
  auto const above = skip_word(text, at_most, kAboveWords);
  auto const linked =
      above > lead ? skip_all_words(text, above, "是|为|在|只有|:|the|fare|price|total|of|at|is|to")
                   : above;
  auto const code = lower_case(money.text());
  auto const* const known = std::ranges::find(kCurrencyWords, money.text(), &currency_words::code);
  auto const words = known != kCurrencyWords.end() ? *known : currency_words{code, code, code};
  auto const begin = skip_any(text, skip_all_words(text, linked, words.signs));
  auto out = read_price_amount(text.substr(begin), words.names);
  if (out.length == 0) return {};
  auto const end = begin + out.length;
  if (auto const more = skip_word(text, end, "以上"); above > at_most || more > end) {
    out.length = skip_price_refusal(text, more);
    return (denial > 0) != (out.length > more) ? out : price_match{};
  }
  out.length = skip_word(text, end, kAtMostAfter);
  if (denial > 0 || (at_most == lead && out.length == end)) return {};
  out.length = skip_all_words(text, out.length, "的话|就行|就|才");
  // "限价2000, 超了就别出" says the same twice.
  auto const clause = skip_any(text, out.length, " ,");
  auto const excess = skip_word(text, clause, "超|超过|超出|高|贵|否则|不然");
  if (auto const refusal = skip_price_refusal(text, excess); excess > clause && refusal > excess) {
    out.length = refusal;
  }
  return out;
}

}  // namespace chepiao::intents
