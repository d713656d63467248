#pragma once

#include "identity/abuse/challenge.h"

namespace chepiao {

// Proof of work: find numbers n0, n1 ... so that the SHA-256 of "<salt>.<i>.<n_i>" begins with so
// many zero bits, for each i. Several small tasks take more evenly long than a large one. A page
// solves it without anybody looking at it, which makes it the way for people who cannot see
// pictures.
class work_challenge final : public challenge_kind {
 public:
  // Hashes that it takes on average: tasks * 2^bits. An old phone makes some 100,000 a second.
  struct settings {
    int tasks = 8;
    int light_bits = 14;
    int firm_bits = 17;
  };
  explicit work_challenge(settings s) : settings_{s} {}

  std::string_view name() const override { return "work"; }
  void ask(std::uint64_t number,
           proof strength,
           std::move_only_function<void(std::optional<puzzle>)>) override;
  // The answer: the numbers in decimal, joined by dots.
  void check(challenge_asked const&,
             std::string_view answer,
             std::move_only_function<void(bool)>) override;

 private:
  int bits_of(proof) const;
  bool is_solved(challenge_asked const&, std::string_view answer) const;

  settings const settings_;
};

}  // namespace chepiao
