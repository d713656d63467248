#include "retail/payment/wechat_pay.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <boost/algorithm/string/replace.hpp>

#include "platform/text/form.h"
#include "platform/text/json_members.h"
#include "retail/payment/bill_text.h"
#include "retail/payment/chinese.h"
#include "retail/payment/platform_refund.h"
#include "retail/payment/refusals.h"
#include "retail/payment/troubles.h"
#include "retail/payment/wechat_cipher.h"
#include "retail/payment/wechat_oauth.h"

namespace chepiao::payment {
namespace {

namespace json = boost::json;

// An order that is not there may be on its way, until its time is up by WeChat's clock.
constexpr auto kOnItsWay = seconds{300};
constexpr auto kBillSizeMax = std::size_t{256} << 20U;

std::optional<money_seen> money_in(json::object const& order) {
  auto const& amount = object_at(order, "amount");
  auto const total = int64_at(amount, "total");
  auto const money = currency_of(string_at(amount, "currency"));
  auto const number = string_at(order, "transaction_id");
  if (!total || !money || number.empty()) {
    return std::nullopt;
  }
  return money_seen{
      .amount = minor_units{*total}, .money = *money, .reference = std::string{number}};
}

// https://pay.weixin.qq.com/doc/v3/merchant/4012791861
std::expected<standing, trouble> standing_of(json::object const& order) {
  using state = standing::state;
  auto const status = string_at(order, "trade_state");
  if (status == "NOTPAY" || status == "USERPAYING" || status == "PAYERROR") {
    return standing{.is = state::open, .seen = {}};
  }
  if (status == "CLOSED" || status == "REVOKED") {
    return standing{.is = state::closed, .seen = {}};
  }
  auto seen = money_in(order);
  // REFUND: paid, and some of it given back.
  if ((status != "SUCCESS" && status != "REFUND") || !seen) {
    return silence("WeChat Pay answered with a status that is not known");
  }
  return standing{.is = state::paid, .seen = *std::move(seen)};
}

}  // namespace

wechat_pay::wechat_pay(wechat_settings settings,
                       shop_front front,
                       outbound::caller& caller,
                       clock const& time,
                       rng& chance)
    : settings_{std::move(settings)},
      front_{std::move(front)},
      caller_{caller},
      time_{time},
      api_{settings_, caller, time, chance},
      refunds_{api_, time} {}

bool wechat_pay::takes(currency money) const {
  return money == kYuan;
}

void wechat_pay::renew_keys() {
  api_.download_certificates();
}

json::object wechat_pay::transaction_of(charge const& c) const {
  return {{"appid", settings_.app_id},
          {"mchid", settings_.merchant_id},
          {"description", front_.subject(c)},
          {"out_trade_no", to_text(c.id)},
          {"time_expire", to_rfc3339(last_moment(c), kBeijing)},
          {"notify_url", front_.notices(brand::wechat_pay)},
          {"amount", json::object{{"total", count(c.amount)}, {"currency", c.money.text()}}}};
}

// https://pay.weixin.qq.com/doc/v3/merchant/4012791877 and .../4012791834
void wechat_pay::create(charge const& c, buyer const& who, told<way_to_pay> tell) {
  auto const on_phone = who.on == buyer::device::phone;
  auto what = transaction_of(c);
  if (on_phone) {
    what["scene_info"] =
        json::object{{"payer_client_ip", who.address}, {"h5_info", json::object{{"type", "Wap"}}}};
  }
  api_.request("POST", on_phone ? "/v3/pay/transactions/h5" : "/v3/pay/transactions/native",
               json::serialize(what),
               [on_phone, back = front_.return_page(c),
                tell = std::move(tell)](std::expected<wechat_response, trouble> got) mutable {
                 if (!got) return tell(std::unexpected{std::move(got).error()});
                 auto where = std::string{string_at(got->body, on_phone ? "h5_url" : "code_url")};
                 if (!got->is_success() || where.empty()) return tell(got->error());
                 using form = way_to_pay::form;
                 where += on_phone ? "&redirect_url=" + escaped(back) : "";
                 tell(way_to_pay{on_phone ? form::page : form::qr_text, std::move(where)});
               });
}

authorization_request wechat_pay::authorize(charge const& c) const {
  return wechat_authorization(settings_, c.id, front_.return_page(c));
}

void wechat_pay::create_sheet(charge const& c,
                              std::string_view code,
                              told<std::optional<payment_sheet>> done) {
  if (!has_sheet()) return done(std::nullopt);
  fetch_wechat_openid(settings_, caller_, code,
                      [this, c, done = std::move(done)](
                          std::expected<std::optional<std::string>, trouble> openid) mutable {
                        if (!openid) return done(std::unexpected{std::move(openid).error()});
                        if (!*openid) return done(std::nullopt);
                        create_jsapi(c, **openid, std::move(done));
                      });
}

void wechat_pay::create_jsapi(charge const& c,
                              std::string const& openid,
                              told<std::optional<payment_sheet>> done) {
  auto transaction = transaction_of(c);
  transaction["payer"] = json::object{{"openid", openid}};
  api_.request(
      "POST", "/v3/pay/transactions/jsapi", json::serialize(transaction),
      [this, openid, done = std::move(done)](std::expected<wechat_response, trouble> got) mutable {
        if (!got) return done(std::unexpected{std::move(got).error()});
        auto const prepay_id = string_at(got->body, "prepay_id");
        if (got->is_success() && !prepay_id.empty()) return done(api_.signed_sheet(prepay_id));
        // The message is logged, and may quote the request.
        got->body["message"] = boost::algorithm::replace_all_copy(
            std::string{string_at(got->body, "message")}, openid, "[openid]");
        done(got->error());
      });
}

void wechat_pay::query(charge const& c, told<standing> tell) {
  api_.request(
      "GET",
      fmt::format("/v3/pay/transactions/out-trade-no/{}?mchid={}", to_text(c.id),
                  settings_.merchant_id),
      "", [this, c, tell = std::move(tell)](std::expected<wechat_response, trouble> got) mutable {
        if (!got) return tell(std::unexpected{std::move(got).error()});
        if (got->is_not_found()) {
          auto const is_late = time_.now() > c.begun_at + kTimeToPay + kOnItsWay;
          return tell(standing{.is = is_late ? standing::state::closed : standing::state::open,
                               .seen = {}});
        }
        if (!got->is_success()) return tell(got->error());
        if (string_at(got->body, "out_trade_no") != to_text(c.id) ||
            string_at(got->body, "mchid") != settings_.merchant_id) {
          return tell(silence("WeChat Pay answered of another order"));
        }
        tell(standing_of(got->body));
      });
}

void wechat_pay::close(charge const& c, told<standing> tell) {
  api_.request(
      "POST", fmt::format("/v3/pay/transactions/out-trade-no/{}/close", to_text(c.id)),
      json::serialize(json::object{{"mchid", settings_.merchant_id}}),
      [this, c, tell = std::move(tell)](std::expected<wechat_response, trouble> got) mutable {
        if (!got) return tell(std::unexpected{std::move(got).error()});
        if (got->is_success()) return tell(standing{.is = standing::state::closed, .seen = {}});
        query(c, std::move(tell));  // paid, being paid, closed already, or never there
      });
}

void wechat_pay::refund(payout const& p, told<payout_standing> tell) {
  refunds_.advance(p, std::move(tell));
}

// https://pay.weixin.qq.com/doc/v3/merchant/4012791882. WeChat also sends notices that are signed
// wrongly, to see whether we look.
result<json::object> wechat_pay::resource_of(incoming const& notice, std::string_view event_type) {
  if (!api_.is_genuine(notice)) return refuse(refusal_code::notice_invalid);
  auto const whole = parse_object(notice.body);
  if (!whole) return refuse(refusal_code::notice_invalid);
  auto const text = open_resource(settings_.api_key, object_at(*whole, "resource"));
  auto resource = text ? parse_object(*text) : std::nullopt;
  if (!resource || string_at(*resource, "mchid") != settings_.merchant_id) {
    return refuse(refusal_code::notice_invalid);
  }
  if (string_at(*whole, "event_type") != event_type) resource->clear();
  return *std::move(resource);
}

// Sent for refunds on the merchant platform if it has our address for them.
std::optional<reversal_report> wechat_pay::read_reversal(incoming const& notice) {
  auto const refund = resource_of(notice, "REFUND.SUCCESS");
  if (!refund) return std::nullopt;
  auto const payment = parse_payment_id(string_at(*refund, "out_trade_no"));
  auto const amount = int64_at(object_at(*refund, "amount"), "refund");
  auto const number = first_wechat_refund_number(string_at(*refund, "out_refund_no"));
  if (!payment || !amount || payout_number(number, *payment) != kForeign) return std::nullopt;
  return platform_refund(*payment, string_at(*refund, "transaction_id"),
                         string_at(*refund, "refund_id"), minor_units{*amount});
}

result<std::optional<receipt>> wechat_pay::read(incoming const& notice) {
  auto const order = TRY(resource_of(notice, "TRANSACTION.SUCCESS"));
  if (order.empty()) return std::nullopt;
  if (string_at(order, "appid") != settings_.app_id) return refuse(refusal_code::notice_invalid);
  auto const payment = parse_payment_id(string_at(order, "out_trade_no"));
  auto seen = money_in(order);
  if (string_at(order, "trade_state") != "SUCCESS" || !payment || !seen) return std::nullopt;
  return receipt{.payment = *payment, .seen = *std::move(seen)};
}

notice_answer wechat_pay::answer(bool is_taken) const {
  return {.status = is_taken ? 200 : 500,
          .content_type = "application/json",
          .body = is_taken ? R"({"code":"SUCCESS","message":""})"
                           : R"({"code":"FAIL","message":"not taken"})"};
}

// https://pay.weixin.qq.com/doc/v3/merchant/4013071009
void wechat_pay::bill(service_day day, told<std::vector<bill_line>> tell) {
  api_.request("GET", "/v3/bill/tradebill?bill_date=" + to_text(day) + "&bill_type=ALL", "",
               [this, tell = std::move(tell)](std::expected<wechat_response, trouble> got) mutable {
                 if (!got) return tell(std::unexpected{std::move(got).error()});
                 // Nothing was sold.
                 if (string_at(got->body, "code") == "NO_STATEMENT_EXIST") {
                   return tell(std::vector<bill_line>{});
                 }
                 if (!got->is_success()) return tell(got->error());
                 fetch_bill(std::string{string_at(got->body, "download_url")},
                            std::string{string_at(got->body, "hash_value")}, std::move(tell));
               });
}

void wechat_pay::fetch_bill(std::string const& url,
                            std::string hash,
                            told<std::vector<bill_line>> tell) {
  // The address is on the same host; the request is signed like any other, the answer is not.
  if (!url.starts_with(settings_.address + "/")) {
    return tell(silence("WeChat Pay's bill lies on another host"));
  }
  auto call = api_.signed_call("GET", url.substr(settings_.address.size()), "");
  call.timeout = seconds{60};
  call.answer_bytes_max = kBillSizeMax;
  caller_.send(std::move(call),
               [this, hash = std::move(hash), tell = std::move(tell)](
                   std::expected<outbound::answer, outbound::no_answer> got) mutable {
                 if (!got) return tell(silence(got.error()));
                 if (got->status != 200 || sha1_hex(got->body) != hash) {
                   return tell(silence("WeChat Pay's bill is not the one that it named"));
                 }
                 auto rows = wechat_bill_lines(got->body);
                 std::ranges::reverse(rows);
                 confirm_refunds(std::move(rows), {}, std::move(tell));
               });
}

// A bill lists a refund on the day it was accepted and is never updated, so a refund that was
// closed later would count beside its replacement. Takes `rows` from the back, one query at a time.
void wechat_pay::confirm_refunds(std::vector<wechat_bill_line> rows,
                                 std::vector<bill_line> confirmed,
                                 told<std::vector<bill_line>> tell) {
  for (; !rows.empty() && rows.back().unconfirmed_refund.empty(); rows.pop_back()) {
    confirmed.push_back(rows.back());
  }
  if (rows.empty()) return tell(std::move(confirmed));
  auto const number = std::exchange(rows.back().unconfirmed_refund, {});
  refunds_.has_succeeded(number,
                         [this, rows = std::move(rows), confirmed = std::move(confirmed),
                          tell = std::move(tell)](std::expected<bool, trouble> succeeded) mutable {
                           if (!succeeded)
                             return tell(std::unexpected{std::move(succeeded).error()});
                           if (!*succeeded) rows.pop_back();
                           confirm_refunds(std::move(rows), std::move(confirmed), std::move(tell));
                         });
}

}  // namespace chepiao::payment
