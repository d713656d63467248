#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/clock.h"
#include "platform/http_client/caller.h"
#include "retail/payment/provider.h"
#include "retail/payment/shop_front.h"

namespace chepiao::payment {

struct stripe_settings {
  std::string secret_key;                    // "sk_live_..."
  std::vector<std::string> webhook_secrets;  // "whsec_...": several while one replaces another
  std::string address = "https://api.stripe.com";
};

// Stripe (https://docs.stripe.com/api): the buyer pays on a page of Stripe's (a Checkout Session),
// which makes a PaymentIntent that carries our number. The session is found again by repeating its
// creation, which answers as the first time; once Stripe has forgotten that, a day later, it is
// over, and the intent is searched for.
class stripe final : public provider {
 public:
  stripe(stripe_settings, shop_front, outbound::caller&, clock const&);

  bool takes(currency) const override { return true; }
  void create(charge const&, buyer const&, told<way_to_pay>) override;
  void query(charge const&, told<standing>) override;
  void close(charge const&, told<standing>) override;
  void refund(payout const&, told<payout_standing>) override;
  result<std::optional<receipt>> read(incoming const&) override;
  notice_answer answer(bool is_taken) const override;
  void bill(service_day, told<std::vector<bill_line>>) override;

 private:
  using fields = std::vector<std::pair<std::string, std::string>>;
  struct reply;
  struct day_lists;

  void get(std::string target, told<reply>);
  void post(std::string target, fields const&, std::string key, told<reply>);
  void send(outbound::call, told<reply>);
  void open_session(charge const&, told<reply>);
  void search_intent(charge const&, told<standing>);
  void make_refund(payout const&, told<payout_standing>);
  void read_list(std::string list, std::string after, day_lists, told<std::vector<bill_line>>);

  stripe_settings settings_;
  shop_front front_;
  outbound::caller& caller_;
  clock const& time_;
};

}  // namespace chepiao::payment
