#include "identity/accounts/refresh_token.h"

#include <utility>

#include <fmt/format.h>

#include "identity/accounts/token.h"
#include "platform/crypto/hash.h"
#include "platform/text/byte_view.h"
#include "platform/text/scan.h"

namespace chepiao {
namespace {

constexpr auto kSessionDigits = std::size_t{16};
constexpr auto kStepDigits = std::size_t{8};
constexpr auto kBodySize = kSessionDigits + kStepDigits + kTokenSize;

std::string made_from(std::string_view purpose, std::string_view text, keyed_hash const& key) {
  return token_of(key.of(bytes_of(fmt::format("{} {}", purpose, text))));
}

refresh_token sealed(session_id session,
                     std::uint32_t step,
                     std::string_view secret,
                     keyed_hash const& key) {
  auto text = fmt::format("{:016x}{:08x}{}", std::to_underlying(session), step, secret);
  text += made_from("seal", text, key);
  return {.session = session, .step = step, .text = std::move(text)};
}

}  // namespace

refresh_token first_refresh_token(session_id session, keyed_hash const& key, rng& random) {
  return sealed(session, 0, new_token(random), key);
}

refresh_token next_refresh_token(refresh_token const& last, keyed_hash const& key) {
  return sealed(last.session, last.step + 1, made_from("next", last.text, key), key);
}

std::string token_after(refresh_token const& last, keyed_hash const& key) {
  return made_from("open", last.text, key);
}

std::optional<refresh_token> read_refresh_token(std::string_view text, keyed_hash const& key) {
  if (text.size() != kBodySize + kTokenSize) {
    return std::nullopt;
  }
  auto const body = text.substr(0, kBodySize);
  if (!equal_in_constant_time(bytes_of(text.substr(kBodySize)),
                              bytes_of(made_from("seal", body, key)))) {
    return std::nullopt;
  }
  auto const session = parse_integer<std::uint64_t>(body.substr(0, kSessionDigits), 16);
  auto const step = parse_integer<std::uint32_t>(body.substr(kSessionDigits, kStepDigits), 16);
  if (!session || !step) {
    return std::nullopt;
  }
  return refresh_token{.session = session_id{*session}, .step = *step, .text = std::string{text}};
}

digest256 digest_of(refresh_token const& token) {
  return sha256{}.update(token.text).finish();
}

}  // namespace chepiao
