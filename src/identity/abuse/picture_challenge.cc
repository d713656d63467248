#include "identity/abuse/picture_challenge.h"

#include <exception>
#include <memory>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "identity/abuse/letter_picture.h"
#include "platform/crypto/hash.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"

namespace chepiao {
namespace {

constexpr auto kMemoBytes = std::size_t{16};

}  // namespace

picture_challenge::picture_challenge(digest256 const& key, rng& chance, run_elsewhere run)
    : key_{key}, chance_{chance}, run_{std::move(run)} {}

std::optional<picture_challenge::picture> picture_challenge::take() {
  auto const lock = std::lock_guard{mutex_};
  if (ready_.empty()) {
    return std::nullopt;
  }
  auto taken = std::move(ready_.back());
  ready_.pop_back();
  return taken;
}

picture_challenge::picture picture_challenge::draw() {
  auto text = new_picture_text(chance_);
  auto png = draw_letters(text, chance_);
  return {.text = std::move(text), .png = std::move(png)};
}

void picture_challenge::draw_ahead() {
  auto made = draw();
  auto const lock = std::lock_guard{mutex_};
  if (ready_.size() < kDrawnAheadMax) {
    ready_.push_back(std::move(made));
  }
}

void picture_challenge::ask(std::uint64_t number,
                            proof,
                            std::move_only_function<void(std::optional<puzzle>)> tell) {
  if (auto const ready = take()) {
    tell(shown(number, *ready));
    run_([this] { draw_ahead(); });
    return;
  }
  auto const shared =
      std::make_shared<std::move_only_function<void(std::optional<puzzle>)>>(std::move(tell));
  auto const taken = run_([this, number, shared] {
    auto made = std::optional<puzzle>{};
    try {
      made = shown(number, draw());
    } catch (std::exception const&) {
      (*shared)(std::nullopt);
      throw;  // whoever runs it counts it
    }
    (*shared)(std::move(made));
    draw_ahead();
    draw_ahead();
  });
  if (!taken) {
    (*shared)(std::nullopt);
  }
}

// The letters cannot be read from the memo, nor tried: that takes the key.
std::string picture_challenge::memo_of(std::uint64_t number, std::string_view text) const {
  auto const what = fmt::format("picture {:016x} {}", number, text);
  auto const hash = hmac_sha256(key_, std::as_bytes(std::span{what}));
  return {reinterpret_cast<char const*>(hash.data()), kMemoBytes};
}

challenge_kind::puzzle picture_challenge::shown(std::uint64_t number, picture const& p) const {
  return {
      .shown = fmt::format(R"({{"image":"data:image/png;base64,{}"}})", to_base64(bytes_of(p.png))),
      .memo = memo_of(number, p.text)};
}

void picture_challenge::check(challenge_asked const& asked,
                              std::string_view answer,
                              std::move_only_function<void(bool)> tell) {
  auto const memo = memo_of(asked.number, upper_case(answer));
  tell(
      equal_in_constant_time(std::as_bytes(std::span{memo}), std::as_bytes(std::span{asked.memo})));
}

}  // namespace chepiao
