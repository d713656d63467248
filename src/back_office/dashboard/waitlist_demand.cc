#include "back_office/dashboard/waitlist_demand.h"

#include <map>
#include <memory>
#include <variant>

#include "platform/db/values.h"

namespace chepiao {
namespace {

constexpr auto kWaitlistSchema = R"sql(
CREATE TABLE waitlist_members (
  order_id    TEXT    PRIMARY KEY,
  passengers  INTEGER NOT NULL,
  queued      INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE waitlist_total (
  orders      INTEGER NOT NULL,
  passengers  INTEGER NOT NULL
) STRICT;
INSERT INTO waitlist_total VALUES (0, 0);
)sql";

// Keeps the live waitlist orders in memory, as the engine does, so that the events of all other
// orders cost one lookup in a small map.
class waitlist_size_fold final : public reporting_fold {
 public:
  explicit waitlist_size_fold(sql::connection& db)
      : save_{db.prepare("INSERT OR REPLACE INTO waitlist_members VALUES (?, ?, ?)")},
        erase_{db.prepare("DELETE FROM waitlist_members WHERE order_id = ?")},
        add_to_total_{db.prepare(
            "UPDATE waitlist_total SET orders = orders + ?, passengers = passengers + ?")} {
    auto rows = db.prepare("SELECT order_id, passengers, queued FROM waitlist_members");
    while (rows.step()) {
      live_[parse_order_id(rows.text(0)).value_or(order_id{})] = {rows.integer(1),
                                                                  rows.integer(2) != 0};
    }
  }

  void apply(std::uint64_t, record const& decided) override {
    for (auto const& each : decided.events) {
      std::visit([this](auto const& happened) { on(happened); }, each);
    }
  }

 private:
  struct member {
    std::int64_t passengers = 0;
    bool is_queued = false;  // the deposit is paid
  };

  void on(auto const&) {}
  void on(order_waitlisted const& e) { save(e.order, {std::ssize(e.passengers), false}); }
  void on(payment_captured const& e) {
    if (auto const found = live_.find(e.order); found != live_.end()) {
      fill(add_to_total_, 1, found->second.passengers).run();
      save(e.order, {found->second.passengers, true});
    }
  }
  void on(order_granted const& e) { leave(e.order); }
  void on(order_cancelled const& e) { leave(e.order); }
  void on(order_expired const& e) { leave(e.order); }

  void save(order_id id, member now) {
    live_[id] = now;
    fill(save_, to_text(id), now.passengers, now.is_queued).run();
  }

  void leave(order_id id) {
    auto const found = live_.find(id);
    if (found == live_.end()) {
      return;
    }
    if (found->second.is_queued) {
      fill(add_to_total_, -1, -found->second.passengers).run();
    }
    erase_.bind(1, to_text(id)).run();
    live_.erase(found);
  }

  sql::statement save_;
  sql::statement erase_;
  sql::statement add_to_total_;
  std::map<order_id, member> live_;
};

}  // namespace

fold_definition waitlist_total_fold() {
  return {kWaitlistSchema,
          [](sql::connection& db) { return std::make_unique<waitlist_size_fold>(db); }};
}

waiting_count total_waiting(sql::connection& reporting) {
  auto row = reporting.prepare("SELECT orders, passengers FROM waitlist_total");
  return row.step() ? waiting_count{row.integer(0), row.integer(1)} : waiting_count{};
}

std::vector<departure_id> most_waitlisted(sql::connection& reporting,
                                          service_day from,
                                          std::size_t limit) {
  // The plus keeps SQLite from the primary key, by which it would read every later departure.
  auto rows = reporting.prepare(
      "SELECT service, day FROM departures WHERE waiting_passengers > 0 AND +day >= ? "
      "ORDER BY waiting_passengers DESC LIMIT ?");
  fill(rows, from.days, limit);
  auto out = std::vector<departure_id>{};
  while (rows.step()) {
    auto& id = out.emplace_back();
    read_row(rows, id.service, id.day.days);
  }
  return out;
}

}  // namespace chepiao
