#include "platform/runtime/service_failures.h"

#include <algorithm>
#include <array>

#include <spdlog/spdlog.h>

#include "platform/base/enum_table.h"
#include "platform/text/ascii.h"

namespace chepiao {
namespace {

constexpr auto kLogSameMessageEvery = seconds{60};
constexpr auto kLogNewMessageEvery = seconds{1};

struct failure_wording {
  std::string_view name;
  std::string_view advice;
};

constexpr auto kFailureWordings = std::to_array<failure_wording>({
    {"unavailable",
     "Check the address, the firewall, --trusted-certificates and the provider's status page."},
    {"credentials", "Check the ids, keys and secrets in the provider's file, and their expiry."},
    {"not_permitted", "Enable this product or user for your account in the provider's console."},
    {"configuration", "Make the provider's file agree with what is registered at the provider."},
    {"untrusted_response", "Check the provider's public key and this machine's clock."},
    {"invalid_notice",
     "If the provider sent it, check its public key or webhook secret and this machine's clock."},
    {"amount_too_small", "Offer another payment method for fares below the provider's minimum."},
    {"amount_too_large", "Ask the provider to raise the limit, or offer another payment method."},
    {"insufficient_funds", "Add funds to the merchant account."},
    {"refused", "Look up the error code in the provider's documentation."},
});

bool is_in_word(char c) {
  return is_alnum(c) || std::string_view{"@._+-*"}.contains(c);
}

bool is_confidential(std::string_view word) {
  return word.contains('@') || word.starts_with("sk_") || word.starts_with("rk_") ||
         word.starts_with("whsec_");
}

}  // namespace

std::string_view name_of(failure_reason reason) {
  return enum_entry(kFailureWordings, reason).name;
}

std::string_view advice_for(failure_reason reason) {
  return enum_entry(kFailureWordings, reason).advice;
}

std::string redacted(std::string_view message) {
  auto out = std::string{};
  while (!message.empty()) {
    auto const size = std::ranges::find_if_not(message, is_in_word) - message.begin();
    auto const word = message.substr(0, std::max(static_cast<std::size_t>(size), std::size_t{1}));
    out += is_confidential(word) ? "[redacted]" : word;
    message.remove_prefix(word.size());
  }
  return std::string{trim(blank_controls(out), kWhitespace)};
}

void service_failures::record(service_failure failure) {
  failure.message = redacted(failure.message);
  auto const now = time_.now();
  auto lock = std::unique_lock{mutex_};
  auto found = std::ranges::find_if(entries_, [&](entry const& each) {
    return each.latest.service == failure.service && each.latest.operation == failure.operation &&
           each.latest.reason == failure.reason;
  });
  if (found == entries_.end()) {
    found = entries_.insert(
        found, {.latest = {}, .count = 0, .first_at = now, .last_at = now, .logged_at = now});
  }
  auto const pause =
      found->latest.message == failure.message ? kLogSameMessageEvery : kLogNewMessageEvery;
  auto const count = ++found->count;
  auto const is_logged = count == 1 || now >= found->logged_at + pause;
  ++found->since_success;
  found->latest = failure;
  found->last_at = now;
  found->logged_at = is_logged ? now : found->logged_at;
  std::rotate(entries_.begin(), found, found + 1);
  lock.unlock();
  if (is_logged) {
    spdlog::warn("{}: {} failed ({}, {} since the start): \"{}\". {}", failure.service,
                 failure.operation, name_of(failure.reason), count, failure.message,
                 failure.advice.empty() ? advice_for(failure.reason) : failure.advice);
  }
}

void service_failures::record_success(std::string_view service, std::string_view operation) {
  auto const lock = std::lock_guard{mutex_};
  if (std::ranges::count(succeeded_, service) == 0) {
    succeeded_.push_back(service);
  }
  for (auto& each : entries_) {
    auto const& last = each.latest;
    auto const is_of_service =
        last.reason == failure_reason::unavailable || last.reason == failure_reason::credentials;
    if (last.service == service &&
        (operation.empty() || last.operation == operation || is_of_service)) {
      each.since_success = 0;
    }
  }
}

bool service_failures::has_succeeded(std::string_view service) const {
  auto const lock = std::lock_guard{mutex_};
  return std::ranges::count(succeeded_, service) > 0;
}

std::vector<service_failures::entry> service_failures::entries() const {
  auto const lock = std::lock_guard{mutex_};
  return entries_;
}

}  // namespace chepiao
