#include "sim/catalog/view_check.h"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sales/read_model/order_view.h"
#include "sim/demand.h"
#include "sim/journal_fold.h"

namespace chepiao::sim::catalog {
namespace {

leg_status status_of(modelled_run const& run, held_ticket const& t) {
  return {.cancelled = !run.carries(t.from, t.to) || run.status.skips_either(t.from, t.to),
          .departure_delay = run.status.delay_at(t.from),
          .arrival_delay = run.status.arrival_delay_at(t.to),
          .departure_platform = run.status.platform_at(t.from),
          .arrival_platform = run.status.platform_at(t.to)};
}

// `shown` is an order_view or a stored_order.
void check_tickets(sales_state const& sales, auto const& shown, char const* by) {
  auto const id = shown.order;
  auto const& tickets = sales.orders.at(id).tickets;
  demand(shown.tickets.size() == tickets.size() && shown.routes.size() == tickets.size(),
         "{} shows other tickets for {}", by, id);
  for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
    auto const& t = tickets[i];
    auto const& route = shown.routes[i];
    auto const& held = shown.tickets[i];
    demand(route.sold == t.sold, "{} shows {} as sold for another journey", by, id);
    demand(is_same_journey(route.current(), t.latest) &&
               route.changed.has_value() != is_same_journey(t.sold, t.latest),
           "{} shows another change of {}", by, id);
    demand(held.price == t.held.price && held.place == t.held.place &&
               (t.held.place != ticket_place::seat ||
                (held.coach == t.held.coach && held.label == t.held.label)),
           "{} shows another price or seat for {}", by, id);
    if (t.is_live && t.held.place != ticket_place::none) {
      auto const& run = sales.runs[t.run];
      demand(held.departure == run.id && held.from == t.held.from && held.to == t.held.to,
             "{} shows {} on another departure or other stops", by, id);
      demand(route.status == status_of(run, t.held), "{} shows another status for {}", by, id);
      demand(route.fee_free == t.is_fee_free, "{} is wrong about the fees of {}", by, id);
    }
  }
}

void check_counts(sales_state const& sales, modelled_run const& run, free_counts const& counts) {
  demand(counts.segments() + 1U == run.train.stops.size(), "readers see other stops of {}", run.id);
  auto const status = counts.status();
  demand((status ? *status : departure_status{}) == run.status, "readers see another status of {}",
         run.id);
  for (auto c = std::uint8_t{0}; c < kClasses; ++c) {
    auto const taken = sales.taken_segments(run, place_class_id{c});
    for (auto from = std::uint16_t{0}; from < counts.segments(); ++from) {
      for (auto to = static_cast<std::uint16_t>(from + 1); to <= counts.segments(); ++to) {
        auto const shown =
            counts.free(place_class_id{c}, stop_index{from}, stop_index{to}).value_or(0);
        auto const free = count_free(taken, stop_index{from}, stop_index{to});
        demand(shown == free,
               "readers see {} free seats of {} from stop {} to {}, but there are {}", shown,
               run.id, from, to, free);
      }
    }
  }
}

bool has_free_seats(free_counts const& counts) {
  for (auto c = std::uint8_t{0}; c < kClasses; ++c) {
    for (auto at = std::uint16_t{0}; at < counts.segments(); ++at) {
      if (counts.free(place_class_id{c}, stop_index{at}, static_cast<stop_index>(at + 1))
              .value_or(0) > 0) {
        return true;
      }
    }
  }
  return false;
}

// In all that journeys and money are derived from.
bool is_same_order(order_view const& a, order_view const& b) {
  // The store keeps no credit for a change that ended unpaid.
  auto const is_abandoned =
      a.status == order_status::cancelled || a.status == order_status::expired;
  return a.status == b.status && a.refunded == b.refunded && a.changed == b.changed &&
         a.returned == b.returned && a.booking() == b.booking() &&
         (is_abandoned || (a.due == b.due && a.replaces == b.replaces)) && a.promo == b.promo &&
         a.routes == b.routes &&
         std::ranges::equal(a.tickets, b.tickets, {}, &held_ticket::place, &held_ticket::place);
}

}  // namespace

