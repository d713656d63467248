#include <map>
#include <unordered_set>
#include <utility>

#include "identity/accounts/decision.h"
#include "identity/accounts/personal_data.h"
#include "platform/base/await_result.h"
#include "platform/db/values.h"

// personal_data::delete_unused_travellers. A row does not record its last use, and a new order is
// not visible at once. So a traveller who was bought for before the review began is protected by
// recent_travellers, and one who is bought for during it by traveller_rows::under_review.

namespace chepiao {
namespace {

constexpr auto kRowsScannedMax = 10'000;  // in one batch; the age has no index

struct old_travellers {
  struct use {
    account_id account{};
    passenger_id passenger{};  // by which orders know the traveller
  };
  std::map<passenger_id, use> found;
  std::optional<std::int64_t> next;
};

old_travellers find_old_travellers(sql::connection& db, expiry_request const& request) {
  auto rows = db.prepare(
      "SELECT passenger, account, created_at, ifnull(corrects, passenger) FROM travellers WHERE "
      "passenger > ?"
      " ORDER BY passenger LIMIT ?");
  auto out = old_travellers{};
  fill(rows, request.after, kRowsScannedMax);
  while (std::ssize(out.found) < request.limit && rows.step()) {
    out.next = rows.integer(0);
    if (value_at<instant>(rows, 2) < request.cutoff) {
      out.found.emplace(
          value_at<passenger_id>(rows, 0),
          old_travellers::use{value_at<account_id>(rows, 1), value_at<passenger_id>(rows, 3)});
    }
  }
  return out;
}

}  // namespace

result<expiry_result> personal_data::delete_unused_travellers(
    expiry_request const& request, std::function<bool(account_id, passenger_id)> const& is_in_use) {
  auto const old = with_.readers.with(
      [&](identity_db& db) { return find_old_travellers(db.connection, request); });
  if (old.found.empty()) {
    return expiry_result{.next = old.next};
  }
  auto const write = [this](decision<void>::decider change) {
    return await_result<void>(
        [&](auto done) { decide<void>(with_.writes, std::move(change), std::move(done)); });
  };
  TRY(write([&](identity_db& db) -> result<void> {
    db.travellers.under_review.clear();
    for (auto const& [id, use] : old.found) {
      if (!recent_.contains(id)) {
        db.travellers.under_review.insert(id);
      }
    }
    return {};
  }));
  auto unused = std::vector<passenger_id>{};
  for (auto const& [id, use] : old.found) {
    if (!is_in_use(use.account, use.passenger)) {
      unused.push_back(id);
    }
  }
  auto deleted = std::vector<passenger_id>{};
  TRY(write([&](identity_db& db) -> result<void> {
    auto const reviewed = std::exchange(db.travellers.under_review, {});
    deleted = unused;
    std::erase_if(deleted, [&](auto id) { return !reviewed.contains(id) || recent_.contains(id); });
    auto erase = db.connection.prepare("DELETE FROM travellers WHERE passenger = ?");
    for (auto const id : deleted) {
      fill(erase, id).run();
    }
    return {};
  }));
  recent_.erase(deleted);  // a reader may have cached one just before the commit
  return expiry_result{.deleted = std::ssize(deleted), .next = old.next};
}

}  // namespace chepiao
