#include "sales/read_model/notice_log.h"

#include <algorithm>
#include <string_view>

#include "platform/db/open_database.h"
#include "platform/db/values.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {

notice_log::notice_log(std::filesystem::path const& data_folder)
    : db_{open_reader(data_folder / "store.db")} {}

notice_log::position notice_log::position_at(instant at) {
  auto const last_of = [&](std::string_view select) {
    auto row = db_.prepare(select);
    return fill(row, at).step() ? row.integer(0) : std::int64_t{0};
  };
  return {last_of("SELECT notice_no FROM notices WHERE at < ? ORDER BY notice_no DESC LIMIT 1"),
          last_of("SELECT number FROM steps WHERE at < ? ORDER BY number DESC LIMIT 1")};
}

std::vector<notice> notice_log::notices_after(std::int64_t number, std::size_t limit) {
  auto row = db_.prepare(
      "SELECT notice_no, account, at, kind, amount, fee_free, delay_s, order_id, other, currency,"
      " tickets FROM notices WHERE notice_no > ? ORDER BY notice_no LIMIT ?");
  auto out = std::vector<notice>{};
  for (fill(row, number, limit); row.step();) {
    auto& one = out.emplace_back();
    one.tickets = ticket_mask::from_text(row.text(10));
    read_row(row, one.number, one.account, one.at, one.kind, one.amount, one.fee_free);
    one.delay = seconds{row.integer(6)};
    one.order = order_of(row.blob(7));
    if (!row.is_null(8)) one.other = order_of(row.blob(8));
    std::ranges::copy(row.text(9).substr(0, one.money.code.size()), one.money.code.begin());
  }
  return out;
}

std::vector<outside_step> notice_log::steps_after(std::int64_t number, std::size_t limit) {
  auto row = db_.prepare(
      "SELECT number, at, kind, amount, staff, tickets, order_id, other FROM steps"
      " WHERE number > ? ORDER BY number LIMIT ?");
  auto out = std::vector<outside_step>{};
  for (fill(row, number, limit); row.step();) {
    auto& one = out.emplace_back();
    read_row(row, one.number, one.at, one.kind, one.amount, one.staff);
    one.tickets = ticket_mask::from_text(row.text(5));
    one.order = order_of(row.blob(6));
    if (!row.is_null(7)) one.other = order_of(row.blob(7));
  }
  return out;
}

}  // namespace chepiao
