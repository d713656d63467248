#include "agency/directory/secret.h"

#include <array>
#include <utility>

#include "identity/accounts/token.h"
#include "platform/text/base64url.h"

namespace chepiao::offices {
namespace {

constexpr auto kKeyLetters = std::size_t{24};  // of 62: 142 bits
constexpr auto kLetters =
    std::string_view{"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"};

}  // namespace

instant end_of(old_secret before, instant now, setting_book const& settings) {
  auto const hours = std::chrono::hours{settings.value(setting::old_secret_hours)};
  return before == old_secret::ends_now ? now : now + hours;
}

kept_secret replaced(kept_secret before,
                     std::string_view text,
                     cipher const& seals,
                     cell place,
                     instant now,
                     instant old_until) {
  auto const old_counts = !before.current.empty() && now < old_until;
  return {.current = seals.seal(text, place),
          .previous = old_counts ? std::move(before.current) : std::vector<std::byte>{},
          .previous_until = old_counts ? old_until : instant{},
          .made_at = now};
}

std::vector<std::string> opened(kept_secret const& kept,
                                cipher const& seals,
                                cell place,
                                instant now) {
  auto out = std::vector<std::string>{};
  if (!kept.current.empty()) {
    out.push_back(seals.open(kept.current, place));
  }
  if (!kept.previous.empty() && now < kept.previous_until) {
    out.push_back(seals.open(kept.previous, place));
  }
  return out;
}

std::string new_api_key(rng& random) {
  auto out = std::string{"ak_"};
  while (out.size() < 3 + kKeyLetters) {
    auto drawn = std::array<std::byte, 1>{};
    random.fill(drawn);
    auto const place = std::to_integer<std::size_t>(drawn[0]) & 63U;
    if (place < kLetters.size()) {  // else some letters would be likelier
      out += kLetters[place];
    }
  }
  return out;
}

std::string new_secret(std::string_view prefix, rng& random) {
  return std::string{prefix} + new_token(random);
}

std::string new_callback_secret(rng& random) {
  auto drawn = std::array<std::byte, 32>{};
  random.fill(drawn);
  return "whsec_" + to_base64(drawn);
}

}  // namespace chepiao::offices
