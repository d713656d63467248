#include "retail/payment/wechat_refunds.h"

#include <utility>

#include <fmt/format.h>
#include <boost/json/serialize.hpp>

#include "platform/text/form.h"
#include "platform/text/json_members.h"
#include "retail/payment/troubles.h"

namespace chepiao::payment {
namespace {

constexpr auto kRefundsPath = std::string_view{"/v3/refund/domestic/refunds"};
constexpr auto kWechatRefundInterval = seconds{60};
// An order can have 50 refunds in all, and its other tickets may need some.
constexpr auto kRefundAttemptsMax = 5U;

}  // namespace

std::string wechat_refund_number(payout const& p, unsigned attempt) {
  return attempt == 1 ? name_of(p) : fmt::format("{}_{}", name_of(p), attempt);
}

std::string_view first_wechat_refund_number(std::string_view number) {
  for (auto attempt = 2U; attempt <= kRefundAttemptsMax; ++attempt) {
    if (auto const suffix = fmt::format("_{}", attempt); number.ends_with(suffix)) {
      return number.substr(0, number.size() - suffix.size());
    }
  }
  return number;
}

wechat_refunds::wechat_refunds(wechat_api& api, clock const& time)
    : api_{api}, spacing_{time, kWechatRefundInterval}, limiter_{time} {}

void wechat_refunds::advance(payout const& p, told<payout_standing> done) {
  auto const known = recall(p);
  known.is_unused ? submit(p, known.attempt, std::move(done))
                  : query(p, known.attempt, std::move(done));
}

// https://pay.weixin.qq.com/doc/v3/merchant/4013071041
void wechat_refunds::query(payout const& p, unsigned attempt, told<payout_standing> done) {
  if (attempt > kRefundAttemptsMax) {
    return done(refusal_of(
        fmt::format("CLOSED WeChat Pay closed this refund {} times: pay the buyer in another way",
                    kRefundAttemptsMax)));
  }
  api_.request("GET", fmt::format("{}/{}", kRefundsPath, wechat_refund_number(p, attempt)), "",
               [this, p, attempt,
                done = std::move(done)](std::expected<wechat_response, trouble> response) mutable {
                 if (!response) return done(std::unexpected{std::move(response).error()});
                 // Safe even if the 404 is wrong, because one number is refunded only once.
                 if (response->status == 404) return submit(p, attempt, std::move(done));
                 if (!response->is_success()) return done(failed_lookup(response->error()));
                 evaluate(p, attempt, *response, std::move(done));
               });
}

void wechat_refunds::submit(payout const& p, unsigned attempt, told<payout_standing> done) {
  remember(p, {.attempt = attempt, .is_unused = true});
  if (p.to_send() == minor_units{}) {
    return done(payout_standing{.is_done = true, .reference = {}, .covered = p.amount});
  }
  if (p.is_held) return done(payout_standing{.reference = {}, .is_held = true});
  if (!spacing_.try_start(p.payment, wechat_refund_number(p, attempt))) {
    return done(payout_standing{});
  }
  using decision = wechat_refund_limiter::decision;
  limiter_.submit([this, p, attempt, done = std::move(done)](decision result) mutable {
    if (result == decision::send) return send(p, attempt, std::move(done));
    spacing_.cancel(p.payment);
    if (result == decision::too_many_requests) return done(payout_standing{});
    done(silence("not sent yet, because other WeChat Pay refunds have just failed"));
  });
}

// https://pay.weixin.qq.com/doc/v3/merchant/4012791883
void wechat_refunds::send(payout const& p, unsigned attempt, told<payout_standing> done) {
  remember(p, {.attempt = attempt, .is_unused = false});
  auto const body =
      boost::json::object{{"out_trade_no", to_text(p.payment)},
                          {"out_refund_no", wechat_refund_number(p, attempt)},
                          {"amount", boost::json::object{{"refund", count(p.to_send())},
                                                         {"total", count(p.paid)},
                                                         {"currency", p.money.text()}}}};
  api_.request("POST", kRefundsPath, boost::json::serialize(body),
               [this, p, attempt,
                done = std::move(done)](std::expected<wechat_response, trouble> response) mutable {
                 auto const is_rejected = response && response->status / 100 == 4;
                 is_rejected ? spacing_.cancel(p.payment) : spacing_.finish(p.payment);
                 limiter_.finish(response && response->is_success());
                 if (!response) return done(std::unexpected{std::move(response).error()});
                 if (string_at(response->body, "code") == "NOT_ENOUGH") {
                   remember(p, {.attempt = attempt, .is_unused = true});
                 }
                 evaluate(p, attempt, *response, std::move(done));
               });
}

void wechat_refunds::evaluate(payout const& p,
                              unsigned attempt,
                              wechat_response const& response,
                              told<payout_standing> done) {
  if (!response.is_success()) return done(response.error());
  auto const number = wechat_refund_number(p, attempt);
  if (string_at(response.body, "out_refund_no") != number) {
    return done(silence("WeChat Pay's response is about another refund"));
  }
  auto const status = string_at(response.body, "status");
  if (status == "PROCESSING") return done(payout_standing{});
  if (status == "CLOSED") {
    remember(p, {.attempt = attempt + 1, .is_unused = false});
    return query(p, attempt + 1, std::move(done));
  }
  if (status != "SUCCESS") {
    // ABNORMAL: the money has left the account, so a new number would pay twice.
    return done(stuck_refund(fmt::format(
        "{} refund {} did not reach the buyer: resolve it on WeChat Pay's merchant platform",
        status, number)));
  }
  auto const sent = int64_at(object_at(response.body, "amount"), "refund");
  if (!sent || !p.may_be_sent_as(minor_units{*sent})) {
    return done(number_taken("WeChat Pay refunded another amount under the number " + number));
  }
  done(payout_standing{.is_done = true,
                       .reference = std::string{string_at(response.body, "refund_id")},
                       .covered = p.amount - minor_units{*sent}});
}

void wechat_refunds::has_succeeded(std::string const& number, told<bool> done) {
  api_.request("GET", fmt::format("{}/{}", kRefundsPath, escaped(number)), "",
               [done = std::move(done)](std::expected<wechat_response, trouble> response) mutable {
                 if (!response) return done(std::unexpected{std::move(response).error()});
                 if (!response->is_success()) return done(response->error());
                 done(string_at(response->body, "status") == "SUCCESS");
               });
}

wechat_refunds::progress wechat_refunds::recall(payout const& p) {
  auto const lock = std::lock_guard{mutex_};
  auto const* const found = cache_.find(name_of(p));
  return found == nullptr ? progress{} : *found;
}

void wechat_refunds::remember(payout const& p, progress reached) {
  auto const lock = std::lock_guard{mutex_};
  cache_.use(name_of(p)) = reached;
}

}  // namespace chepiao::payment
