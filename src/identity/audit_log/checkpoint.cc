#include "identity/audit_log/checkpoint.h"

#include <charconv>
#include <cstddef>

#include <fmt/format.h>

#include "platform/crypto/hash.h"
#include "platform/text/ascii.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

constexpr auto kPrefix = std::string_view{"CL1-"};

digest256 seed_of(digest256 const& logbook_key) {
  return hmac_sha256(logbook_key, bytes_of("checkpoints"));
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
  auto const text = trim(line, kWhitespace);
  auto const last = text.rfind('-');
  auto signature = ed25519::signature{};
  if (last == std::string_view::npos || !text.starts_with(kPrefix) ||
      !from_hex(text.substr(last + 1), signature) ||
      !ed25519::is_signed(key, bytes_of(text.substr(0, last)), signature)) {
    return std::nullopt;
  }
  // We wrote it: it has its shape.
  auto out = book_end{};
  auto const number = text.substr(kPrefix.size(), text.find('-', kPrefix.size()) - kPrefix.size());
  std::from_chars(number.data(), number.data() + number.size(), out.number);
  return from_hex(text.substr(kPrefix.size() + number.size() + 1,
                              last - kPrefix.size() - number.size() - 1),
                  out.seal)
             ? std::optional{out}
             : std::nullopt;
}

}  // namespace chepiao
