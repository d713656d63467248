#include "identity/audit_log/checkpoint.h"

#include <array>
#include <charconv>
#include <cstddef>
#include <span>

#include <fmt/format.h>

#include "platform/crypto/hash.h"

namespace chepiao {
namespace {

constexpr auto kPrefix = std::string_view{"CL1-"};

std::span<std::byte const> bytes_of(std::string_view text) {
  return std::as_bytes(std::span{text});
}

digest256 seed_of(digest256 const& logbook_key) {
  return hmac_sha256(logbook_key, bytes_of("checkpoints"));
}

std::string_view trimmed(std::string_view text) {
  constexpr auto kSpace = std::string_view{" \t\r\n"};
  auto const begin = std::min(text.find_first_not_of(kSpace), text.size());
  return text.substr(begin, text.find_last_not_of(kSpace) + 1 - begin);
}

template <std::size_t Size>
bool read_hex(std::string_view text, std::array<std::byte, Size>& out) {
  auto rest = text;
  for (auto& each : out) {
    auto value = std::uint8_t{};
    auto const end = rest.data() + std::min(rest.size(), std::size_t{2});
    if (rest.size() < 2 || std::from_chars(rest.data(), end, value, 16).ptr != end) {
      return false;
    }
    each = std::byte{value};
    rest.remove_prefix(2);
  }
  return rest.empty();
}

}  // namespace

ed25519::public_key checkpoint_key(digest256 const& logbook_key) {
  return ed25519::public_half(seed_of(logbook_key));
}

std::string checkpoint_of(digest256 const& logbook_key, book_end const& end) {
  auto const said = fmt::format("{}{}-{}", kPrefix, end.number, to_hex(end.seal));
  return said + '-' + to_hex(ed25519::sign(seed_of(logbook_key), bytes_of(said)));
}

std::optional<book_end> read_checkpoint(ed25519::public_key const& key, std::string_view line) {
  auto const text = trimmed(line);
  auto const last = text.rfind('-');
  auto signature = ed25519::signature{};
  if (last == std::string_view::npos || !text.starts_with(kPrefix) ||
      !read_hex(text.substr(last + 1), signature) ||
      !ed25519::is_signed(key, bytes_of(text.substr(0, last)), signature)) {
    return std::nullopt;
  }
  // We wrote it: it has its shape.
  auto out = book_end{};
  auto const number = text.substr(kPrefix.size(), text.find('-', kPrefix.size()) - kPrefix.size());
  std::from_chars(number.data(), number.data() + number.size(), out.number);
  return read_hex(text.substr(kPrefix.size() + number.size() + 1,
                              last - kPrefix.size() - number.size() - 1),
                  out.seal)
             ? std::optional{out}
             : std::nullopt;
}

}  // namespace chepiao
