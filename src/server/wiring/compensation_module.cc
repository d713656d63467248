#include "server/wiring/compensation_module.h"

#include <algorithm>
#include <exception>
#include <functional>
#include <utility>

#include "agency/service/disruption_audience.h"
#include "agency/service/disruption_feed.h"
#include "notify/outbox/outbox.h"
#include "notify/outbox/post_together.h"
#include "platform/base/failure.h"
#include "platform/base/guarded_clock.h"
#include "server/wiring/agency_module.h"
#include "server/wiring/back_office_module.h"
#include "server/wiring/notify_module.h"
#include "server/wiring/sales_modules.h"

namespace chepiao::app {
namespace {

result<void> notify_selling_agency(agency_module const& agencies,
                                   compensation::assessed_booking const& booking,
                                   minor_units earned) {
  auto const journey =
      std::ranges::find_if(booking.late, [](auto const& each) { return each.due > minor_units{}; });
  if (agencies.state() == nullptr || journey == booking.late.end()) return {};
  return agency::announce_compensation(*agencies.state(),
                                       {.order = journey->legs.back().tickets.front().order,
                                        .arrived = journey->arrival.actual.at,
                                        .due = booking.due(),
                                        .earned = earned});
}

compensation::delay_review::mail_port mail_port_of(notify_module& notify,
                                                   agency_module const& agencies) {
  auto const recipient_of = [&notify](account_id buyer) {
    return notify.mail_recipient(buyer, outbound::letter_kind::compensation_due);
  };
  return {recipient_of,
          [&notify](std::vector<outbound::letter> emails) {
            return outbound::post_together(*notify.mail(), std::move(emails));
          },
          std::bind_front(notify_selling_agency, std::cref(agencies)),
          [&agencies](order_id booking) {
            return agencies.state() != nullptr &&
                   !agency::audiences_of(*agencies.state(), booking).empty();
          }};
}

}  // namespace

compensation_module::compensation_module(module_environment const& env,
                                         pipeline& sales,
                                         read_model_module& read_model,
                                         back_office_module& back_office,
                                         identity const& accounts,
                                         notify_module& notify,
                                         agency_module const& agencies)
    : records{back_office.records},
      claims{{.copies = {sales, read_model.projection, *read_model.orders},
              .reporting = back_office.reporting.index,
              .records = records,
              .accounts = accounts,
              .catalog = env.catalog,
              .time = env.time,
              .random = env.random}},
      review{claims, mail_port_of(notify, agencies)},
      env_{env} {}

void compensation_module::start() {
  if (!env_.overrides.with_timers) return;
  worker_.start([this] {
    review_if_due();
    return milliseconds{1'000};
  });
}

void compensation_module::stop() {
  stopping_.request_stop();
  worker_.stop();
}

void compensation_module::review_if_due() {
  constexpr auto kInterval = seconds{60};
  // The clock may have been corrected.
  auto const left = next_review_ - env_.time.now();
  if ((left > seconds{0} && left <= kInterval) || is_in_doubt(env_.time)) return;
  next_review_ = env_.time.now() + kInterval;
  try {
    review.run(stopping_.get_token());
  } catch (std::exception const& e) {
    report_failure("reviewing delays for compensation", e);
  }
}

}  // namespace chepiao::app
