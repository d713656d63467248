#include "agency/service/disruption_feed.h"

#include <algorithm>
#include <array>
#include <exception>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "agency/service/agency_refunds.h"
#include "agency/service/announce.h"
#include "agency/service/cloud.h"
#include "agency/service/disruption_audience.h"
#include "agency/tasks/disruption_store.h"
#include "platform/base/await_result.h"
#include "platform/base/bytes.h"
#include "platform/base/failure.h"
#include "platform/base/guarded_clock.h"
#include "platform/runtime/bell_thread.h"
#include "sales/read_model/notice_log.h"

namespace chepiao::agency {
namespace {

constexpr auto kFeedBatchMax = std::size_t{200};
constexpr auto kFeedInterval = milliseconds{200};
constexpr auto kFeedRetry = milliseconds{1'000};

struct queue_reason {
  disruption_kind kind;
  std::string_view why;
};

// Of what is no notice. The host takes notices from the order store by itself.
constexpr auto kQueueReasons = std::to_array<queue_reason>({
    {disruption_kind::refunded_by_staff, "REFUNDED BY STAFF"},
    {disruption_kind::compensation_due, "DELAY COMPENSATION DUE"},
    {disruption_kind::compensation_paid, "DELAY COMPENSATION PAID"},
    {disruption_kind::changed_by_staff, "CHANGED BY STAFF"},
    {disruption_kind::name_corrected, "NAME CORRECTED BY STAFF"},
    {disruption_kind::refunded_by_passenger, "REFUNDED BY PASSENGER"},
    {disruption_kind::changed_by_passenger, "CHANGED BY PASSENGER"},
    {disruption_kind::cancelled, "CANCELLED BEFORE TICKETING"},
    {disruption_kind::paid_at_counter, "PAID AND TICKETED AT COUNTER"},
    {disruption_kind::fee_returned, "FEE RETURNED BY STAFF"},
});

// Collects what some disruptions mean for agency users, and delivers it. The queues are filled
// first: they take nothing twice, and a failure after that repeats the whole batch.
class disruption_batch {
 public:
  explicit disruption_batch(api::agency_cloud& service) : service_{service} {}

  void add(notice const& what) {
    for (auto const& each : try_to_collect(disruption_of(what))) buyers_.insert(each.buyer);
  }

  // One that is repeated must not come back to a queue from which it was taken.
  void add(disruption const& what) {
    auto const before = deliveries_.size();
    auto const news = try_to_collect(what);
    auto const* const reason = std::ranges::find(kQueueReasons, what.kind, &queue_reason::kind);
    if (news.empty() || reason == kQueueReasons.end()) return;
    if (deliveries_.size() > before &&
        service_.tasks.disruptions().has_delivered(deliveries_.back()))
      return;
    for (auto const& each : news) {
      service_.host_sessions.queue_refund_news(each.pnr, what.at,
                                               std::string{reason->why} + each.detail);
    }
  }

  bool is_empty() const { return deliveries_.empty(); }

  result<void> deliver(std::optional<bureau::feed_position> reached) {
    // Whoever reads of a refund must find the money, but not under a date that may be wrong.
    if (!deliveries_.empty() && !is_in_doubt(service_.with.time))
      api::cloud::try_to_credit_refunds(service_);
    for (auto const buyer : buyers_) {
      try {
        service_.host_sessions.queue_notices(service_.with.orders, buyer);
      } catch (corrupt_bytes const& e) {
        report_failure("queueing disrupted PNRs", e);
      }
    }
    if (deliveries_.empty() && !reached) return {};
    return await_result<void>([&](auto done) {
      service_.tasks.disruptions().deliver(std::move(deliveries_), reached, std::move(done));
    });
  }

 private:
  struct pnr_news {
    locator pnr;
    account_id buyer{};
    std::string detail;  // for the queue
  };

  // A damaged record must not hold up everybody else's messages.
  std::vector<pnr_news> try_to_collect(disruption const& what) {
    try {
      return collect(what);
    } catch (corrupt_bytes const& e) {
      report_failure("reading a disrupted booking", e);
      return {};
    }
  }

  // Returns the PNRs that the event concerns.
  std::vector<pnr_news> collect(disruption const& what) {
    auto const order = service_.with.orders.find(what.order);
    if (!order) return {};
    auto const audiences = audiences_of(service_, order->booking);
    if (audiences.empty()) return {};
    auto const booking = service_.with.orders.find_booking(what.order).value();
    auto out = std::vector<pnr_news>{};
    for (auto const& each : audiences) {
      auto report = report_disruption(what, booking, each.passengers);
      if (!report) continue;
      add_ticket_numbers(service_, each.sale, booking, *report);
      if (each.sale.pnr) out.push_back({*each.sale.pnr, order->account, queue_detail(*report)});
      auto row = disruption_message(*report, each.sale);
      for (auto const user : each.users) {
        if (user == what.staff) continue;
        row.user = user;
        deliveries_.push_back({what.source, row, callback_of(user)});
      }
    }
    return out;
  }

  // A subscription rests while its key is disabled, and ends with the key.
  std::optional<bureau::disruption_subscription> const& callback_of(account_id user) {
    if (auto const known = callbacks_.find(user); known != callbacks_.end()) return known->second;
    auto wanted = service_.tasks.disruptions().subscription_of(user);
    auto const records = service_.back.now();
    auto const* const key = wanted ? records->configs->find(wanted->key) : nullptr;
    if (key == nullptr || !key->details.is_enabled) wanted.reset();
    return callbacks_.emplace(user, std::move(wanted)).first->second;
  }

  api::agency_cloud& service_;
  std::set<account_id> buyers_;
  std::vector<bureau::disruption_delivery> deliveries_;
  std::map<account_id, std::optional<bureau::disruption_subscription>> callbacks_;
};

bool is_feed_behind(api::agency_cloud& service) {
  auto const end = notice_log{service.with.data_folder}.position_at(instant::max());
  auto const reached = service.tasks.disruptions().position();
  return !reached || reached->notice < end.notice;
}

}  // namespace

struct disruption_feed::impl {
  explicit impl(api::agency_cloud& given) : service{given} {}

