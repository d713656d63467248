#include <chrono>
#include <exception>
#include <limits>
#include <memory>
#include <stdexcept>
#include <utility>

#include "contract/booking.h"
#include "contract/bookings.h"
#include "contract/orders.h"
#include "identity/accounts/account_desk.h"
#include "identity/accounts/reach.h"
#include "notify/outbox/outbox.h"
#include "retail/trips/trip_feed.h"
#include "retail/trips/trip_list.h"
#include "server/common/caller.h"
#include "server/common/delay_minutes.h"
#include "server/common/guest_caller.h"
#include "server/contract/money.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/alternatives.h"
#include "server/v1/booking_json.h"
#include "server/v1/endpoints.h"

// An account's orders, bookings and trips, and the notices and the stream of their changes.

namespace chepiao::api::v1 {
namespace {

async_result<contract::rendered_json> get_own_order(request_context const& c) {
  auto const id = TRY(order_id_in_path(c));
  return find_order(c, id, c.caller).then([&c](order_view order) {
    return render_order(c, std::move(order));
  });
}

result<contract::Booking> get_own_booking(request_context const& c) {
  auto const booking = TRY(booking_in_path(c, c.caller, sales_channel::web));
  auto out = booking_json(c, booking);
  if (is_guest_caller(c.request.caller)) {
    if (auto const guest = c.accounts.accounts().profile_of(c.caller)) {
      (guest->address() == guest->email ? out.guest_email : out.guest_phone) = guest->address();
    }
    if (reach_of(c.accounts, c.outbox, c.caller).has_bounced) out.guest_email_bounced = true;
  }
  return out;
}

async_result<contract::JourneyAlternatives> list_own_alternatives(
    request_context const& c, contract::AlternativesQuery const& query) {
  auto booking = TRY(booking_in_path(c, c.caller));
  return quoted_alternatives(c, api_orders(c.sales), std::move(booking), query);
}

// fetch() throws std::invalid_argument for a cursor that it cannot read.
result<order_page> fetch_order_page(request_context const& c, auto const& fetch) {
  TRY(order_history(c).catch_up_to_show());
  try {
    return fetch();
  } catch (std::invalid_argument const&) {
    return refuse(refusal_code::invalid_field, "cursor");
  }
}

result<contract::Orders> order_page_json(request_context const& c, result<order_page> fetched) {
  auto page = TRY(std::move(fetched));
  return contract::Orders{.orders = render_orders(c, std::move(page.orders)),
                          .next_cursor = page.next};
}

result<contract::Orders> list_own_orders(request_context const& c,
                                         contract::ListOrdersQuery const& query) {
  auto const fetch = [&] {
    return c.orders.orders_of(c.caller, query.cursor.value_or(""), query.limit.as<std::size_t>());
  };
  return order_page_json(c, fetch_order_page(c, fetch));
}

result<order_page> trip_page(request_context const& c,
                             contract::TripsQuery const& query,
                             trips::trip_list& list,
                             trips::trip_unit unit) {
  auto const cursor = query.cursor.value_or("");
  auto const limit = query.limit.as<std::size_t>();
  return fetch_order_page(c, [&] {
    return query.when == "past" ? list.past(c.caller, c.time.now(), cursor, limit, unit)
                                : list.upcoming(c.caller, c.time.now(), cursor, limit, unit);
  });
}

result<contract::Bookings> list_own_bookings(request_context const& c,
                                             contract::TripsQuery const& query,
                                             trips::trip_list& list) {
  auto const page = TRY(trip_page(c, query, list, trips::trip_unit::booking));
  auto const convert = [&](stored_order const& each) {
    return booking_json(c, booking_from_store(c, c.orders.find_booking(each.order).value()));
  };
  return contract::Bookings{.bookings = contract::list_of(page.orders, convert),
                            .next_cursor = page.next};
}

class trip_event_stream final : public trips::trip_subscriber {
 public:
  explicit trip_event_stream(std::shared_ptr<http::event_stream> stream)
      : stream_{std::move(stream)} {}

  void notify() override { stream_->send("changed", "{}", ""); }
  bool is_open() const override { return stream_->open(); }
  void close() override { stream_->close(); }

