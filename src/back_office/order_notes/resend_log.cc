#include "back_office/order_notes/resend_log.h"

#include <chrono>

#include "back_office/order_notes/refusals.h"
#include "back_office/records/back_office_db.h"
#include "platform/crypto/hash.h"
#include "platform/db/values.h"
#include "platform/text/byte_view.h"

namespace chepiao {

result<void> resend_log::once(order_resend const& resend,
                              std::string_view idempotency_key,
                              std::function<result<void>()> const& send) {
  auto const lock = std::lock_guard{sending_};
  auto const request = sha256_of(bytes_of(idempotency_key));
  auto const order = to_text(resend.order);
  auto const is_new = TRY(db_.read([&](sql::connection& db) -> result<bool> {
    auto earlier = db.prepare("SELECT order_id FROM order_resends WHERE staff = ? AND request = ?");
    if (fill(earlier, resend.staff, request).step()) {
      if (earlier.text(0) != order) {
        return refuse(refusal_code::idempotency_key_reused);
      }
      return false;
    }
    auto recent = db.prepare("SELECT count(*) FROM order_resends WHERE order_id = ? AND at > ?");
    auto const since = instant{resend.at - std::chrono::days{1}};
    if (fill(recent, order, since).step() && recent.integer(0) >= kPerDayMax) {
      return refuse(refusal_code::too_many_resends);
    }
    return true;
  }));
  if (is_new) {
    TRY(send());
    db_.write([&](sql::connection& db) {
      run_once(db, "INSERT INTO order_resends VALUES (?, ?, ?, ?)", order, resend.staff, resend.at,
               request);
    });
  }
  return {};
}

std::vector<order_resend> resend_log::of_order(order_id order) const {
  return db_.read([&](sql::connection& db) {
    auto query = db.prepare(
        "SELECT staff, at FROM order_resends WHERE order_id = ? ORDER BY at DESC LIMIT 100");
    auto out = std::vector<order_resend>{};
    for (fill(query, to_text(order)); query.step();) {
      auto& each = out.emplace_back(order_resend{.order = order});
      read_row(query, each.staff, each.at);
    }
    return out;
  });
}

}  // namespace chepiao
