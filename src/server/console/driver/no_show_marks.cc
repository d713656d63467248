#include "server/console/driver/no_show_marks.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <utility>

#include "back_office/drivers/no_shows.h"
#include "platform/base/await_result.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao::api::console {
namespace {

result<std::vector<boarding_view>> boarding_of(request_context const& c, departure_id id) {
  return TRY(await_result<departure_view>(
                 [&](auto done) { c.sales.find_boarding(id, std::move(done)); }))
      .boarding;
}

}  // namespace

std::vector<bool> no_shows_in(request_context const& c, std::span<boarding_view const> boarding) {
  auto tickets = std::vector<ticket_id>{};
  for (auto const& each : boarding) {
    tickets.push_back(each.ticket);
    std::ranges::copy(each.moved_from, std::back_inserter(tickets));
  }
  auto const marked = no_shows_among(c.records, tickets);
  auto const is_marked = [&](ticket_id id) { return marked.contains(to_text(id)); };
  auto out = std::vector<bool>{};
  for (auto const& each : boarding) {
    out.push_back(!each.checked_in &&
                  (is_marked(each.ticket) || std::ranges::any_of(each.moved_from, is_marked)));
  }
  return out;
}

result<void> clear_inherited_no_show(request_context const& c,
                                     departure_id departure,
                                     ticket_id ticket) {
  auto const boarding = TRY(boarding_of(c, departure));
  auto const found = std::ranges::find(boarding, ticket, &boarding_view::ticket);
  if (found == boarding.end()) return {};
  for (auto const each : found->moved_from) {
    set_no_show(c.records, each, false);
  }
  return {};
}

result<std::vector<order_id>> absent_orders(request_context const& c, departure_id id) {
  auto const boarding = TRY(boarding_of(c, id));
  auto const no_shows = no_shows_in(c, boarding);
  auto is_absent = std::map<order_id, bool>{};
  for (auto i = std::size_t{0}; i < boarding.size(); ++i) {
    auto& all = is_absent.try_emplace(boarding[i].ticket.order, true).first->second;
    all = all && no_shows[i];
  }
  auto out = std::vector<order_id>{};
  for (auto const& [order, all] : is_absent) {
    if (all) out.push_back(order);
  }
  return out;
}

}  // namespace chepiao::api::console
