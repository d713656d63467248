#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "identity/abuse/challenge.h"
#include "identity/abuse/spent_numbers.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "platform/base/rng.h"

namespace chepiao {

// Gives out challenges and takes the answers. A challenge is a signed text that the asker keeps;
// here only the numbers of those that came back are remembered, as long as they could come again.
// Any thread; nothing blocks.
class challenge_desk {
 public:
  using kinds = std::vector<std::unique_ptr<challenge_kind>>;
  static constexpr auto kLifetime = milliseconds{5 * 60'000};

  // 1 to 255 kinds, each with a name of its own.
  challenge_desk(kinds, digest256 const& key, rng&);

  struct issued {
    std::string token;
    std::string_view kind;
    proof strength{};
    instant expires_at{};
    std::string puzzle;  // a JSON object
  };
  // For `who` alone: any number that they will have again when they answer. Refusals: not_found (no
  // such kind), overloaded.
  void ask(std::string_view kind,
           proof strength,
           std::uint64_t who,
           instant now,
           std::move_only_function<void(result<issued>)>);

  // `given`: the token, a space, and the answer. Right or wrong, it is good for one time. Refusal:
  // challenge_failed.
  void check(std::string_view given,
             proof least,
             std::uint64_t who,
             instant now,
             std::move_only_function<void(result<void>)>);

 private:
  struct told {
    std::size_t kind = 0;
    instant expires_at{};
    challenge_asked asked;
  };

  std::string sign(told const&, std::uint64_t who) const;
  std::optional<told> read(std::string_view token, std::uint64_t who) const;
  digest128 seal_of(std::span<std::byte const> bytes, std::uint64_t who) const;

  kinds const kinds_;
  digest256 const key_;
  rng& chance_;
  spent_numbers spent_{kLifetime, 262'144};
};

}  // namespace chepiao
