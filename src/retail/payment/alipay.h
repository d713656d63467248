#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/clock.h"
#include "platform/crypto/rsa.h"
#include "platform/http_client/caller.h"
#include "retail/payment/alipay_certificates.h"
#include "retail/payment/provider.h"
#include "retail/payment/refund_spacing.h"
#include "retail/payment/shop_front.h"

namespace chepiao::payment {

// The product through which buyers pay on a computer. A merchant signs up for each separately.
enum class alipay_desktop : std::uint8_t {
  face_to_face,  // 当面付: a QR code on our page
  order_code,    // 订单码支付: likewise
  page,          // 电脑网站支付: Alipay's checkout page
};

struct alipay_settings {
  std::string app_id;
  std::string seller_id;  // "2088...", 16 digits
  signing_key ours;
  checking_key theirs;
  std::string gateway = "https://openapi.alipay.com/gateway.do";
  std::optional<alipay_certificates> certificates = {};  // in certificate mode
  alipay_desktop desktop = alipay_desktop::face_to_face;
};

// Alipay's open platform, RSA2 with keys or certificates (https://opendocs.alipay.com/open/):
// alipay.trade.precreate or .page.pay for computers, alipay.trade.wap.pay on phones, .query,
// .close, .refund, .fastpay.refund.query. A trade begins to exist when the buyer opens it, not when
// we ask for it.
class alipay final : public provider {
 public:
  alipay(alipay_settings, shop_front, outbound::caller&, clock const&);

  bool takes(currency) const override;
  bool is_in_test_mode() const override;
  void create(charge const&, buyer const&, told<way_to_pay>) override;
  void query(charge const&, told<standing>) override;
  void close(charge const&, told<standing>) override;
  void refund(payout const&, told<payout_standing>) override;
  result<std::optional<receipt>> read(incoming const&) override;
  notice_answer answer(bool is_taken) const override;
  void bill(service_day, told<std::vector<bill_line>>) override;
  std::optional<reversal_report> read_reversal(incoming const&) override;
  void complete_reversal(reversal_report, told<reversal_report>) override;

 private:
  using fields = std::vector<std::pair<std::string, std::string>>;
  struct reply;  // a signed one

  // A URL that carries the whole signed request but for the content, which is signed, too.
  std::string signed_url(std::string_view method, std::string const& content, fields extra) const;
  void ask(std::string_view method, std::string const& content, told<reply>);
  std::expected<reply, trouble> verified(outbound::answer const&, std::string_view name) const;
  void cancel_unopened(charge const&, told<standing>);
  void send_refund(payout const&, told<payout_standing>);
  // The amount of the refund with this number; nothing unless it has succeeded.
  void find_refund(payment_id, std::string const& number, told<std::optional<minor_units>>);
  // Refusal: notice_invalid.
  result<std::map<std::string, std::string>> fields_of(incoming const&) const;

  alipay_settings settings_;
  shop_front front_;
  outbound::caller& caller_;
  clock const& time_;
  refund_spacing spacing_;
};

}  // namespace chepiao::payment
