#include "agency/signing/proof.h"

#include <chrono>

#include "platform/crypto/hash.h"
#include "platform/text/ascii.h"
#include "platform/text/byte_view.h"

namespace chepiao::signing {
namespace {

// Never without a secret: anybody can sign with none.
bool fits(claim const& c, std::string_view text, std::string_view secret, sign_style style) {
  auto const is_right = is_signature(c, signature_of(text, secret, c.by, style));
  return is_right && !secret.empty();
}

bool is_of(std::string_view username, claim const& c) {
  auto const said = value_of(c.given, "username");
  // Accounts are stored under their name in lower case, however it was registered.
  return lower_case(said) == lower_case(username) || (said.empty() && c.by == tier::raw);
}

bool is_request_id(std::string_view text) {
  constexpr auto kLetters =
      std::string_view{"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-:."};
  return text.size() >= 8 && text.size() <= 64 &&
         text.find_first_not_of(kLetters) == std::string_view::npos;
}

bool is_near(std::string_view time, seconds window, instant now) {
  auto const at = time_in(time);
  return at && std::chrono::abs(now - *at) <= window;
}

}  // namespace

std::string text_of(claim const& c, sign_style style) {
  return c.by == tier::raw
             ? c.text
             : string_to_sign(c.given, c.by == tier::md5 ? style : sign_style::kv_key);
}

bool is_signature(claim const& c, std::string_view expected) {
  // Hex may come in either case; base64 has one spelling.
  auto const normal = [&](std::string_view text) {
    return c.by == tier::raw ? std::string{text} : lower_case(text);
  };
  return equal_in_constant_time(bytes_of(normal(c.signature)), bytes_of(normal(expected)));
}

bool is_signed_by(credential const& owner,
                  claim const& c,
                  std::string_view text,
                  sign_style style) {
  auto const by_present = fits(c, text, owner.secret, style);
  auto const by_previous = fits(c, text, owner.previous_secret, style);
  return by_present || by_previous;
}

std::optional<fault> find_fault(claim const& c,
                                credential const* owner,
                                seconds window,
                                instant now) {
  static auto const nobody = credential{};
  auto const& who = owner != nullptr ? *owner : nobody;
  // The work is here, and comes first: an early answer would tell which keys there are.
  auto const is_signed = is_signed_by(who, c, text_of(c, who.style), who.style);
  if (owner == nullptr) {
    return fault::unknown_key;
  }
  if (!who.is_enabled) {
    return fault::disabled_key;
  }
  if (!is_of(who.username, c)) {
    return fault::foreign_username;
  }
  if (c.by < who.weakest) {
    return fault::weak_tier;
  }
  if (!who.addresses.allows(c.peer)) {
    return fault::foreign_address;
  }
  if (c.time.empty() && !(c.by == tier::md5 && who.may_omit_time)) {
    return fault::no_time;
  }
  if (!c.time.empty() && !is_near(c.time, window, now)) {
    return fault::stale;
  }
  if (!is_signed) {
    return fault::wrong_signature;
  }
  return is_request_id(c.request_id) ? std::nullopt : std::optional{fault::bad_request_id};
}

}  // namespace chepiao::signing
