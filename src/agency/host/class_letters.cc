#include "agency/host/class_letters.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace chepiao::host {
namespace {

struct known_letter {
  std::string_view place_class;
  char letter;
};

constexpr auto kKnown = std::to_array<known_letter>({
    {"business", '9'},
    {"premium_first", 'D'},
    {"first", 'M'},
    {"second", 'O'},
    {"standard", 'O'},
    {"deluxe_soft_sleeper", '6'},
    {"emu_sleeper", 'F'},
    {"soft_sleeper", '4'},
    {"hard_sleeper", '3'},
    {"soft_seat", '2'},
    {"hard_seat", '1'},
    {"seat", 'Y'},
});
constexpr auto kSpare = std::string_view{"YBCEGHKLNPQRSTUVXZAIJ578"};

char usual_letter(std::string_view code) {
  auto const* const found = std::ranges::find(kKnown, code, &known_letter::place_class);
  return found != kKnown.end() ? found->letter : '?';
}

}  // namespace

class_letters::class_letters(timetable const& schedule) {
  for (auto const& each : schedule.place_classes) {
    auto const usual = usual_letter(each.code);
    letters_.push_back(std::ranges::find(letters_, usual) == letters_.end() ? usual : '?');
  }
  for (auto& letter : letters_) {
    for (auto i = std::size_t{0}; letter == '?' && i < kSpare.size(); ++i) {
      letter = std::ranges::find(letters_, kSpare[i]) == letters_.end() ? kSpare[i] : '?';
    }
  }
}

char class_letters::of(place_class_id id) const {
  auto const at = std::size_t{std::to_underlying(id)};
  return at < letters_.size() ? letters_[at] : '?';
}

std::optional<place_class_id> class_letters::find(char letter) const {
  auto const found = std::ranges::find(letters_, letter);
  if (letter == '?' || found == letters_.end()) {
    return std::nullopt;
  }
  return place_class_id{static_cast<std::uint8_t>(found - letters_.begin())};
}

}  // namespace chepiao::host