 private:
  std::shared_ptr<http::event_stream> stream_;
};

// A stream that could miss changes is closed, so that its client reconnects.
void watch_trips(request_context const& c,
                 http::responder& client,
                 trips::trip_list& list,
                 trips::trip_feed& feed) {
  if (!feed.has_room(c.caller)) return client.respond(refused(refusal_code::too_many_streams));
  auto const stream = open_private_stream(c.accounts, c.request, client);
  if (!stream) return;
  auto subscribed = feed.subscribe(c.caller, std::make_shared<trip_event_stream>(stream));
  // This outlives the context.
  auto follow_existing_orders = [&list, &feed, &time = c.time, history = order_history(c),
                                 account = c.caller, subscription = std::move(subscribed), stream] {
    if (!history.catch_up()) return stream->close();
    try {
      feed.follow(*subscription, list.current(account, time.now()));
    } catch (std::exception const&) {
      stream->close();
      throw;  // the pool counts it
    }
  };
  if (!c.readers.run(urgency::browse, std::move(follow_existing_orders))) stream->close();
}

std::string_view notice_kind_name(notice_kind kind) {
  switch (kind) {
    case notice_kind::moved:
      return "moved";
    case notice_kind::refunded:
      return "refunded";
    case notice_kind::hold_ended:
      return "hold_ended";
    case notice_kind::waitlist_granted:
      return "waitlist_granted";
    case notice_kind::waitlist_ended:
      return "waitlist_ended";
    case notice_kind::reseated:
      return "reseated";
    case notice_kind::waived:
      return "waived";
    case notice_kind::schedule_changed:
      return "schedule_changed";
    case notice_kind::delayed:
      return "delayed";
    case notice_kind::platform_changed:
      return "platform_changed";
    case notice_kind::connection_missed:
      return "connection_missed";
    case notice_kind::not_running:
      return "not_running";
    case notice_kind::running_again:
      return "running_again";
  }
  std::unreachable();
}

contract::Notice order_notice_json(notice const& n) {
  auto const has_delay = n.kind == notice_kind::delayed || n.kind == notice_kind::connection_missed;
  auto const delay = std::chrono::ceil<std::chrono::minutes>(n.delay);
  return {.number = n.number,
          .at = {n.at, seconds{0}},
          .kind = notice_kind_name(n.kind),
          .order_id = to_text(n.order),
          .new_order_id = n.other.transform([](order_id id) { return to_text(id); }),
          .returned = contract::money(n.amount, n.money),
          .delay_minutes = contract::only_if(has_delay, late_minutes(delay)),
          .early_minutes = n.kind == notice_kind::delayed ? early_minutes(n.delay) : std::nullopt,
          .fee_free = contract::only_if(n.fee_free, true)};
}

// A cursor is the number of the last notice that was seen.
result<contract::Notices> list_order_notices(request_context const& c,
                                             contract::ListNoticesQuery const& query) {
  TRY(order_history(c).catch_up_to_show());
  auto const before = query.cursor.value_or(std::numeric_limits<std::int32_t>::max());
  auto const limit = query.limit.as<std::size_t>();
  auto const found = c.orders.notices_of(c.caller, before, limit);
  auto page = contract::Notices{.notices = contract::list_of(found, order_notice_json)};
  if (found.size() == limit) page.next_cursor = found.back().number;
  return page;
}

}  // namespace

void add_order_endpoints(endpoint_table& table, trips::trip_list& list, trips::trip_feed& feed) {
  table.add<op::getOrder>(get_own_order);
  table.add<op::listOrders>(list_own_orders);
  table.add<op::listNotices>(list_order_notices);
  table.add<op::getBooking>(get_own_booking);
  table.add<op::listAlternatives>(list_own_alternatives);
  table.add<op::listTrips>([&list](request_context const& c, contract::TripsQuery const& query) {
    return order_page_json(c, trip_page(c, query, list, trips::trip_unit::order));
  });
  table.add<op::listBookings>([&list](request_context const& c, contract::TripsQuery const& query) {
    return list_own_bookings(c, query, list);
  });
  table.add_callback<op::watchTrips>(
      [&list, &feed](request_context const& c, reply_to const& client) {
        watch_trips(c, *client, list, feed);
      });
}

}  // namespace chepiao::api::v1
