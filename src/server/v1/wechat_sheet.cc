#include "server/v1/wechat_sheet.h"

#include <optional>
#include <utility>

#include "platform/crypto/hash.h"
#include "platform/text/byte_view.h"
#include "retail/payment/payment_counter.h"
#include "retail/payment/pipeline_till.h"
#include "retail/payment/refusals.h"
#include "server/endpoint/order_access.h"
#include "server/v1/payment_json.h"

namespace chepiao::api::v1 {
namespace {

async_result<payment::charge> find_open_charge(request_context const& c, payment_id id) {
  auto const own = [&](auto done) { c.sales.find_payment(id, c.caller, std::move(done)); };
  auto const if_open = [&c, id](money_under_way const& found) -> async_result<payment::charge> {
    if (found.open.empty() || found.open[0].payment != id ||
        found.open[0].payable_until <= c.time.now()) {
      return refuse(refusal_code::not_payable);
    }
    return find_order(c, found.open[0].order, c.caller)
        .then([open = found.open[0]](order_view const& order) -> result<payment::charge> {
          auto charge = charge_of(open);
          charge.booking = order.booking();
          return charge;
        });
  };
  return async_result<payment_view>::from(own)
      .then([&c, id](payment_view const&) {
        return async_result<money_under_way>::from(
            [&](auto done) { c.sales.find_money(id, 1, std::move(done)); });
      })
      .then(if_open);
}

async_result<contract::WeChatSheet> create_wechat_sheet(payment::provider& provider,
                                                        payment::charge const& charge,
                                                        std::string_view code) {
  using maybe_sheet = std::optional<payment::payment_sheet>;
  auto const create = [&](auto const& done) {
    provider.create_sheet(charge, code, [done](auto const& sheet) {
      sheet ? done(*sheet) : done.fail(payment_failure(sheet.error()));
    });
  };
  return async_result<maybe_sheet>::from(create).then(
      [](maybe_sheet const& sheet) -> result<contract::WeChatSheet> {
        if (!sheet) return refuse(refusal_code::wechat_authorization_invalid, "code");
        return contract::WeChatSheet{.app_id = sheet->app_id,
                                     .time_stamp = sheet->timestamp,
                                     .nonce_str = sheet->nonce,
                                     .package = sheet->package,
                                     .sign_type = "RSA",
                                     .pay_sign = sheet->signature};
      });
}

}  // namespace

async_result<contract::WeChatSheet> open_wechat_sheet(request_context const& c,
                                                      contract::WeChatAuthorization const& body) {
  auto const id = parse_payment_id(c.path());
  if (!id) return refuse(refusal_code::unknown_payment);
  return find_open_charge(c, *id).then(
      [&c, body](payment::charge const& charge) -> async_result<contract::WeChatSheet> {
        auto const provider = c.payments.find(payment::brand::wechat_pay);
        if (!provider || !provider->has_sheet() ||
            !equal_in_constant_time(bytes_of(body.state),
                                    bytes_of(provider->authorize(charge).state))) {
          return refuse(refusal_code::wechat_authorization_invalid, "state");
        }
        return create_wechat_sheet(*provider, charge, body.code);
      });
}

}  // namespace chepiao::api::v1
