#pragma once

#include <array>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "platform/runtime/live_value.h"
#include "retail/payment/cashier.h"
#include "retail/payment/provider.h"
#include "retail/payment/top_up_book.h"
#include "sales/command/reply.h"
#include "sales/event/event.h"

namespace chepiao::api {

// Nothing for what needs no provider.
std::optional<payment::brand> brand_of(payment_method);
payment_method method_of(payment::brand);

// How buyers may pay here.
class payment_counter {
 public:
  enum class sandbox : std::uint8_t { open, shut };

  struct offer {
    payment::providers providers{};
    std::array<bool, payment::kBrands> only_refunds{};  // such a provider takes no new payments
    payment::cashier* cashier = nullptr;  // outlives the counter; null: methods are only listed
    sandbox play = sandbox::open;
    bool is_staging = false;  // a demo or staging server, where no money is real

    // Whether one of the methods gives tickets without money.
    bool is_test() const;
  };

  // Only the sandbox: no money moves.
  payment_counter() = default;
  payment_counter(payment::providers const& all, payment::cashier& till, sandbox play) {
    replace({.providers = all, .cashier = &till, .play = play});
  }

  // Any thread.
  void replace(offer next) { offer_.set(std::move(next)); }

  // Best first, for who pays in this currency.
  std::vector<payment_method> methods(currency) const;
  bool takes(payment_method, currency) const;
  // Whether buyers can pay inside WeChat.
  bool takes_wechat_jsapi(currency) const;
  bool is_in_test_mode() const { return offer_.get().is_test(); }
  // Whether this method is only for those who test the shop.
  bool is_for_testers(payment_method) const;

  // Null: not in use here.
  std::shared_ptr<payment::provider> find(payment::brand) const;
  // Somebody waits for this payment, or had a payout's trouble seen to: it is asked about soon.
  void hurry(payment_id, std::uint32_t payout = 0) const;
  // The order's amount due may have changed: pages that ask for the old one are closed.
  void recheck(order_id) const;
  payment::unpaid_refunds unpaid_refunds_of(std::span<order_view const>) const;
  std::vector<payment::worry> worries() const;
  // Null if no provider is set up.
  payment::payout_guard* guard() const;

  // The book outlives the counter. `play` says whether a top-up may be made without money.
  void take_top_ups(payment::top_up_book&, sandbox play);
  payment::top_up_book* top_ups() const { return top_ups_; }  // null: there are none
  std::vector<payment_method> top_up_methods(currency) const;

 private:
  bool is_free(payment_method) const;

  live_value<offer> offer_;
  payment::top_up_book* top_ups_ = nullptr;
  sandbox top_up_sandbox_ = sandbox::shut;
};

}  // namespace chepiao::api
