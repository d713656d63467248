#include "server/v1/promo_guesses.h"

#include <algorithm>
#include <chrono>
#include <string>
#include <tuple>

#include "identity/abuse/refusals.h"
#include "platform/ip/ip_address.h"
#include "sales/command/product_refusals.h"
#include "sales/command/promo_refusals.h"

namespace chepiao::api::v1 {
namespace {

// The table is this limiter's own, so any one row will do.
constexpr auto kGuessRow = errand::browse;

rate_rules promo_guess_rules() {
  auto rules = rate_rules{};
  rules.rows[static_cast<std::size_t>(kGuessRow)] = {
      .limits = {pace_limit{10, std::chrono::minutes{1}}, pace_limit{},
                 pace_limit{100, std::chrono::seconds{10}}},
      .known_percent = 100};
  rules.remembered_max = 65'536;
  return rules;
}

}  // namespace

promo_guesses::promo_guesses(clock const& time, rng& random)
    : time_{time}, limits_{promo_guess_rules(), {random.next_u64(), random.next_u64()}} {}

asker promo_guesses::guesser_of(account_id account, http::request const& request) {
  // Callers who are not signed in must not share one account's limit.
  auto const known = account != account_id{} ? std::optional{account} : std::nullopt;
  return {.account = known, .device = 0, .network = subscriber_of(request.peer)};
}

api_result<void> promo_guesses::check(asker const& who) {
  auto const now = time_.now();
  auto const reached = limits_.look(who, kGuessRow, now);
  if (!reached) {
    return {};
  }
  auto const wait = std::max(std::chrono::ceil<seconds>(reached->until - now), seconds{1});
  return std::unexpected{api_error{{refusal_code::rate_limited, "promo_code"},
                                   {},
                                   {{"Retry-After", std::to_string(wait.count())}}}};
}

void promo_guesses::note(asker const& who, refusal const& why) {
  if (why.code == refusal_code::unknown_promo_code || why.code == refusal_code::unknown_voucher) {
    std::ignore = limits_.count(who, kGuessRow, time_.now());
  }
}

api_result<promo_code_view> find_typed_promo(request_context const& c,
                                             promo_guesses& guesses,
                                             std::string const& code) {
  auto const found = TRY(await_result<std::vector<promo_code_view>>(
      [&](auto done) { c.sales.find_promo_codes(code, std::move(done)); }));
  auto const guesser = promo_guesses::guesser_of(c.caller, c.request);
  TRY(guesses.check(guesser));
  if (!found.empty()) return found.front();
  auto const why = refusal{refusal_code::unknown_promo_code, "promo_code"};
  guesses.note(guesser, why);
  return std::unexpected{why};
}

}  // namespace chepiao::api::v1
