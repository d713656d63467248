#include "server/agency/top_up_payments.h"

#include <utility>
#include <vector>

#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/tasks/top_up_records.h"
#include "sales/command/refusals.h"

namespace chepiao::api {
namespace {

class stored_top_ups final : public payment::top_up_book {
 public:
  explicit stored_top_ups(agency_cloud& service)
      : service_{service}, records_{service.tasks.top_ups()} {}

  std::vector<payment::open_payment> open() override {
    auto out = std::vector<payment::open_payment>{};
    for (auto const& each : records_.open()) {
      if (auto const by = payment::brand_named(each.method)) {
        out.push_back({.what = charge_of(each), .by = *by});
      }
    }
    return out;
  }

  std::vector<payment::bill_line> credited(payment::brand by,
                                           instant from,
                                           instant until) override {
    auto out = std::vector<payment::bill_line>{};
    for (auto& each : records_.paid(name_of(by), from, until)) {
      out.push_back({.payment = each.id,
                     .amount = each.amount,
                     .money = each.money,
                     .reference = std::move(each.reference)});
    }
    return out;
  }

  void credit(payment_id id, payment::money_seen const& seen, payment::till::done done) override {
    if (seen.money != agency::ledger_currency(service_)) {
      return done(refuse(refusal_code::payment_mismatch));
    }
    records_.credit(id, seen.amount, seen.reference, std::move(done));
  }

  void close(payment_id id, payment::till::done done) override {
    records_.close(id, std::move(done));
  }

  void reverse(payment::brand by,
               payment::reversal_report const& report,
               payment::till::done done) override {
    records_.reverse({.payment = report.payment,
                      .method = std::string{name_of(by)},
                      .payment_reference = report.payment_reference,
                      .reference = report.what.reference,
                      .amount = report.what.amount,
                      .money = report.money,
                      .is_completed = report.what.state == reversal_state::completed,
                      .is_cancelled = report.what.state == reversal_state::cancelled},
                     std::move(done));
  }

 private:
  agency_cloud const& service_;
  bureau::top_up_records& records_;
};

}  // namespace

std::unique_ptr<payment::top_up_book> top_up_payments(agency_cloud* service) {
  return service != nullptr ? std::make_unique<stored_top_ups>(*service) : nullptr;
}

payment::charge charge_of(bureau::top_up const& t) {
  return {.id = t.id,
          .order = {},
          .amount = t.amount,
          .money = t.money,
          .begun_at = t.created_at,
          .until = t.created_at + bureau::kTopUpPayableFor,
          .is_top_up = true};
}

}  // namespace chepiao::api
