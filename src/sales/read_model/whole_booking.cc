#include "sales/read_model/whole_booking.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "platform/base/await_result.h"
#include "sales/command/refusals.h"
#include "sales/journeys/journeys.h"
#include "sales/pipeline/pipeline.h"
#include "sales/read_model/order_view.h"

namespace chepiao {
namespace {

bool has_order(booking_view const& booking, order_id order) {
  return std::ranges::count(booking.orders, order, &order_view::order) > 0;
}

}  // namespace

result<void> add_live_orders(pipeline& sales,
                             order_id id,
                             std::optional<sales_channel> channel,
                             booking_view& out) {
  auto live = await_result<booking_view>(
      [&](auto done) { sales.find_booking(id, std::move(done), channel); });
  if (live) {
    std::ranges::move(live->orders, std::back_inserter(out.orders));
    std::ranges::move(live->journeys, std::back_inserter(out.journeys));
    if (live->actions) std::ranges::move(*live->actions, std::back_inserter(out.actions.value()));
    out.no_credit = out.no_credit || live->no_credit;
  } else if (live.error().code != refusal_code::unknown_order &&
             live.error().code != refusal_code::storage_full) {
    return std::unexpected{live.error()};
  }
  return {};
}

result<void> add_unlinked_orders(pipeline& sales,
                                 stored_booking const& stored,
                                 order_id looked_up,
                                 std::optional<sales_channel> channel,
                                 booking_view& out) {
  for (auto const& each : stored.orders) {
    auto const has_lapsed =
        each.status == order_status::cancelled || each.status == order_status::expired;
    if (each.order != looked_up && !has_lapsed && !has_order(out, each.order)) {
      TRY(add_live_orders(sales, each.order, channel, out));
    }
  }
  return {};
}

void add_stored_orders(std::vector<stored_order> stored,
                       timetable const& schedule,
                       sale_limits const& limits,
                       booking_view& out) {
  auto sequence = std::vector<order_id>{};
  auto rest = std::vector<order_view>{};
  for (auto& each : stored) {
    sequence.push_back(each.order);
    if (!has_order(out, each.order)) rest.push_back(view_of(std::move(each)));
  }
  std::ranges::move(booking_journeys(rest, schedule, limits), std::back_inserter(out.journeys));
  std::ranges::move(rest, std::back_inserter(out.orders));
  std::ranges::stable_sort(out.orders, {}, [&](order_view const& each) {
    return std::ranges::find(sequence, each.order);
  });
  std::ranges::stable_sort(out.journeys, {}, [](party_journey const& each) {
    return each.legs.front().route.current().from.at;
  });
  for (auto& each : out.orders) {
    if (each.replaces) each.replaces->booking = sequence.front();
  }
}

}  // namespace chepiao
