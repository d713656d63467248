#include "identity/abuse/challenge_desk.h"

#include <algorithm>
#include <optional>
#include <span>
#include <utility>

#include "identity/abuse/refusals.h"
#include "platform/base/bytes.h"
#include "platform/base/check.h"
#include "platform/crypto/hash.h"
#include "platform/text/base64url.h"

namespace chepiao {
namespace {

constexpr auto kTokenMax = std::size_t{256};

}  // namespace

challenge_desk::challenge_desk(kinds all, digest256 const& key, rng& chance)
    : kinds_{std::move(all)}, key_{key}, chance_{chance} {
  CHECK(!kinds_.empty() && kinds_.size() < 256);
}

void challenge_desk::ask(std::string_view name,
                         proof strength,
                         std::uint64_t who,
                         instant now,
                         std::move_only_function<void(result<issued>)> tell) {
  auto const found = std::ranges::find_if(kinds_, [&](auto const& k) { return k->name() == name; });
  if (found == kinds_.end()) {
    return tell(refuse(refusal_code::not_found));
  }
  auto made = told{.kind = static_cast<std::size_t>(found - kinds_.begin()),
                   .expires_at = now + kLifetime,
                   .asked = {.number = chance_.next_u64(), .strength = strength, .memo = {}}};
  auto const number = made.asked.number;
  (*found)->ask(number, strength,
                [this, who, made = std::move(made),
                 tell = std::move(tell)](std::optional<challenge_kind::puzzle> drawn) mutable {
                  if (!drawn) {
                    return tell(refuse(refusal_code::overloaded));
                  }
                  CHECK(drawn->memo.size() <= challenge_kind::kMemoMax);
                  made.asked.memo = std::move(drawn->memo);
                  tell(issued{.token = sign(made, who),
                              .kind = kinds_[made.kind]->name(),
                              .strength = made.asked.strength,
                              .expires_at = made.expires_at,
                              .puzzle = std::move(drawn->shown)});
                });
}

void challenge_desk::check(std::string_view given,
                           proof least,
                           std::uint64_t who,
                           instant now,
                           std::move_only_function<void(result<void>)> tell) {
  auto const space = given.find(' ');
  auto const token = read(given.substr(0, space), who);
  if (space == std::string_view::npos || !token || now >= token->expires_at ||
      token->asked.strength < least || !spent_.spend(token->asked.number, now)) {
    return tell(refuse(refusal_code::challenge_failed));
  }
  kinds_[token->kind]->check(
      token->asked, given.substr(space + 1), [tell = std::move(tell)](bool solved) mutable {
        tell(solved ? result<void>{} : refuse(refusal_code::challenge_failed));
      });
}

// What is signed: u8 kind, u8 strength, i64 expiry in ms, u64 number, blob memo. In front of it the
// seal, 16 bytes.
std::string challenge_desk::sign(told const& t, std::uint64_t who) const {
  auto body = byte_writer{};
  body.put(static_cast<std::uint8_t>(t.kind));
  body.put(t.asked.strength);
  body.put(t.expires_at.time_since_epoch().count());
  body.put(t.asked.number);
  body.put_text(t.asked.memo);
  auto whole = byte_writer{};
  whole.put_bytes(seal_of(body.bytes(), who));
  whole.put_bytes(body.bytes());
  return to_base64url(whole.bytes());
}

std::optional<challenge_desk::told> challenge_desk::read(std::string_view token,
                                                         std::uint64_t who) const {
  auto const bytes = token.size() <= kTokenMax ? from_base64url(token) : std::nullopt;
  if (!bytes || bytes->size() < sizeof(digest128)) {
    return std::nullopt;
  }
  auto const body = std::span{*bytes}.subspan(sizeof(digest128));
  if (!equal_in_constant_time(seal_of(body, who), std::span{*bytes}.first(sizeof(digest128)))) {
    return std::nullopt;
  }
  auto in = byte_reader{body};  // ours: it decodes
  auto out = told{};
  out.kind = in.get<std::uint8_t>();
  out.asked.strength = in.get<proof>();
  out.expires_at = instant{milliseconds{in.get<std::int64_t>()}};
  out.asked.number = in.get<std::uint64_t>();
  out.asked.memo = in.get_text();
  // After an update there may be fewer kinds.
  return out.kind < kinds_.size() ? std::optional{std::move(out)} : std::nullopt;
}

digest128 challenge_desk::seal_of(std::span<std::byte const> bytes, std::uint64_t who) const {
  auto message = byte_writer{};
  message.put_text("challenge");
  message.put(who);
  message.put_bytes(bytes);
  return first_half(hmac_sha256(key_, message.bytes()));
}

}  // namespace chepiao
