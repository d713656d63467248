#include "retail/payment/payment_counter.h"

#include <algorithm>
#include <array>
#include <utility>

namespace chepiao::api {

std::optional<payment::brand> brand_of(payment_method method) {
  switch (method) {
    case payment_method::alipay:
      return payment::brand::alipay;
    case payment_method::wechat_pay:
      return payment::brand::wechat_pay;
    case payment_method::stripe:
      return payment::brand::stripe;
    case payment_method::sandbox:
    case payment_method::counter:
    case payment_method::balance:
    case payment_method::voucher:
      return std::nullopt;
  }
  std::unreachable();
}

payment_method method_of(payment::brand by) {
  switch (by) {
    case payment::brand::alipay:
      return payment_method::alipay;
    case payment::brand::wechat_pay:
      return payment_method::wechat_pay;
    case payment::brand::stripe:
      return payment_method::stripe;
  }
  std::unreachable();
}

bool payment_counter::takes(payment_method method, currency money) const {
  if (auto const by = brand_of(method)) {
    auto const* const provider = find(*by);
    return provider != nullptr && provider->takes(money);
  }
  return method == payment_method::balance ||
         (method == payment_method::sandbox && play_ == sandbox::open);
}

std::vector<payment_method> payment_counter::methods(currency money) const {
  using enum payment_method;
  auto out = std::vector<payment_method>{};
  for (auto const each : std::array{alipay, wechat_pay, stripe, sandbox}) {
    if (takes(each, money)) {
      out.push_back(each);
    }
  }
  // Where nothing but the sandbox is in use nobody has paid anything in.
  if (providers_ != nullptr || play_ == sandbox::shut) {
    out.push_back(balance);
  }
  return out;
}

void payment_counter::take_top_ups(payment::top_up_book& book, sandbox play) {
  top_ups_ = &book;
  top_up_sandbox_ = play;
}

std::vector<payment_method> payment_counter::top_up_methods(currency money) const {
  auto out = methods(money);
  std::erase_if(out, [&](payment_method each) {
    auto const by = brand_of(each);
    auto const is_free = by ? find(*by)->is_in_test_mode() : each == payment_method::sandbox;
    return top_ups_ == nullptr || (is_free ? top_up_sandbox_ != sandbox::open : !by);
  });
  return out;
}

payment::provider* payment_counter::find(payment::brand by) const {
  return providers_ == nullptr ? nullptr : (*providers_)[std::to_underlying(by)].get();
}

void payment_counter::hurry(payment_id payment, std::uint32_t payout) const {
  if (cashier_ != nullptr) {
    cashier_->hurry(payment, payout);
  }
}

std::vector<payment::worry> payment_counter::worries() const {
  return cashier_ == nullptr ? std::vector<payment::worry>{} : cashier_->worries();
}

}  // namespace chepiao::api
