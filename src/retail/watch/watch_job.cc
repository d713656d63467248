#include "retail/watch/watch_job.h"

#include <charconv>

namespace chepiao {

std::string to_text(watch_id id) {
  auto out = std::string{};
  append_hex(out, std::to_underlying(id));
  return out;
}

std::optional<watch_id> parse_watch_id(std::string_view text) {
  constexpr auto kDigits = std::size_t{16};
  auto value = std::uint64_t{0};
  auto const* const end = text.data() + text.size();
  auto const [read, failed] = std::from_chars(text.data(), end, value, 16);
  auto const is_one = text.size() == kDigits && read == end && failed == std::errc{} &&
                      to_text(watch_id{value}) == text;
  return is_one ? std::optional{watch_id{value}} : std::nullopt;
}

}  // namespace chepiao