void check_orders(model const& expected, engine const& machine) {
  auto const& sales = expected.state();
  for (auto const& [id, order] : sales.orders) {
    if (auto const shown = machine.find_order(id)) {
      check_tickets(sales, *shown, "the engine");
    } else {
      demand(std::ranges::none_of(order.tickets,
                                  [&](modelled_ticket const& t) {
                                    return t.is_live && !sales.runs[t.run].is_closed;
                                  }),
             "the engine has lost {}", id);
    }
  }
}

void check_published(model const& expected, availability const& published) {
  auto const& sales = expected.state();
  auto const& in_force = expected.in_force();
  for (auto n = std::uint32_t{0}; n < in_force.services.size(); ++n) {
    for (auto day = 0; day < kDays; ++day) {
      auto const id = departure_id{.service = service_id{n}, .day = first_day() + day};
      auto const* const run = sales.find(id);
      auto const* const counts = published.find(id);
      auto const* const train = in_force.running(id);
      if (run == nullptr || run->is_closed) {
        demand(counts == nullptr, "readers see counts of {}, which is not open", id);
      } else if (train != nullptr && train->stops == run->train.stops &&
                 !run->has_older_coaches(in_force)) {
        demand(counts != nullptr, "readers see all seats of {} as free", id);
        if (train->number == run->train.number || run->is_cancelled()) {
          check_counts(sales, *run, *counts);
        } else {  // it had set out when it got another number, and is not sold any more
          demand(!has_free_seats(*counts), "readers see free seats of {}, which is off sale", id);
        }
      }
    }
  }
}

void read_model_check::check_booking(sales_state const& sales, order_id id) {
  auto const stored = store_.find_booking(id).value_or(stored_booking{});
  auto const& members = sales.bookings.at(sales.orders.at(id).booking);
  demand(std::ranges::is_permutation(stored.orders, members, {}, &stored_order::order) &&
             stored.orders.front().order == members.front(),
         "the read model has other orders in the booking of {}", id);
  auto sums = std::map<money_move, std::int64_t>{};
  for (auto const& line : stored.money) {
    sums[line.what] += count(line.amount);
  }
  auto const totals = sales.totals_of(id);
  demand(sums[money_move::paid] - sums[money_move::returned] == totals.kept &&
             sums[money_move::fee] == totals.fees,
         "the money history of {} does not add up", id);
}

void read_model_check::check_changes(model const& expected,
                                     engine const& machine,
                                     journal::log& log) {
  catch_up(store_, log);
  for (auto const& [id, order] : expected.state().orders) {
    auto live = machine.find_order(id);
    if (!live || is_same_order(*live, compared_[id]) || !machine.find_order(order.booking)) {
      continue;
    }
    auto stored = store_.find(id);
    demand(stored && is_same_order(*live, view_of(*std::move(stored))),
           "the engine and the read model differ about {}", id);
    check_booking(expected.state(), id);
    compared_[id] = *std::move(live);
  }
}

void read_model_check::check_all(model const& expected, journal::log& log) {
  catch_up(store_, log);
  for (auto const& [id, members] : expected.state().bookings) {
    check_booking(expected.state(), id);
  }
  auto accounts = std::set<account_id>{};
  for (auto const& [id, order] : expected.state().orders) {
    auto const shown = store_.find(id);
    demand(shown.has_value(), "the read model lacks {}", id);
    check_tickets(expected.state(), *shown, "the read model");
    accounts.insert(order.account);
  }
  auto notices = std::map<order_id, std::size_t>{};
  for (auto const account : accounts) {
    auto before = std::numeric_limits<std::int64_t>::max();
    for (auto page = store_.notices_of(account, before, 100); !page.empty();
         page = store_.notices_of(account, before, 100)) {
      for (auto const& one : page) {
        notices[one.order] += one.kind == notice_kind::schedule_changed ? 1 : 0;
      }
      before = page.back().number;
    }
  }
  for (auto const& [id, order] : expected.state().orders) {
    demand(notices[id] == order.schedule_notices,
           "the read model has {} notices for {} instead of {}", notices[id], id,
           order.schedule_notices);
  }
}

}  // namespace chepiao::sim::catalog
