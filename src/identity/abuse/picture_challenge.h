#pragma once

#include <cstddef>
#include <functional>
#include <mutex>
#include <string>
#include <vector>

#include "identity/abuse/challenge.h"
#include "platform/base/ids.h"
#include "platform/base/rng.h"

namespace chepiao {

// Letters to be read from a picture. A few are drawn ahead, so that most askers need not wait.
class picture_challenge final : public challenge_kind {
 public:
  // Runs work on another thread, soon; false: there is no room for it.
  using run_elsewhere = std::function<bool(std::move_only_function<void()>)>;

  static constexpr auto kDrawnAheadMax = std::size_t{16};  // 4 KB each

  // What runs elsewhere refers to this.
  picture_challenge(digest256 const& key, rng&, run_elsewhere);

  std::string_view name() const override { return "picture"; }
  void ask(std::uint64_t number,
           proof strength,
           std::move_only_function<void(std::optional<puzzle>)>) override;
  // The letters, in any case.
  void check(challenge_asked const&,
             std::string_view answer,
             std::move_only_function<void(bool)>) override;

 private:
  struct picture {
    std::string text;
    std::string png;
  };

  std::optional<picture> take();
  picture draw();
  void draw_ahead();
  puzzle shown(std::uint64_t number, picture const&) const;
  std::string memo_of(std::uint64_t number, std::string_view text) const;

  digest256 const key_;
  rng& chance_;
  run_elsewhere const run_;
  std::mutex mutex_;
  std::vector<picture> ready_;
};

}  // namespace chepiao
