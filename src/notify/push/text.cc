#include "notify/push/text.h"

namespace chepiao::channels {
namespace {

constexpr auto kEllipsis = std::string_view{"…"};

bool goes_on(char c) {  // within a character
  return (static_cast<unsigned char>(c) & 0xC0U) == 0x80U;
}

}  // namespace

std::string shortened(std::string_view text, std::size_t bytes_max) {
  if (text.size() <= bytes_max) {
    return std::string{text};
  }
  if (bytes_max < kEllipsis.size()) {
    return {};
  }
  auto end = bytes_max - kEllipsis.size();
  while (end > 0 && goes_on(text[end])) {
    --end;
  }
  return std::string{text.substr(0, end)}.append(kEllipsis);
}

}  // namespace chepiao::channels
