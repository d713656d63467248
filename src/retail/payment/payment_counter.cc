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
  auto const now = offer_.get();
  if (auto const by = brand_of(method)) {
    auto const& provider = now.providers[std::to_underlying(*by)];
    return provider != nullptr && !now.only_refunds[std::to_underlying(*by)] &&
           provider->takes(money);
  }
  return method == payment_method::balance ||
         (method == payment_method::sandbox && now.play == sandbox::open);
}

bool payment_counter::takes_wechat_jsapi(currency money) const {
  auto const provider = find(payment::brand::wechat_pay);
  return provider && provider->has_sheet() && takes(payment_method::wechat_pay, money);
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
  if (auto const now = offer_.get();
      now.providers != payment::providers{} || now.play == sandbox::shut) {
    out.push_back(balance);
  }
  return out;
}

bool payment_counter::is_free(payment_method method) const {
  auto const by = brand_of(method);
  auto const provider = by ? find(*by) : nullptr;
  return provider ? provider->is_in_test_mode() : method == payment_method::sandbox;
}

bool payment_counter::offer::is_test() const {
  for (auto i = std::size_t{0}; i < providers.size(); ++i) {
    if (providers[i] && providers[i]->is_in_test_mode() && !only_refunds[i]) return true;
  }
  return play == sandbox::open;
}

bool payment_counter::is_for_testers(payment_method method) const {
  return is_free(method) && !offer_.get().is_staging;
}

void payment_counter::take_top_ups(payment::top_up_book& book, sandbox play) {
  top_ups_ = &book;
  top_up_sandbox_ = play;
}

std::vector<payment_method> payment_counter::top_up_methods(currency money) const {
  auto out = methods(money);
  std::erase_if(out, [&](payment_method each) {
    return top_ups_ == nullptr ||
           (is_free(each) ? top_up_sandbox_ != sandbox::open : !brand_of(each));
  });
  return out;
}

std::shared_ptr<payment::provider> payment_counter::find(payment::brand by) const {
  return offer_.get().providers[std::to_underlying(by)];
}

payment::payout_guard* payment_counter::guard() const {
  auto* const cashier = offer_.get().cashier;
  return cashier == nullptr ? nullptr : &cashier->guard();
}

void payment_counter::hurry(payment_id payment, std::uint32_t payout) const {
  if (auto* const cashier = offer_.get().cashier) {
    cashier->hurry(payment, payout);
  }
}

void payment_counter::recheck(order_id order) const {
  if (auto* const cashier = offer_.get().cashier) {
    cashier->recheck(order);
  }
}

payment::unpaid_refunds payment_counter::unpaid_refunds_of(
    std::span<order_view const> orders) const {
  auto out = payment::unpaid_refunds{};
  if (auto const* const cashier = offer_.get().cashier) {
    for (auto const& each : orders) {
      auto const unpaid = cashier->unpaid_refunds_of(each.order);
      out.delayed += unpaid.delayed;
      out.held += unpaid.held;
    }
  }
  return out;
}

std::vector<payment::worry> payment_counter::worries() const {
  auto const* const cashier = offer_.get().cashier;
  return cashier == nullptr ? std::vector<payment::worry>{} : cashier->worries();
}

}  // namespace chepiao::api
