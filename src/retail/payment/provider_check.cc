#include "retail/payment/provider_check.h"

#include <expected>
#include <future>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "retail/payment/failure_reasons.h"

namespace chepiao::payment {
namespace {

constexpr auto kTrialAmount = minor_units{10'000};
// Short, in case the payment cannot be closed.
constexpr auto kTrialLasts = seconds{300};

template <typename Value, typename Start>
std::optional<trouble> wait_for_error(Start const& start) {
  auto promise = std::promise<std::optional<trouble>>{};
  auto outcome = promise.get_future();
  start([promise = std::move(promise)](std::expected<Value, trouble> got) mutable {
    promise.set_value(got ? std::nullopt : std::optional{std::move(got).error()});
  });
  return outcome.get();
}

std::optional<service_failure> try_payment(brand by,
                                           provider& tested,
                                           charge const& trial,
                                           buyer const& who) {
  auto operation =
      std::string_view{who.on == buyer::device::phone ? "payment on a phone" : "payment"};
  auto error = wait_for_error<way_to_pay>(
      [&](told<way_to_pay> done) { tested.create(trial, who, std::move(done)); });
  if (!error) {
    operation = "close";
    error = wait_for_error<standing>(
        [&](told<standing> done) { tested.close(trial, std::move(done)); });
  }
  // The trial amount is small in some currencies; to object to it, the provider has accepted us.
  if (!error || reason_of(*error) == failure_reason::amount_too_small) {
    return std::nullopt;
  }
  return service_failure{.service = name_of(by),
                         .operation = operation,
                         .reason = reason_of(*error),
                         .message = redacted(error->said)};
}

}  // namespace

std::vector<service_failure> check_provider(
    brand by, provider& tested, currency money, clock const& time, rng& random) {
  if (!tested.takes(money)) {
    return {
        {.service = name_of(by),
         .operation = "payment",
         .reason = failure_reason::configuration,
         .message = fmt::format("it does not take {}, the timetable's currency", money.text())}};
  }
  tested.renew_keys();
  auto buyers = std::vector<buyer>{{.on = buyer::device::computer}};
  if (by ==
      brand::wechat_pay) {  // H5 payment is a product that the merchant applies for separately
    buyers.push_back({.on = buyer::device::phone, .address = "127.0.0.1"});
  }
  auto out = std::vector<service_failure>{};
  for (auto const& who : buyers) {
    auto const now = time.now();
    auto const trial = charge{.id = {.high = random.next_u64(), .low = random.next_u64()},
                              .order = random.next_order_id(now),
                              .amount = kTrialAmount,
                              .money = money,
                              .begun_at = now,
                              .until = now + kTrialLasts};
    auto failure = try_payment(by, tested, trial, who);
    if (failure && (out.empty() || out.back().message != failure->message)) {
      out.push_back(*std::move(failure));
    }
  }
  // A payment needs a buyer's code, but a made-up code is enough to have a wrong secret refused.
  auto const error = wait_for_error<std::optional<payment_sheet>>(
      [&](auto done) { tested.create_sheet({}, "check", std::move(done)); });
  if (error) {
    out.push_back({.service = name_of(by),
                   .operation = "payment in WeChat",
                   .reason = reason_of(*error),
                   .message = redacted(error->said)});
  }
  return out;
}

}  // namespace chepiao::payment
