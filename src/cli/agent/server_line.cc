#include "cli/agent/server_line.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <iterator>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>

#include "agency/signing/signature.h"
#include "platform/crypto/hash.h"
#include "platform/text/hex.h"

namespace chepiao::agent {
namespace {

namespace json = boost::json;
using kind = server_no::kind;
using arrived = std::expected<outbound::answer, outbound::no_answer>;

constexpr auto kAnswerMax = std::size_t{4} << 20;
constexpr auto kGlance = milliseconds{250};  // how often it is looked whether something else is due

// Where an answer arrives, though nobody may wait for it any more.
class letter_slot {
 public:
  void put(arrived what) {
    auto const lock = std::lock_guard{mutex_};
    what_ = std::move(what);
  }
  std::optional<arrived> take() {
    auto const lock = std::lock_guard{mutex_};
    return std::exchange(what_, std::nullopt);
  }

 private:
  std::mutex mutex_;
  std::optional<arrived> what_;
};

std::string new_nonce(rng& chance) {
  auto bytes = std::array<std::byte, 16>{};
  chance.fill(bytes);
  return to_hex(bytes);
}

kind kind_of(std::int64_t code) {
  switch (code) {
    case 42901:
    case 50301:
      return kind::unsent;
    case 40101:
      return kind::stranger;
    case 40301:
    case 40401:
      return kind::not_ours;
    case 40901:  // this very request was there already
      return kind::silent;
    default:
      return code >= 50000 ? kind::silent : kind::wrong;
  }
}

}  // namespace

server_line::server_line(parts with, terminal_identity who) : with_{with}, who_{std::move(who)} {}

outbound::call server_line::signed_call(server_call const& what) const {
  auto out = outbound::call{.method = what.method,
                            .url = who_.server + what.target,
                            .headers = {{"Content-Type", what.type}},
                            .body = what.body,
                            .timeout = what.timeout,
                            .answer_bytes_max = kAnswerMax};
  if (!who_.id.empty()) {
    auto const nonce = new_nonce(with_.chance);
    auto proof = signing::signed_headers({.method = what.method,
                                          .target = what.target,
                                          .body = what.body,
                                          .key = who_.id,
                                          .nonce = nonce},
                                         who_.secret, with_.time.now() + ahead_);
    std::ranges::move(proof, std::back_inserter(out.headers));
  }
  return out;
}

server_answer server_line::read(arrived const& got) {
  if (!got) {
    auto const never_left = got.error() == outbound::no_answer::not_allowed ||
                            got.error() == outbound::no_answer::too_many;
    return std::unexpected{server_no{.why = never_left ? kind::unsent : kind::silent}};
  }
  auto failed = boost::system::error_code{};
  auto const parsed = json::parse(got->body, failed);
  auto const* const answer = parsed.if_object();
  auto const* const code = answer == nullptr ? nullptr : answer->if_contains("code");
  if (failed || code == nullptr || !code->is_int64()) {  // somebody on the way answered
    return std::unexpected{server_no{.why = kind::silent}};
  }
  auto const* const time = answer->if_contains("serverTime");
  if (time != nullptr && time->is_int64()) {
    ahead_ = instant{seconds{time->as_int64()}} - with_.time.now();
  }
  if (code->as_int64() == 0) {
    return *answer;
  }
  auto const* const text = answer->if_contains("msg");
  return std::unexpected{server_no{
      .why = kind_of(code->as_int64()),
      .text = text != nullptr && text->is_string() ? std::string{text->as_string()} : ""}};
}

server_answer server_line::ask_once(server_call const& what,
                                    std::function<void()> const& meanwhile) {
  auto const slot = std::make_shared<letter_slot>();
  with_.calls.send(signed_call(what), [slot, &waiting = with_.waiting](arrived got) {
    slot->put(std::move(got));
    waiting.wake();
  });
  while (true) {
    if (auto const got = slot->take()) {
      return read(*got);
    }
    if (what.may_be_left && with_.waiting.is_over()) {
      return std::unexpected{server_no{.why = kind::silent}};
    }
    with_.waiting.wait(kGlance);
    if (meanwhile) {
      meanwhile();
    }
  }
}

// Who is turned away because of a wrong clock learns the time from that.
server_answer server_line::ask(server_call const& what, std::function<void()> const& meanwhile) {
  constexpr auto kClockOff = seconds{5};
  auto const before = ahead_;
  auto answer = ask_once(what, meanwhile);
  auto const is_turned_away = !answer && answer.error().why == kind::stranger && !what.is_for_now;
  return is_turned_away && std::chrono::abs(ahead_ - before) > kClockOff ? ask_once(what, meanwhile)
                                                                         : answer;
}

}  // namespace chepiao::agent
