// Stripe's lists of charges, refunds and disputes: the daily statement, and the reversals.

#include <memory>

#include <fmt/format.h>

#include "platform/text/form.h"
#include "platform/text/json_members.h"
#include "retail/payment/bill_text.h"
#include "retail/payment/stripe.h"
#include "retail/payment/stripe_objects.h"
#include "retail/payment/troubles.h"

namespace chepiao::payment {
namespace {

constexpr auto kListPagesMax = 10'000;
constexpr auto kDisputesLastFor = seconds{365 * 86'400};

void add_charge_line(boost::json::object const& charge, std::vector<bill_line>& lines) {
  auto const payment = stripe_payment_id(charge);
  auto seen = stripe_money(charge, "amount", "payment_intent");
  if (string_at(charge, "status") == "succeeded" && payment && seen) {
    lines.push_back({.payment = *payment,
                     .payout = 0,
                     .amount = seen->amount,
                     .money = seen->money,
                     .reference = std::move(seen->reference),
                     .booking = booking_in_subject(string_at(charge, "description"), *payment)});
  }
}

void add_refund_line(boost::json::object const& refund, std::vector<bill_line>& lines) {
  auto const name = stripe_payout_name(refund);
  auto const payment = parse_payment_id(name.substr(0, 32));
  auto seen = stripe_money(refund, "amount", "id");
  auto const subject = string_at(object_at(refund, "payment_intent"), "description");
  if (!stripe_refund_has_failed(refund) && payment && seen) {
    lines.push_back({.payment = *payment,
                     .payout = payout_number(name, *payment),
                     .amount = seen->amount,
                     .money = seen->money,
                     .reference = std::move(seen->reference),
                     .booking = booking_in_subject(subject, *payment)});
  }
}

}  // namespace

// https://docs.stripe.com/api/pagination
void stripe::read_list(list_request list, told<void> tell) {
  if (++list.pages > kListPagesMax) return tell(silence("Stripe's lists do not end"));
  auto const target = list.target + "&limit=100" +
                      (list.after.empty() ? "" : "&starting_after=" + escaped(list.after));
  get(target, [this, list = std::move(list),
               tell = std::move(tell)](std::expected<stripe_reply, trouble> got) mutable {
    if (!got) return tell(std::unexpected{std::move(got).error()});
    if (!got->is_good()) return tell(got->error());
    list.after.clear();
    for (auto const& each : array_at(got->body, "data")) {
      if (auto const* const one = each.if_object()) {
        list.visit(*one);
        list.after = string_at(*one, "id");
      }
    }
    if (!bool_at(got->body, "has_more") || list.after.empty()) return tell({});
    got->body.clear();
    read_list(std::move(list), std::move(tell));
  });
}

// Days of UTC, as in Stripe's reports.
void stripe::bill(service_day day, told<std::vector<bill_line>> tell) {
  auto const from = std::int64_t{day.days} * 86'400;
  auto const filter = fmt::format("?created[gte]={}&created[lt]={}", from, from + 86'400);
  auto const lines = std::make_shared<std::vector<bill_line>>();
  auto finish = [lines, tell = std::move(tell)](std::expected<void, trouble> done) mutable {
    done ? tell(std::move(*lines)) : tell(std::unexpected{std::move(done).error()});
  };
  read_list(
      {.target = "/v1/charges" + filter,
       .visit = [lines](boost::json::object const& one) { add_charge_line(one, *lines); }},
      [this, filter, lines, finish = std::move(finish)](std::expected<void, trouble> done) mutable {
        if (!done) return finish(std::move(done));
        read_list(
            {.target = "/v1/refunds" + filter + "&expand[]=data.payment_intent",
             .visit = [lines](boost::json::object const& one) { add_refund_line(one, *lines); }},
            std::move(finish));
      });
}

// Refunds and disputes do not inherit the metadata that names our payment, so their PaymentIntent
// is expanded.
void stripe::list_reversals(instant since, told<std::vector<reversal_report>> tell) {
  auto const reports = std::make_shared<std::vector<reversal_report>>();
  auto const request = [reports, now = time_.now()](std::string_view list, instant from) {
    return list_request{.target = fmt::format("/v1/{}?expand[]=data.payment_intent&created[gte]={}",
                                              list, stripe_time(from)),
                        .visit = [reports, now](boost::json::object const& one) {
                          if (auto report = stripe_reversal(one, now)) {
                            reports->push_back(*std::move(report));
                          }
                        }};
  };
  auto finish = [reports, tell = std::move(tell)](std::expected<void, trouble> done) mutable {
    done ? tell(std::move(*reports)) : tell(std::unexpected{std::move(done).error()});
  };
  read_list(request("refunds", since),
            [this, disputes = request("disputes", time_.now() - kDisputesLastFor),
             finish = std::move(finish)](std::expected<void, trouble> done) mutable {
              if (!done) return finish(std::move(done));
              read_list(std::move(disputes), std::move(finish));
            });
}

}  // namespace chepiao::payment
