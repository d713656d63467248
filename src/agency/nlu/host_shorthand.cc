#include "agency/nlu/host_shorthand.h"

#include <array>
#include <memory>
#include <stdexcept>
#include <utility>
#include <vector>

#include <unicode/regex.h>

#include "platform/text/ascii.h"

namespace chepiao::intents {
namespace {

// Patterns and their replacements, applied in this order.
constexpr auto kHostRewrites = std::to_array<std::pair<char const*, char const*>>({
    // Availability, schedules and fares. An option letter may precede the city pair.
    {R"(^\W*(?:AV|SK|FV|N?FD)[: /]*(?:[HEAP][: /]*)?([A-Z]{3})([A-Z]{3})(?![A-Z]))", "查 $1-$2/"},
    {R"(^\W*(?:AV|SK|FV|N?FD)(?:[: /]*H)?(?![A-Z0-9]))", "查 "},
    {R"(^\W*[AS]N ?(\d\d?[A-Z]{3})([A-Z]{3})([A-Z]{3})(?:/A(?=\w\w$))?)", "查 $2-$3/$1/"},
    {R"(^(查 [A-Z-]{7})/[ /]*\+)", "$1 明天"},
    {R"(^(查 [A-Z-]{7})/[ /]*\.)", "$1 今天"},
    {R"(^(查 [A-Z-]{7}.*)/D(/[A-Z0-9]{2})?$)", "$1$2 直达"},
    {R"(^\W*SS[: ]+)", "订 "},
    {R"(^(订 .*?[A-Z]{6})[/ ]+(?:NN)?(\d)(?![A-Z0-9\p{Han}]))", "$1 $2位"},
    {R"((?<=[A-Z]{6})[/ ]NN(\d)(?![A-Z0-9]))", " $1位"},
    {R"((?<![A-Z0-9])NM[: ]*1(?=\p{Han}|[A-Z]+/))", " 旅客:: 1"},
    {R"((?<=旅客::.{0,200})(?<![0-9])1(?=\p{Han}{2}|[A-Z]+/))", " "},
    {R"((?<![A-Z0-9])CT[: ]*(?=\d{11}))", " "},
    // A retrieval before another command only names the booking.
    {R"(^\W*RT[: /]*([A-Z0-9]{6})(?=\W+(?:ETDZ|XE|RMK)))", "编码$1"},
    {R"((?<![A-Z0-9])RT[: /]*([A-Z0-9]{6})(?![A-Z0-9]))", "提取 编码$1"},
    {R"((?<![A-Z0-9])RT(?![A-Z0-9]))", "提取"},
    {R"((?<![A-Z0-9])XE ?PNR[@\\]?)", "取消 "},
    {R"((?<![A-Z0-9])ETDZ(?:[: ]*\d\d?(?![\w]))?(?![A-Z0-9]))", "出票 "},
    {R"((?<![A-Z0-9])DETR[: ]*(?:CN/|(?=[A-Z0-9]{6}$)))", "票号 编码"},
    {R"((?<![A-Z0-9])RMK[: ]*TJ AUTH)", "授权"},
});

void require_regex(UErrorCode status) {
  if (U_FAILURE(status) != 0) {
    throw std::runtime_error{std::string{"a pattern of host commands failed: "} +
                             u_errorName(status)};
  }
}

std::vector<std::unique_ptr<icu::RegexPattern>> compile_host_patterns() {
  auto out = std::vector<std::unique_ptr<icu::RegexPattern>>{};
  for (auto const& each : kHostRewrites) {
    auto status = U_ZERO_ERROR;
    out.emplace_back(icu::RegexPattern::compile(icu::UnicodeString::fromUTF8(each.first),
                                                UREGEX_CASE_INSENSITIVE, status));
    require_regex(status);
  }
  return out;
}

}  // namespace

std::string without_host_commands(std::string_view text) {
  static auto const patterns = compile_host_patterns();
  auto words = icu::UnicodeString::fromUTF8(text);
  words.findAndReplace(u"\n", u" ");
  auto is_command = false;
  for (auto i = std::size_t{0}; i < patterns.size(); ++i) {
    auto status = U_ZERO_ERROR;
    auto const matcher = std::unique_ptr<icu::RegexMatcher>{patterns[i]->matcher(words, status)};
    require_regex(status);
    if (matcher->find() == 0) continue;
    words = matcher->replaceAll(icu::UnicodeString::fromUTF8(kHostRewrites.at(i).second), status);
    require_regex(status);
    is_command = true;
  }
  if (!is_command) return std::string{text};
  auto out = std::string{};
  words.toUTF8String(out);
  // Hosts ignore case, and here capitals tell codes from words.
  return upper_case(out);
}

}  // namespace chepiao::intents
