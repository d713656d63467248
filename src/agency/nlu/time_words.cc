#include "agency/nlu/time_words.h"

#include <initializer_list>

#include "agency/nlu/letters.h"
#include "agency/nlu/number_words.h"

namespace chepiao::intents {
namespace {

std::size_t any_of(std::string_view text, std::initializer_list<std::string_view> words) {
  for (auto const word : words) {
    if (begins_with_word(text, word)) {
      return word.size();
    }
  }
  return 0;
}

std::size_t clock_length(std::string_view text) {
  auto const hour = read_number(text);
  if (hour.length == 0 || hour.value > 24) {
    return 0;
  }
  auto at = hour.length;
  if (auto const point = any_of(text.substr(at), {"点钟", "点半", "点整", "点"})) {
    at += point;
    auto const minutes = read_number(text.substr(at));
    auto const unit = any_of(text.substr(at + minutes.length), {"分"});
    return at + (unit > 0 ? minutes.length + unit : 0);
  }
  if (is_digit(text.front()) && text.substr(at).starts_with(':')) {
    auto const minutes = read_number(text.substr(at + 1));
    return minutes.length == 2 ? at + 1 + minutes.length : 0;
  }
  auto const half = any_of(text.substr(at), {"am", "pm", " am", " pm", " o'clock"});
  return half > 0 ? at + half : 0;
}

}  // namespace

std::size_t time_length(std::string_view text) {
  auto const english = any_of(text, {"in the morning", "in the afternoon", "in the evening",
                                     "at night", "morning", "afternoon", "evening", "at noon"});
  if (english > 0) {
    return english;
  }
  auto const before = any_of(text, {"at ", "after ", "before "});
  auto const part = any_of(text, {"早上", "上午", "中午", "下午", "傍晚", "晚上", "凌晨", "夜里"});
  auto const clock = clock_length(text.substr(before + part));
  if (clock == 0) {
    return part;
  }
  auto const end = before + part + clock;
  return end + any_of(text.substr(end), {"以后", "之后", "以前", "之前", "左右", "后", "前"});
}

}  // namespace chepiao::intents
