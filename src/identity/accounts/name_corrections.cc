#include "identity/accounts/name_corrections.h"

#include <mutex>

#include "identity/accounts/customer_refusals.h"
#include "identity/accounts/decision.h"
#include "identity/accounts/form.h"
#include "identity/accounts/token.h"
#include "platform/base/await_result.h"
#include "platform/db/values.h"

namespace chepiao {

name_corrections::name_corrections(identity_means const& with) : with_{with} {
  with.readers.with([this](identity_db& db) {
    auto rows = db.connection.prepare(
        "SELECT corrects, booking, passenger FROM travellers WHERE corrects IS NOT NULL");
    while (rows.step()) {
      auto const booking = parse_order_id(rows.text(1)).value_or(order_id{});
      replacements_[{value_at<passenger_id>(rows, 0), booking}] = value_at<passenger_id>(rows, 2);
    }
  });
}

result<bool> name_corrections::correct(account_id account,
                                       passenger_id passenger,
                                       order_id booking,
                                       std::string_view name) {
  auto const normal = TRY(normal_name(name, "name"));
  // A new id each time, so that no cache has an earlier name under it.
  auto const id = passenger_id{std::to_underlying(new_account_id(with_.random))};
  auto const write = [&](identity_db& db) -> result<bool> {
    db.travellers.settle(account);
    auto who = db.travellers.find(passenger, with_.seals);
    if (!who) return refuse(refusal_code::name_not_correctable);
    auto const current = db.travellers.find(shown(passenger, booking), with_.seals);
    if (current && current->name == normal) return false;
    who->name = normal;
    run_once(db.connection, "DELETE FROM travellers WHERE corrects = ? AND booking = ?", passenger,
             to_text(booking));
    // A registered customer manages their own list of travellers.
    auto const is_guest = db.customers.is_guest(account);
    if (is_guest) db.travellers.move(passenger, listing::bought_for, listing::taken_off);
    db.travellers.insert(id, account, *who, {}, with_.seals, with_.keys,
                         is_guest ? listing::bought_for : listing::taken_off);
    run_once(db.connection,
             "UPDATE travellers SET corrects = ?1, booking = ?2,"
             " created_at = (SELECT created_at FROM travellers WHERE passenger = ?1)"
             " WHERE passenger = ?3",
             passenger, to_text(booking), id);
    return true;
  };
  return await_result<bool>([&](auto done) {
    decide<bool>(with_.writes, write, [&, answer = std::move(done)](result<bool> changed) mutable {
      if (changed.value_or(false)) {
        auto const lock = std::lock_guard{mutex_};
        replacements_[{passenger, booking}] = id;
      }
      answer(std::move(changed));
    });
  });
}

passenger_id name_corrections::shown(passenger_id passenger, order_id booking) const {
  auto const lock = std::shared_lock{mutex_};
  auto const found = replacements_.find({passenger, booking});
  return found == replacements_.end() ? passenger : found->second;
}

std::vector<std::pair<passenger_id, order_id>> name_corrections::all() const {
  auto const lock = std::shared_lock{mutex_};
  auto out = std::vector<std::pair<passenger_id, order_id>>{};
  out.reserve(replacements_.size());
  for (auto const& [corrected, id] : replacements_) {
    out.emplace_back(id, corrected.second);
  }
  return out;
}

}  // namespace chepiao
