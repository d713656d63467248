#include "server/console/departures/chart_text.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <iterator>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/timetable/position.h"
#include "platform/base/order_reference.h"
#include "platform/text/json_text.h"
#include "sales/quota/quota_policies.h"
#include "server/common/place_class_text.h"
#include "server/common/wire_names.h"
#include "server/console/departures/board_text.h"

namespace chepiao::api {
namespace {

// In the order of their enums.
constexpr auto kChartStates = std::to_array<std::string_view>({"held", "sold", "checked_in"});
constexpr auto kChartChannels = std::to_array<std::string_view>({"web", "counter", "agency"});

class chart_writer {
 public:
  chart_writer(departure_chart const& chart, chart_context const& context)
      : chart_{chart}, departure_{chart.departure}, with_{context} {}

  std::string write() && {
    out_ = "{\"departure\":";
    append_board_entry(
        out_, {departure_, departure_.is_cancelled() ? stop_index{} : departure_.runs_from},
        with_.now);
    add(R"(,"up_to_date":{},"operable":{},"settled":{})", with_.is_up_to_date, is_operable(),
        std::ranges::none_of(chart_.tickets, &chart_ticket::is_lost));
    text("formation", chart_.coaches != nullptr ? chart_.coaches->name : departure_.formation);
    out_ += ",\"stops\":[";
    for (auto i = std::uint16_t{0}; i < departure_.stops; ++i) {
      out_ += i == 0 ? "" : ",";
      append_board_stop(out_, departure_, stop_index{i});
    }
    out_ += ']';
    list("classes", departure_.classes, [&](class_occupancy const& each) {
      add(R"({{"seats":{},"sold":[{}])", each.seats, fmt::join(each.sold, ","));
      append_class(out_, with_.schedule, each.place_class);
      out_ += '}';
    });
    coaches();
    list("tickets", chart_.tickets, [&](chart_ticket const& each) { ticket(each); });
    list("blocks", departure_.blocks, [&](seat_block const& each) {
      ride(each);
      text("coach", each.coach);
      text("seat", each.label);
      out_ += '}';
    });
    list("waitlist", chart_.waitlist, [&](chart_waitlist_entry const& each) { wish(each); });
    quota();
    out_ += '}';
    return std::move(out_);
  }

 private:
  // As the routes that change a departure decide it.
  bool is_operable() const {
    auto const last = stop_index{static_cast<std::uint16_t>(departure_.stops - 1)};
    return with_.schedule.runs(departure_.id) && !departure_.is_cancelled() &&
           !departure_.is_closed &&
           (departure_.is_opened || departure_.arrives_at(last) > with_.now);
  }

  void coaches() {
    if (chart_.coaches == nullptr) {
      return;
    }
    using placed_seat = std::pair<seat const*, place_class_id>;
    auto by_coach = std::vector<std::vector<placed_seat>>(chart_.coaches->coaches.size());
    for (auto const& of : chart_.coaches->classes) {
      for (auto const& each : of.seats) {
        by_coach.at(each.coach).emplace_back(&each, of.place_class);
      }
    }
    auto index = std::size_t{0};
    list("coaches", chart_.coaches->coaches, [&](coach const& each) {
      out_ += "{\"coach\":";
      append_quoted(out_, each.number);
      list("seats", by_coach[index++], [&](placed_seat const& placed) {
        add(R"({{"position":"{}")", text_of(placed.first->position));
        text("seat", placed.first->label);
        class_code(placed.second);
        out_ += '}';
      });
      out_ += '}';
    });
  }

  void ticket(chart_ticket const& each) {
    auto const& t = each.ticket;
    ride(t);
    order(each.id.order);
    add(R"(,"ticket_id":"{}","status":"{}","place":"{}","passenger_type":"{}","channel":"{}",)"
        R"("test":{},"lost":{})",
        to_text(each.id), kChartStates.at(position(each.state)), text_of(t.place), text_of(t.type),
        kChartChannels.at(position(each.channel)), each.is_test, each.is_lost);
    text("coach", t.coach);
    text("seat", t.label);
    class_code(t.place_class);
    out_ += '}';
  }

