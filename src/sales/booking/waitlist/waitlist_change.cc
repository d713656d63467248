#include "sales/booking/waitlist/waitlist_change.h"

#include <algorithm>
#include <map>
#include <utility>

#include "sales/booking/state/recorded_route.h"

namespace chepiao {
namespace {

// A cut-off before boarding moves with the train. A named moment stays, unless that is too late.
instant moved_cut_off(waitlist_limits const& limits,
                      instant closes_at,
                      instant boarded,
                      instant boards,
                      instant now) {
  auto const before = boarded - closes_at;
  // A request for a late train may end later than any cut-off before the scheduled time.
  auto const latest =
      std::min(closes_at, boards - std::min<milliseconds>(before, limits.cut_offs.front()));
  auto const is_relative = std::ranges::find(limits.cut_offs, before) != limits.cut_offs.end();
  return is_relative && boards - before > now ? boards - before : latest;
}

bool has_room_for(new_course const& course, waiting_wish const& wish) {
  auto const of_class = std::ranges::find(course.classes, wish.place_class,
                                          &departure_opened::class_stock::place_class);
  return of_class != course.classes.end() && of_class->seats >= wish.prices.size();
}

waiting_wish followed_wish(waitlist_limits const& limits,
                           departure_row const& row,
                           new_course const& course,
                           waiting_wish wish,
                           instant now) {
  wish.departure = course.id;
  auto const stops =
      wish.closes_at > now ? course.follow(*row.route.run, {wish.from, wish.to}) : std::nullopt;
  if (!stops || (course.has_other_coaches && !has_room_for(course, wish))) {
    // It is shown by its leg, and any stops of the new route will do.
    wish.from = stop_index{0};
    wish.to = stop_index{1};
    wish.closes_at = std::min(wish.closes_at, now);
    return wish;
  }
  auto leg = course.leg(*stops);
  auto const boarded = recorded_departure(row, wish.from);
  wish.closes_at = std::max(now, moved_cut_off(limits, wish.closes_at, boarded, leg.from.at, now));
  wish.from = stops->from;
  wish.to = stops->to;
  wish.boards_after = course.boards_after(stops->from);
  wish.leg = std::move(leg);
  return wish;
}

bool is_servable(departure_row const* row, waiting_wish const& wish, instant now) {
  if (row == nullptr) {
    return wish.closes_at > now;
  }
  auto const of_class = row->stock ? row->stock->class_position(wish.place_class) : std::nullopt;
  return wish.closes_at > now && row->carries(wish.from, wish.to) && of_class &&
         row->stock->seats_in(*of_class) >= wish.prices.size();
}

bool waits_elsewhere(book const& b, waiting_row const& request, departure_id here, instant now) {
  return request.added || std::ranges::any_of(request.wishes, [&](waiting_wish const& wish) {
           return wish.departure != here && is_servable(b.find(wish.departure), wish, now);
         });
}

}  // namespace

waitlist_change change_waitlist(book const& b,
                                waitlist_limits const& limits,
                                changed_departure const& changed,
                                new_course const* course,
                                instant now) {
  auto const& row = *b.find(changed.id);
  auto out = waitlist_change{};
  auto keeps_a_wish = std::map<std::uint32_t, bool>{};  // by order slot
  for (auto const [slot, index] : changed.wishes) {
    auto const& o = b.order(slot);
    if (o.status != order_status::init && o.status != order_status::paid) {
      continue;
    }
    auto const& wish = b.waitlist().find(slot)->wishes[index];
    auto stays = false;
    if (course != nullptr) {
      auto becomes = followed_wish(limits, row, *course, wish, now);
      stays = becomes.closes_at > now;
      out.is_retimed =
          out.is_retimed || (stays && wish.leg && !is_same_journey(*wish.leg, *becomes.leg));
      out.updates.push_back({.order = o.id, .wish = index, .becomes = std::move(becomes)});
    }
    if (is_servable(&row, wish, now)) {
      keeps_a_wish[slot] |= stays;
    }
  }
  for (auto const& [slot, keeps] : keeps_a_wish) {
    ++out.waiting;
    out.lost += keeps ? 0 : 1;
    if (!keeps && !waits_elsewhere(b, *b.waitlist().find(slot), changed.id, now)) {
      out.ended.push_back(b.order(slot).id);
    }
  }
  return out;
}

std::vector<event> cut_waitlist(book const& b, departure_id id, stretch runs, instant now) {
  auto out = std::vector<event>{};
  b.waitlist().visit_rows([&](std::uint32_t slot, waiting_row const& request) {
    auto const& o = b.order(slot);
    if (!request.queued && o.status != order_status::init) return;
    auto keeps = false;
    auto loses = false;
    for (auto const& wish : request.wishes) {
      if (wish.departure == id && is_servable(b.find(id), wish, now)) {
        (runs.from <= wish.from && wish.to <= runs.to ? keeps : loses) = true;
      }
    }
    if (loses && !keeps && !waits_elsewhere(b, request, id, now)) {
      out.emplace_back(order_cancelled{.order = o.id, .cause = refund_cause::disruption});
    } else if (loses && request.queued) {
      out.emplace_back(order_affected{
          .order = o.id, .change = order_change::not_running, .tickets = {}, .fee_free = {}});
    }
  });
  return out;
}

std::vector<order_affected> waitlist_notices(book const& b,
                                             departure_row const& row,
                                             departure_status const& next,
                                             instant now) {
  auto changes = std::map<std::uint32_t, order_change>{};  // by order slot
  auto const most_people = [&](wished_stretch const& part) {
    auto const will_serve =
        row.carries(part.from, part.to) && !next.skips_either(part.from, part.to);
    return will_serve == row.serves(part.from, part.to) ? 0 : book::kTicketsPerOrderMax;
  };
  b.waitlist().visit_kinds(row.id, most_people,
                           [&](wished_stretch const& part, waiting_kind const& kind,
                               std::span<place_in_line const> all) {
                             if (kind.closes_at <= now) return;
                             for (auto const& each : all) {
                               changes.emplace(each.order, row.serves(part.from, part.to)
                                                               ? order_change::not_running
                                                               : order_change::running_again);
                             }
                           });
  auto out = std::vector<order_affected>{};
  out.reserve(changes.size());
  for (auto const& [slot, change] : changes) {
    out.push_back({.order = b.order(slot).id, .change = change, .tickets = {}, .fee_free = {}});
  }
  return out;
}

}  // namespace chepiao
