#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace chepiao {

// How much somebody has to do. Light: a page can do it by itself in a second or two. Firm: a person
// has to look, or the page has to work several times as long.
enum class proof : std::uint8_t { light, firm };

constexpr std::string_view name_of(proof p) {
  return p == proof::light ? "light" : "firm";
}

// One challenge, as it comes back with an answer.
struct challenge_asked {
  std::uint64_t number = 0;  // no other one has it
  proof strength{};
  std::string memo;
};

// A way to tell people from programs, or to make programs pay. Any thread; calls back exactly once,
// within the call or later, and never blocks.
class challenge_kind {
 public:
  struct puzzle {
    std::string shown;  // a JSON object, for the page that solves it
    std::string memo;  // up to 64 bytes that come back with the answer: nobody can change them, but
                       // everybody can read them
  };
  static constexpr auto kMemoMax = std::size_t{64};

  virtual ~challenge_kind() = default;
  // Stable, lower snake case; part of an address.
  virtual std::string_view name() const = 0;
  // Nothing: there is none to be had at the moment.
  virtual void ask(std::uint64_t number,
                   proof strength,
                   std::move_only_function<void(std::optional<puzzle>)>) = 0;
  // Each challenge is checked once at the most.
  virtual void check(challenge_asked const&,
                     std::string_view answer,
                     std::move_only_function<void(bool is_solved)>) = 0;
};

}  // namespace chepiao
