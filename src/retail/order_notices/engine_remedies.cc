#include "retail/order_notices/engine_remedies.h"

#include <algorithm>
#include <cstddef>
#include <future>
#include <map>
#include <utility>
#include <vector>

#include "platform/base/await_result.h"

namespace chepiao {

namespace {

void add_unserved_ends(std::vector<leg_end>& out, departure_view const& run, leg_facts const& leg) {
  if (!run.route || run.runs_from == run.runs_to) return;
  auto const first = std::size_t{std::to_underlying(run.runs_from)};
  auto const segments = std::to_underlying(run.runs_to) - first;
  auto const stops = std::span{run.route->run.stops};
  auto const check = [&](leg_end const& end, std::size_t from, bool itinerary_stop::* is_open) {
    auto const is_it = [&](auto const& each) { return each.station.id == end.station.id; };
    auto const serves = [&](itinerary_stop const& each) { return is_it(each) && each.*is_open; };
    if (std::ranges::none_of(stops.subspan(from, segments), serves) &&
        std::ranges::none_of(out, is_it)) {
      out.push_back(end);
    }
  };
  check(leg.from, first, &itinerary_stop::boards);
  check(leg.to, first + 1, &itinerary_stop::alights);
}

// If a departure cannot be read, its emails only say that it can no longer carry the passenger.
void add_unserved_stops(pipeline& sales,
                        booking_update& update,
                        std::map<departure_id, departure_view>& known) {
  for (auto const& news : update.news) {
    auto const is_kept = news.is_kept && news.kind == outbound::letter_kind::not_running;
    if (news.kind != outbound::letter_kind::train_cancelled && !is_kept) continue;
    auto const& order = update.order(news.order);
    for (auto const i : ticket_indices(news.tickets)) {
      auto const id = order.tickets.at(i).departure;
      if (!known.contains(id)) {
        known[id] = await_result<departure_view>([&](auto done) {
                      sales.find_departure(id, std::move(done));
                    }).value_or(departure_view{});
      }
      if (auto const& route = order.routes.at(i); route.status.cancelled) {
        add_unserved_ends(update.unserved, known[id], route.current());
      }
      if (auto const& run = known[id];
          run.route && update.run_ends.empty() && !update.unserved.empty()) {
        update.run_ends = {run.route->run.stops.at(std::to_underlying(run.runs_from)).station,
                           run.route->run.stops.at(std::to_underlying(run.runs_to)).station};
      }
    }
  }
}

}  // namespace

result<void> add_remedies(pipeline& sales, std::span<booking_update* const> updates) {
  auto departures = std::map<departure_id, departure_view>{};
  for (auto* const update : updates) {
    add_unserved_stops(sales, *update, departures);
  }
  // Each round waits for one flush, and a hold waits behind at most one round.
  constexpr auto kReadsPerRound = std::size_t{16};
  while (!updates.empty()) {
    auto const count = std::min(updates.size(), kReadsPerRound);
    auto answers = std::vector<std::future<result<booking_view>>>{};
    answers.reserve(count);
    for (auto const* const update : updates.first(count)) {
      auto answer = std::promise<result<booking_view>>{};
      answers.push_back(answer.get_future());
      sales.find_booking(update->news.front().order,
                         [promise = std::move(answer)](result<booking_view> found) mutable {
                           promise.set_value(std::move(found));
                         });
    }
    for (auto i = std::size_t{0}; i < count; ++i) {
      auto found = answers[i].get();
      if (found) {
        updates[i]->use_engine_view(*std::move(found));
      } else if (found.error().code != refusal_code::unknown_order) {
        return std::unexpected{found.error()};
      }
    }
    updates = updates.subspan(count);
  }
  return {};
}

}  // namespace chepiao
