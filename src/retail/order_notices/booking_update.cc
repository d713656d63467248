#include "retail/order_notices/booking_update.h"

#include <algorithm>
#include <array>
#include <set>
#include <stdexcept>
#include <utility>

#include "catalog/timetable/service_mode.h"
#include "sales/journeys/journeys.h"
#include "sales/read_model/funding.h"
#include "sales/read_model/order_view.h"

namespace chepiao {
namespace {

auto news_rank(order_news const& news) {
  using kind = outbound::letter_kind;
  constexpr auto kOrder = std::array{
      kind::train_cancelled, kind::order_moved,  kind::order_ticketed,    kind::seats_found,
      kind::order_refunded,  kind::not_running,  kind::connection_missed, kind::schedule_changed,
      kind::running_again,   kind::train_delayed};
  return std::ranges::find(kOrder, news.kind) - kOrder.begin();
}

}  // namespace

order_view const& booking_update::order(order_id id) const {
  auto const found = std::ranges::find(booking.orders, id, &order_view::order);
  if (found == booking.orders.end()) {
    throw std::out_of_range{"the booking lacks order " + to_text(id)};
  }
  return *found;
}

std::optional<transport_mode> booking_update::common_mode(timetable const& schedule) const {
  auto modes = std::set<transport_mode>{};
  auto const add = [&](auto const& legs) {
    for (auto const& leg : legs) {
      modes.insert(mode_of(schedule, leg.departure.service));
    }
  };
  for (auto const& each : booking.orders) {
    add(each.tickets);
    if (each.waits_for) add(each.waits_for->wishes);
  }
  return modes.size() == 1 ? std::optional{*modes.begin()} : std::nullopt;
}

bool booking_update::may_have_remedies() const {
  return std::ranges::any_of(booking.journeys, [](party_journey const& journey) {
    return std::ranges::any_of(journey.legs, [](journey_leg const& leg) {
      return leg.state != leg_state::valid || leg.route.fee_free;
    });
  });
}

// The engine may have newer orders than the store, and may have forgotten older ones.
void booking_update::use_engine_view(booking_view live) {
  for (auto& each : live.orders) {
    auto const known = std::ranges::find(booking.orders, each.order, &order_view::order);
    (known == booking.orders.end() ? booking.orders.emplace_back() : *known) = std::move(each);
  }
  booking.journeys = std::move(live.journeys);
}

booking_update update_of(stored_booking const& stored,
                         std::vector<order_news> news,
                         catalog_snapshot const& catalog) {
  // The news of what a reversal has ended says that there was one.
  if (std::ranges::any_of(news, [](auto const& n) { return n.is_reversal && !n.payment; })) {
    std::erase_if(news, [](auto const& n) { return n.is_reversal && n.payment; });
  }
  std::ranges::stable_sort(news, {}, news_rank);
  auto out = booking_update{.booking = {},
                            .money = stored.money,
                            .news = std::move(news),
                            .prices = catalog.content.prices,
                            .rules = catalog.content.rules,
                            .products = catalog.products};
  out.booking.orders.reserve(stored.orders.size());
  for (auto const& each : stored.orders) {
    out.booking.orders.push_back(view_of(each));
    if (each.replaces) {
      out.reclaimed[each.order] = std::max(each.replaces->reclaimed, minor_units{});
    }
  }
  auto returned = minor_units{};
  for (auto const& each : out.news) {
    if (!each.payment && each.credit == voucher_id{}) returned += each.amount;
  }
  out.split = refund_split(stored, out.news.front().at, returned);
  for (auto const& each : out.split) {
    if (is_replacement_voucher(stored, each.source.voucher)) {
      out.new_vouchers.push_back(each.source.voucher);
    }
  }
  if (auto const refunds = refunds_of(stored)) {
    out.is_due_at_counter = refunds->due_at_counter > minor_units{};
  }
  out.booking.journeys = booking_journeys(out.booking.orders, catalog.schedule(), catalog.limits);
  return out;
}

}  // namespace chepiao
