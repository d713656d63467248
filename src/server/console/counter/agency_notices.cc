#include "server/console/counter/agency_notices.h"

#include <exception>
#include <stdexcept>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "agency/service/announce.h"
#include "agency/service/disruption_audience.h"
#include "platform/base/failure.h"
#include "sales/read_model/stored_copies.h"
#include "server/console/counter/staff_order.h"

namespace chepiao::api::console {
namespace {

using agency::disruption;
using agency::disruption_kind;

// `describe` is called once the order store has the step.
void announce_to_agency(request_context const& c, order_view const& order, auto const& describe) {
  try {
    if (c.agencies == nullptr || agency::audiences_of(*c.agencies, order.booking()).empty()) return;
    if (!stored_copies{c.sales, c.projection, c.orders}.catch_up()) {
      throw std::runtime_error{"the order store is behind"};
    }
    auto event = describe();
    event.staff = c.caller;
    if (auto const sent = agency::announce_disruption(*c.agencies, event); !sent) {
      throw std::runtime_error{std::string{row_of(sent.error().code).text_en}};
    }
  } catch (std::exception const& e) {
    report_failure("announcing a change by staff to an agency", e);
  }
}

// The booking's latest money lines are the refund's, unless it moved no money.
disruption refund_event(request_context const& c, reply const& decided, instant asked_at) {
  auto const& order = decided.order;
  auto out = disruption{.source = fmt::format("refund {} {}", order.refunded,
                                              hashes_of_request(c, "").value().request),
                        .kind = disruption_kind::refunded_by_staff,
                        .at = asked_at,
                        .order = order.order};
  auto const lines = c.orders.find_booking(order.order).value().money;
  if (lines.empty() || (!decided.replayed && lines.back().at < asked_at)) return out;
  out.at = lines.back().at;
  for (auto const& each : lines) {
    if (each.at == out.at && each.what == money_move::returned) out.amount += each.amount;
  }
  return out;
}

}  // namespace

void announce_staff_refund(request_context const& c, reply const& decided, instant asked_at) {
  announce_to_agency(c, decided.order, [&] { return refund_event(c, decided, asked_at); });
}

void announce_staff_change(request_context const& c, order_view const& order) {
  if (!order.replaces || order.status != order_status::ticketed) return;
  announce_to_agency(c, order, [&] {
    auto const booking = c.orders.find_booking(order.order).value();
    auto out = disruption{.source = "change " + to_text(order.order),
                          .kind = disruption_kind::changed_by_staff,
                          .at = order.created_at,
                          .order = order.replaces.value().order};
    for (auto const& each : booking.money) {
      if (each.order != order.order) continue;
      if (each.what == money_move::returned) out.amount += each.amount;
      if (each.what == money_move::paid) out.paid += each.amount;
    }
    return out;
  });
}

void announce_name_correction(request_context const& c,
                              order_view const& order,
                              passenger_id passenger) {
  announce_to_agency(c, order, [&] {
    auto const now = c.time.now();
    return disruption{.source = fmt::format("name {} {}", std::to_underlying(passenger),
                                            now.time_since_epoch().count()),
                      .kind = disruption_kind::name_corrected,
                      .at = now,
                      .order = order.order,
                      .passenger = passenger};
  });
}

}  // namespace chepiao::api::console
