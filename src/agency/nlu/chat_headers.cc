#include "agency/nlu/chat_headers.h"

#include <algorithm>
#include <array>
#include <memory>
#include <stdexcept>
#include <vector>

#include <fmt/format.h>
#include <unicode/regex.h>

#include "agency/nlu/day_words.h"
#include "agency/nlu/heard.h"

namespace chepiao::intents {
namespace {

constexpr auto kStampDate =
    R"((?<date>\d{1,4}[-/.]\d\d?(?:[-/.]\d{1,4})?|(?:\d{4}年)?\d\d?月\d\d?日|昨天|yesterday))";
constexpr auto kStampTime =
    R"((?:凌晨|早上|上午|中午|下午|晚上)? ?\d\d?:\d\d(?::\d\d)?(?:\s?[ap]m)?)";
// With a QQ number, an address or an alias after it.
constexpr auto kSender = R"((?<sender>[^\n:(<]{1,30}?)(?: ?[(<][^\n)>]{1,40}[)>])?)";

// {0} is the date, {1} the time and {2} the sender.
constexpr auto kHeaderShapes = std::to_array<std::string_view>({
    R"(^ *\[(?:{0},? +)?{1}\] *{2}:)",              // WhatsApp on an iPhone
    R"(^ *\[{1},? +{0}\] *{2}:)",                   // WhatsApp in a browser
    R"(^ *{0},? +{1} - {2}:)",                      // WhatsApp on Android
    R"(^ *{2}(?::? +|:? *\n *)(?:{0} *)?{1} *\n)",  // WeChat, QQ, DingTalk
    R"(^ *{0} +{1} +{2} *\n)",                      // QQ's history
});

void require_header_regex(UErrorCode status) {
  if (U_FAILURE(status) != 0) {
    throw std::runtime_error{std::string{"a pattern of chat headers failed: "} +
                             u_errorName(status)};
  }
}

std::vector<std::unique_ptr<icu::RegexPattern>> compile_header_patterns() {
  auto out = std::vector<std::unique_ptr<icu::RegexPattern>>{};
  for (auto const shape : kHeaderShapes) {
    auto const text = fmt::format(fmt::runtime(shape), kStampDate, kStampTime, kSender);
    auto status = U_ZERO_ERROR;
    out.emplace_back(icu::RegexPattern::compile(
        icu::UnicodeString::fromUTF8(text), UREGEX_CASE_INSENSITIVE | UREGEX_MULTILINE, status));
    require_header_regex(status);
  }
  return out;
}

std::string named_group(icu::RegexMatcher const& match, char const* name) {
  auto status = U_ZERO_ERROR;
  auto out = std::string{};
  match.group(match.pattern().groupNumberFromName(name, -1, status), status).toUTF8String(out);
  require_header_regex(status);
  return out;
}

// "HX4R2T 出票 10:30" and "何俊 12月25日 10:30" are lines of a request. A date without a year is
// read as the next one, so one of the recent past lies far ahead.
bool is_header(icu::RegexMatcher const& match, surroundings const& around) {
  constexpr auto kDaysAheadOfTrips = 270;
  auto const written = named_group(match, "date");
  auto const date = written.empty() ? day_read{} : read_day(written, around.today);
  if (date.length == written.size() && date.day > around.today &&
      date.day < around.today + kDaysAheadOfTrips) {
    return false;
  }
  auto const sender = hear(named_group(match, "sender"), around, travel_mode::air);
  return std::ranges::all_of(sender.tokens, [](token const& each) {
    return each.is_any({sense::person, sense::people, sense::unknown, sense::nothing, sense::pause,
                        sense::contact});
  });
}

}  // namespace

std::string without_chat_headers(std::string_view text, surroundings const& around) {
  static auto const patterns = compile_header_patterns();
  if (!text.contains(':')) return std::string{text};
  auto const whole = icu::UnicodeString::fromUTF8(text.substr(skip_any(text, 0, " \n")));
  for (auto const& pattern : patterns) {
    auto status = U_ZERO_ERROR;
    auto const match = std::unique_ptr<icu::RegexMatcher>{pattern->matcher(whole, status)};
    require_header_regex(status);
    // In a text that does not begin with a header, a name beside a time may be a passenger's.
    if (match->lookingAt(status) == 0 || !is_header(*match, around)) continue;
    auto messages = icu::UnicodeString{};
    for (match->reset(); match->find() != 0;) {
      if (is_header(*match, around)) match->appendReplacement(messages, {}, status);
    }
    match->appendTail(messages);
    require_header_regex(status);
    auto out = std::string{};
    messages.toUTF8String(out);
    return out;
  }
  return std::string{text};
}

}  // namespace chepiao::intents
