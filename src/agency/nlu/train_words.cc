#include "agency/nlu/train_words.h"

#include <array>
#include <cstdint>

#include "agency/nlu/letters.h"
#include "agency/nlu/number_words.h"
#include "platform/text/ascii.h"

namespace chepiao::intents {
namespace {

constexpr auto kNumberMax = std::uint32_t{9'999};

struct letter_sounds {
  std::string_view letter;
  std::string_view characters;  // that sound like its English name
};
constexpr auto kSounds =
    std::to_array<letter_sounds>({{"G", "机鸡级季及记几集急寄计基积击吉既际继技极"},
                                  {"D", "地弟滴低抵底递迪"},
                                  {"C", "西吸希"},
                                  {"K", "开凯"},
                                  {"T", "踢提替题梯"},
                                  {"Z", "贼"}});

std::size_t ending(std::string_view text) {
  for (auto const* each : {"次列车", "次车", "次"}) {
    if (text.starts_with(each)) {
      return std::string_view{each}.size();
    }
  }
  return 0;
}

// With `needs_ending` only what is called a train.
train_read numbered(std::string letter, std::string_view text, std::size_t at, bool needs_ending) {
  auto const number = read_number(text.substr(at));
  if (number.length == 0 || number.value == 0 || number.value > kNumberMax) {
    return {};
  }
  at += number.length;
  auto const gap = std::size_t{text.substr(at).starts_with(' ') ? 1U : 0U};
  auto const end = ending(text.substr(at + gap));
  auto const is_cut = at < text.size() && is_alnum(text[at]) && is_digit(text[at - 1]);
  if ((needs_ending && end == 0) || is_cut) {
    return {};
  }
  return {letter + std::to_string(number.value), at + (end > 0 ? gap + end : 0)};
}

train_read read_lettered(std::string_view text) {
  constexpr auto kLetters = std::string_view{"gdcztksyl"};
  if (text.empty() || kLetters.find(text.front()) == std::string_view::npos) {
    return {};
  }
  auto const gap = std::size_t{text.substr(1).starts_with(' ') ? 1U : 0U};
  return numbered({static_cast<char>(text.front() - 'a' + 'A')}, text, 1 + gap, false);
}

train_read read_misheard(std::string_view text) {
  auto const first = text.substr(0, first_length(text));
  for (auto const& each : kSounds) {
    if (first.size() > 1 && each.characters.find(first) != std::string_view::npos) {
      return numbered(std::string{each.letter}, text, first.size(), true);
    }
  }
  return {};
}

train_read read_called(std::string_view text) {
  for (auto const& [name, letter] : {std::pair{std::string_view{"高铁"}, "G"}, {"动车", "D"}}) {
    if (text.starts_with(name)) {
      return numbered(letter, text, name.size(), true);
    }
  }
  return {};
}

}  // namespace

train_read read_train(std::string_view text) {
  for (auto const& read : {read_lettered(text), read_misheard(text), read_called(text)}) {
    if (read.length > 0) {
      return read;
    }
  }
  // Trains without a letter have four digits; 一次 is "once".
  auto const plain = numbered("", text, 0, true);
  return plain.number.size() == 4 ? plain : train_read{};
}

}  // namespace chepiao::intents