  void wish(chart_waitlist_entry const& each) {
    ride(each.wish);
    order(each.order);
    class_code(each.wish.place_class);
    add(R"(,"passengers":{},"accepts_standing":{},"paid_at":)", each.passengers,
        each.wish.standing);
    append_time(out_, each.paid_at, with_.schedule.operator_offset(each.paid_at));
    out_ += ",\"closes_at\":";
    append_time(out_, each.wish.closes_at, with_.schedule.operator_offset(each.wish.closes_at));
    out_ += '}';
  }

  // Quotas are those of the catalog in force, so they say nothing about a departure that is over or
  // has other stops.
  void quota() {
    auto const* const train = with_.schedule.find(departure_.id.service);
    if (with_.quotas == nullptr || train == nullptr || train->calls.size() != departure_.stops ||
        departure_.is_cancelled() || phase_of(departure_, with_.now) == departure_phase::finished) {
      return;
    }
    auto const& book = with_.quotas->book();
    auto const plan = book.plan_for(with_.schedule, *train, departure_.id.day);
    if (!plan) {
      return;
    }
    add(R"(,"quota":{{"bid_prices":{})", book.uses_bid_prices(*train, departure_.id.day));
    text("name", plan->name);
    list("protections", plan->protections, [&](protection const& each) { rule(each, book); });
    out_ += '}';
  }

  void rule(protection const& p, quota_book const& book) {
    auto const last = stop_index{static_cast<std::uint16_t>(departure_.stops - 1)};
    auto const until_departure = std::chrono::ceil<seconds>(departure_.departs_at({}) - with_.now);
    ride(p.part.value_or(stretch{stop_index{}, last}));
    add(R"(,"segments_min":{})", p.segments_min);
    list("boards_at", p.boards_at, [&](stop_index stop) { add("{}", position(stop)); });
    auto channels = std::vector<std::string_view>{};
    for (auto i = std::size_t{0}; ~p.channels != 0 && i < book.channels().size(); ++i) {
      if ((p.channels >> i & 1U) != 0) {
        channels.emplace_back(book.channels()[i]);
      }
    }
    list("channels", channels, [&](std::string_view name) { append_quoted(out_, name); });
    auto classes = departure_.classes;
    std::erase_if(classes, [&](class_occupancy const& each) {
      return p.place_class && *p.place_class != each.place_class;
    });
    list("seats", classes, [&](class_occupancy const& each) {
      add(R"({{"planned":{},"now":{})", kept_seats(p, each.seats, seconds::max()),
          kept_seats(p, each.seats, until_departure));
      class_code(each.place_class);
      out_ += '}';
    });
    list("releases", p.releases, [&](release_step const& step) {
      add(R"({{"minutes_before":{},"left_permille":{}}})", step.before.count() / 60,
          step.left_permille);
    });
    out_ += '}';
  }

  // Opens an object.
  template <typename Ride>
  void ride(Ride const& r) {
    add(R"({{"from":{},"to":{})", position(r.from), position(r.to));
  }

  void order(order_id id) {
    add(R"(,"order_id":"{}","reference":"{}")", to_text(id), to_text(reference_of(id)));
  }

  void class_code(place_class_id id) {
    auto const& classes = with_.schedule.place_classes;
    text("class",
         position(id) < classes.size() ? std::string_view{classes[position(id)].code} : "");
  }

  void text(std::string_view name, std::string_view value) {
    add(R"(,"{}":)", name);
    append_quoted(out_, value);
  }

  template <typename Items, typename Write>
  void list(std::string_view name, Items const& items, Write const& write_item) {
    add(R"(,"{}":[)", name);
    for (auto const& each : items) {
      out_ += out_.back() == '[' ? "" : ",";
      write_item(each);
    }
    out_ += ']';
  }

  template <typename... Values>
  void add(fmt::format_string<Values...> pattern, Values&&... values) {
    fmt::format_to(std::back_inserter(out_), pattern, std::forward<Values>(values)...);
  }

  departure_chart const& chart_;
  departure_record const& departure_;
  chart_context const& with_;
  std::string out_;
};

}  // namespace

std::string chart_text(departure_chart const& chart, chart_context const& context) {
  return chart_writer{chart, context}.write();
}

}  // namespace chepiao::api
