#include <algorithm>
#include <cstdint>
#include <deque>
#include <iterator>
#include <string_view>
#include <utility>

#include "agency/tasks/money_desk.h"
#include "agency/tasks/reading_room.h"
#include "agency/tasks/where.h"
#include "platform/db/values.h"

// money_desk::visit_moves().

namespace chepiao::bureau {
namespace {

// A top-up's remark ends with its id; after an erasure has deleted that, its time tells the method.
// A change that was passed on is followed, after its entry, by its opposite.
constexpr auto kFundsMoves = std::string_view{
    "SELECT id, at, user, amount, task, why, staff, CASE WHEN why = 0 AND staff = 0 THEN"
    " coalesce((SELECT t.method FROM funds_remarks r JOIN top_ups t"
    " ON t.id = substr(r.remark, length(r.remark) - 31) WHERE r.user = c.user"
    " AND r.request = c.request),"
    " (SELECT method FROM top_ups t WHERE t.paid_at >= c.at AND t.user = c.user"
    " ORDER BY paid_at LIMIT 1), '') ELSE '' END"
    " FROM funds_changes c WHERE id > ? AND at >= ? AND at < ? AND user <> staff AND NOT EXISTS"
    " (SELECT 1 FROM funds_changes o WHERE o.id = c.id + 2 AND o.user = c.staff"
    " AND o.staff = c.staff AND o.amount = -c.amount) ORDER BY id"};
static_assert(std::to_underlying(agency::change_funds::reason::recharge) == 0);

constexpr auto kTaskMoves = std::string_view{
    "SELECT id, at, user, -amount, task, to_fund FROM entries"
    " WHERE id > ? AND at >= ? AND at < ? AND from_fund = 1 AND to_fund <> 0 ORDER BY at, id"};
static_assert(std::to_underlying(agency::fund::cash) == 0 &&
              std::to_underlying(agency::fund::held) == 1);

ledger_move funds_move_in(sql::statement const& row) {
  auto out = ledger_move{};
  auto why = agency::change_funds::reason{};
  read_row(row, out.id, out.at, out.user, out.amount, out.task, why, out.staff, out.provider);
  out.other = agency::source_of(why);
  return out;
}

ledger_move task_move_in(sql::statement const& row) {
  auto out = ledger_move{};
  read_row(row, out.id, out.at, out.user, out.amount, out.task, out.other);
  return out;
}

// The rows of one query, read a page at a time.
struct move_pages {
  std::string_view query;
  ledger_move (*read)(sql::statement const&);
  instant from;
  instant until;
  std::uint64_t after = 0;
  bool is_at_end = false;
  std::deque<ledger_move> rows{};

  ledger_move const* peek(reading_room& room) {
    if (rows.empty() && !is_at_end) {
      auto found = room.with([&](sql::connection& db) {
        return rows_of<ledger_move>(db, query, kPageMax, read, after, from, until);
      });
      is_at_end = found.size() < kPageMax;
      std::ranges::move(found, std::back_inserter(rows));
      if (!rows.empty()) {
        after = rows.back().id;
        from = rows.back().at;
      }
    }
    return rows.empty() ? nullptr : &rows.front();
  }
};

}  // namespace

void money_desk::visit_moves(instant from,
                             instant until,
                             std::function<void(ledger_move const&)> const& visit) const {
  auto funds = move_pages{kFundsMoves, funds_move_in, from, until};
  auto tasks = move_pages{kTaskMoves, task_move_in, from, until};
  for (;;) {
    auto const* const change = funds.peek(room_);
    auto const* const charge = tasks.peek(room_);
    if (change == nullptr && charge == nullptr) return;
    auto& next =
        charge == nullptr || (change != nullptr && change->id < charge->id) ? funds : tasks;
    visit(next.rows.front());
    next.rows.pop_front();
  }
}

}  // namespace chepiao::bureau
