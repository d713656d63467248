#include "retail/payment/monitored_provider.h"

#include <cstddef>
#include <memory>
#include <string_view>
#include <utility>

#include "retail/payment/failure_reasons.h"
#include "retail/payment/troubles.h"

namespace chepiao::payment {
namespace {

// Overrides every method of `provider`, also those with a default.
class monitored_provider final : public provider {
 public:
  monitored_provider(brand by, std::shared_ptr<provider> inner, service_failures& failures)
      : by_{by}, inner_{std::move(inner)}, failures_{failures} {}

  void renew_keys() override { inner_->renew_keys(); }
  bool takes(currency money) const override { return inner_->takes(money); }
  bool is_in_test_mode() const override { return inner_->is_in_test_mode(); }
  void create(charge const& c, buyer const& who, told<way_to_pay> done) override {
    inner_->create(c, who, recording("payment", std::move(done)));
  }
  bool has_sheet() const override { return inner_->has_sheet(); }
  authorization_request authorize(charge const& c) const override { return inner_->authorize(c); }
  void create_sheet(charge const& c,
                    std::string_view code,
                    told<std::optional<payment_sheet>> done) override {
    inner_->create_sheet(c, code, recording("payment in WeChat", std::move(done)));
  }
  void query(charge const& c, told<standing> done) override {
    inner_->query(c, recording("query", std::move(done)));
  }
  void close(charge const& c, told<standing> done) override {
    inner_->close(c, recording("close", std::move(done)));
  }
  void refund(payout const& p, told<payout_standing> done) override {
    inner_->refund(p, recording("refund", std::move(done)));
  }
  void bill(service_day day, told<std::vector<bill_line>> done) override {
    inner_->bill(day, recording("bill", std::move(done)));
  }
  void list_reversals(instant since, told<std::vector<reversal_report>> done) override {
    inner_->list_reversals(since, recording("reversals", std::move(done)));
  }
  std::optional<reversal_report> read_reversal(incoming const& notice) override {
    return inner_->read_reversal(notice);
  }
  void complete_reversal(reversal_report report, told<reversal_report> done) override {
    inner_->complete_reversal(std::move(report), recording("refund query", std::move(done)));
  }
  result<std::optional<receipt>> read(incoming const& notice) override {
    auto out = inner_->read(notice);
    if (!out) {
      failures_.record({.service = name_of(by_),
                        .operation = "notice",
                        .reason = failure_reason::invalid_notice,
                        .message = "a notification has a wrong signature, or is not for us"});
    }
    return out;
  }
  notice_answer answer(bool is_taken) const override { return inner_->answer(is_taken); }

 private:
  template <typename Value>
  told<Value> recording(std::string_view operation, told<Value> done) {
    return [by = by_, &failures = failures_, operation,
            done = std::move(done)](std::expected<Value, trouble> got) mutable {
      if (got) {
        failures.record_success(name_of(by), operation);
      } else if (got.error().said != silence(outbound::no_answer::stopping).error().said) {
        failures.record({.service = name_of(by),
                         .operation = operation,
                         .reason = reason_of(got.error()),
                         .message = got.error().said});
      }
      done(std::move(got));
    };
  }

  brand by_;
  std::shared_ptr<provider> inner_;
  service_failures& failures_;
};

}  // namespace

providers monitored(providers all, service_failures& failures) {
  for (auto i = std::size_t{0}; i < all.size(); ++i) {
    if (all[i]) {
      all[i] =
          std::make_shared<monitored_provider>(static_cast<brand>(i), std::move(all[i]), failures);
    }
  }
  return all;
}

}  // namespace chepiao::payment
