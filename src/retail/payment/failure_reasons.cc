#include "retail/payment/failure_reasons.h"

#include <array>
#include <string_view>
#include <utility>

namespace chepiao::payment {
namespace {

// The first match decides.
constexpr auto kKnownErrors = std::to_array<std::pair<std::string_view, failure_reason>>({
    // Stripe
    {"amount_too_small", failure_reason::amount_too_small},
    {"amount_too_large", failure_reason::amount_too_large},
    {"api_key_expired", failure_reason::credentials},
    {"account_invalid", failure_reason::not_permitted},
    {"testmode_charges_only", failure_reason::not_permitted},
    {"balance_insufficient", failure_reason::insufficient_funds},
    {"insufficient_funds", failure_reason::insufficient_funds},
    // Alipay
    {"isv.insufficient-isv-permissions", failure_reason::not_permitted},
    {"isv.invalid-app-id", failure_reason::credentials},
    {"isv.invalid-signature", failure_reason::credentials},
    {"isv.missing-signature-config", failure_reason::credentials},
    {"ACQ.ACCESS_FORBIDDEN", failure_reason::not_permitted},
    {"ACQ.SELLER_BEEN_BLOCKED", failure_reason::not_permitted},
    {"ACQ.PARTNER_ERROR", failure_reason::configuration},
    {"ACQ.TOTAL_FEE_EXCEED", failure_reason::amount_too_large},
    {"ACQ.SELLER_BALANCE_NOT_ENOUGH", failure_reason::insufficient_funds},
    {"ACQ.SYSTEM_ERROR", failure_reason::unavailable},
    {"isp.unknow-error", failure_reason::unavailable},
    {"isv.", failure_reason::configuration},
    // WeChat Pay
    {"SIGN_ERROR", failure_reason::credentials},
    {"NO_AUTH", failure_reason::not_permitted},
    {"APPID_MCHID_NOT_MATCH", failure_reason::configuration},
    {"MCH_NOT_EXISTS", failure_reason::configuration},
    {"NOT_ENOUGH", failure_reason::insufficient_funds},
    // WeChat's web authorization
    {"errcode 40001", failure_reason::credentials},
    {"errcode 40013", failure_reason::credentials},
    {"errcode 40125", failure_reason::credentials},
    {"errcode 48001", failure_reason::not_permitted},
    // Our own check of a response's signature
    {"is not signed", failure_reason::untrusted_response},
    {"does not verify", failure_reason::untrusted_response},
    {"signed with the certificate", failure_reason::untrusted_response},
});

}  // namespace

failure_reason reason_of(trouble const& failed) {
  for (auto const& [code, reason] : kKnownErrors) {
    if (failed.said.contains(code)) {
      return reason;
    }
  }
  if (failed.is == trouble::kind::silence) {
    return failure_reason::unavailable;
  }
  if (failed.said.starts_with("401 ")) {
    return failure_reason::credentials;
  }
  return failed.said.starts_with("403 ") ? failure_reason::not_permitted : failure_reason::refused;
}

}  // namespace chepiao::payment
