#pragma once

#include <string>
#include <vector>

#include "platform/base/clock.h"
#include "platform/base/rng.h"
#include "platform/http_client/caller.h"
#include "retail/payment/provider.h"
#include "retail/payment/shop_front.h"
#include "retail/payment/wechat_api.h"
#include "retail/payment/wechat_bill.h"
#include "retail/payment/wechat_refunds.h"

namespace chepiao::payment {

// WeChat Pay v3 (https://pay.weixin.qq.com/doc/v3/merchant/4012791853): a QR code on computers
// ("Native"), a page on phones ("H5"), and a payment sheet inside WeChat ("JSAPI").
class wechat_pay final : public provider {
 public:
  wechat_pay(wechat_settings, shop_front, outbound::caller&, clock const&, rng&);

  void renew_keys() override;
  bool takes(currency) const override;
  void create(charge const&, buyer const&, told<way_to_pay>) override;
  bool has_sheet() const override { return !settings_.app_secret.empty(); }
  authorization_request authorize(charge const&) const override;
  void create_sheet(charge const&,
                    std::string_view code,
                    told<std::optional<payment_sheet>>) override;
  void query(charge const&, told<standing>) override;
  void close(charge const&, told<standing>) override;
  void refund(payout const&, told<payout_standing>) override;
  result<std::optional<receipt>> read(incoming const&) override;
  notice_answer answer(bool is_taken) const override;
  void bill(service_day, told<std::vector<bill_line>>) override;
  std::optional<reversal_report> read_reversal(incoming const&) override;

 private:
  // Decrypted; empty for another type of event. Refusal: notice_invalid.
  result<boost::json::object> resource_of(incoming const&, std::string_view event_type);
  boost::json::object transaction_of(charge const&) const;
  void create_jsapi(charge const&, std::string const& openid, told<std::optional<payment_sheet>>);
  void fetch_bill(std::string const& url, std::string hash, told<std::vector<bill_line>>);
  void confirm_refunds(std::vector<wechat_bill_line> rows,
                       std::vector<bill_line> confirmed,
                       told<std::vector<bill_line>>);

  wechat_settings settings_;
  shop_front front_;
  outbound::caller& caller_;
  clock const& time_;
  wechat_api api_;
  wechat_refunds refunds_;
};

}  // namespace chepiao::payment