  milliseconds run();
  result<void> resume();
  result<bool> deliver_next();

  api::agency_cloud& service;
  instant started_at{};
  std::uint64_t started_seq = 0;  // of the sales journal
  std::uint64_t read_seq = 0;     // of the order store, when it last had nothing new
  std::optional<notice_log> log;
  std::optional<notice_log::position> position;
  bell_thread worker{"agency-feed"};
};

// A stored position beyond the order store's end is from a journal that a restore has cut short. A
// store that was migrated later than the last leader's may lack the step that was reached.
result<void> disruption_feed::impl::resume() {
  log.emplace(service.with.data_folder);
  auto const stored = service.tasks.disruptions().position();
  auto const end = log->position_at(instant::max());
  if (stored && stored->notice <= end.notice &&
      stored->step < first_step_of_row(service.with.orders.applied_seq() + 1)) {
    position = {stored->notice, stored->step};
    return {};
  }
  auto const first = log->position_at(started_at);
  TRY(disruption_batch{service}.deliver(bureau::feed_position{first.notice, first.step}));
  position = first;
  return {};
}

// Whether there was anything.
result<bool> disruption_feed::impl::deliver_next() {
  if (!position) TRY(resume());
  auto next = position.value();
  auto batch = disruption_batch{service};
  // Steps are read first, so that none overtakes a notice that the store gets in between.
  auto const all_steps = log.value().steps_after(next.step, kFeedBatchMax);
  auto const all_notices = log.value().notices_after(next.notice, kFeedBatchMax);
  auto steps = std::span{all_steps};
  auto notices = std::span{all_notices};
  for (auto n = std::size_t{0}; n < kFeedBatchMax && !(steps.empty() && notices.empty()); ++n) {
    if (steps.empty() || (!notices.empty() && notices.front().at <= steps.front().at)) {
      batch.add(notices.front());
      next.notice = notices.front().number;
      notices = notices.subspan(1);
    } else {
      batch.add(disruption_of(steps.front()));
      next.step = steps.front().number;
      steps = steps.subspan(1);
    }
  }
  if (next == position) return false;
  TRY(batch.deliver(bureau::feed_position{next.notice, next.step}));
  position = next;
  return true;
}

milliseconds disruption_feed::impl::run() {
  auto const seq = service.with.projected.applied_seq();
  if (seq < started_seq || (position && seq == read_seq)) return kFeedInterval;
  try {
    auto const delivered = deliver_next();
    if (!delivered) {
      if (delivered.error().code != refusal_code::stopping) {
        log_repeating_error(fmt::format("disruptions cannot be delivered to agencies yet: {}",
                                        delivered.error().code.row().wire_code));
      }
      return kFeedRetry;
    }
    if (*delivered) return milliseconds{0};
    read_seq = seq;
    return kFeedInterval;
  } catch (std::exception const& e) {
    report_failure("delivering disruptions to agencies", e);
    return kFeedRetry;
  }
}

disruption_feed::disruption_feed(api::agency_cloud& service)
    : impl_{std::make_unique<impl>(service)} {}

disruption_feed::~disruption_feed() = default;

void disruption_feed::start() {
  impl_->started_at = impl_->service.with.time.now();
  impl_->started_seq = impl_->service.with.sales.figures().durable_seq;
  impl_->worker.start([feed = impl_.get()] { return feed->run(); });
}

void disruption_feed::stop() {
  impl_->worker.stop();
}

result<void> announce_disruption(api::agency_cloud& service, disruption const& what) {
  auto batch = disruption_batch{service};
  batch.add(what);
  return batch.deliver(std::nullopt);
}

result<void> announce_compensation(api::agency_cloud& service, due_compensation const& what) {
  try {
    auto batch = disruption_batch{service};
    batch.add(disruption{.source = fmt::format("earned {}", std::to_underlying(what.earned)),
                         .kind = disruption_kind::compensation_due,
                         .at = what.arrived,
                         .order = what.order,
                         .amount = what.due});
    // It must not overtake the notice of its delay, which would then be the last message.
    if (!batch.is_empty() && is_feed_behind(service)) return refuse(refusal_code::overloaded);
    return batch.deliver(std::nullopt);
  } catch (std::exception const& e) {
    return refuse(report_failure("announcing compensation to an agency", e));
  }
}

}  // namespace chepiao::agency
