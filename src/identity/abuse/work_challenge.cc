#include "identity/abuse/work_challenge.h"

#include <bit>
#include <charconv>

#include <fmt/format.h>

#include "platform/crypto/hash.h"

namespace chepiao {
namespace {

// Takes a decimal number and the dot after it off the front; the last one has none.
std::optional<std::uint32_t> take_number(std::string_view& text) {
  auto const dot = text.find('.');
  auto const digits = text.substr(0, dot);
  auto value = std::uint32_t{0};
  auto const [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
  if (error != std::errc{} || end != digits.data() + digits.size()) {
    return std::nullopt;
  }
  text = dot == std::string_view::npos ? std::string_view{} : text.substr(dot + 1);
  return value;
}

bool begins_with_zeros(digest256 const& hash, int bits) {
  auto first = std::uint64_t{0};
  for (auto i = std::size_t{0}; i < 8; ++i) {
    first = (first << 8U) | std::to_integer<std::uint64_t>(hash[i]);
  }
  return std::countl_zero(first) >= bits;
}

}  // namespace

int work_challenge::bits_of(proof strength) const {
  return strength == proof::light ? settings_.light_bits : settings_.firm_bits;
}

void work_challenge::ask(std::uint64_t number,
                         proof strength,
                         std::move_only_function<void(std::optional<puzzle>)> tell) {
  tell(puzzle{.shown = fmt::format(R"({{"salt":"{:016x}","tasks":{},"bits":{}}})", number,
                                   settings_.tasks, bits_of(strength)),
              .memo = {}});
}

bool work_challenge::is_solved(challenge_asked const& asked, std::string_view answer) const {
  for (auto task = 0; task < settings_.tasks; ++task) {
    auto const found = take_number(answer);
    if (!found) {
      return false;
    }
    auto const text = fmt::format("{:016x}.{}.{}", asked.number, task, *found);
    if (!begins_with_zeros(sha256{}.update(text).finish(), bits_of(asked.strength))) {
      return false;
    }
  }
  return answer.empty();
}

void work_challenge::check(challenge_asked const& asked,
                           std::string_view answer,
                           std::move_only_function<void(bool)> tell) {
  tell(is_solved(asked, answer));
}

}  // namespace chepiao
