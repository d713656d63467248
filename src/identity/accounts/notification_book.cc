#include "identity/accounts/notification_book.h"

#include <algorithm>
#include <utility>

#include "identity/accounts/decision.h"
#include "platform/base/bytes.h"

namespace chepiao {
namespace {

constexpr auto kSpareBits = 64 - 53;  // a number that JavaScript can hold

cell settings_cell(std::uint64_t id) {
  return {"notification_channels.settings", id};
}

}  // namespace

// One that is damaged is as good as none: others must not suffer for it.
std::optional<kept_notification> notification_book::opened(notification_row const& row) const {
  try {
    return kept_notification{.id = row.id,
                             .account = row.account,
                             .settings = with_.seals.open(row.settings, settings_cell(row.id))};
  } catch (corrupt_bytes const&) {
    return std::nullopt;
  }
}

std::vector<kept_notification> notification_book::of(account_id account) const {
  auto out = std::vector<kept_notification>{};
  for (auto const& row :
       with_.readers.with([&](identity_db& db) { return db.notifications.of(account); })) {
    if (auto one = opened(row)) {
      out.push_back(*std::move(one));
    }
  }
  return out;
}

std::optional<kept_notification> notification_book::find(std::uint64_t id) const {
  auto const row = with_.readers.with([&](identity_db& db) { return db.notifications.find(id); });
  return row ? opened(*row) : std::nullopt;
}

void notification_book::add(account_id account,
                            std::string settings,
                            std::move_only_function<void(result<std::uint64_t>)> tell) {
  auto const id = std::max(with_.random.next_u64() >> kSpareBits, std::uint64_t{1});
  decide<std::uint64_t>(
      with_.writes,
      [this, account, id,
       settings = std::move(settings)](identity_db& db) -> result<std::uint64_t> {
        if (db.notifications.of(account).size() >= kPerAccountMax) {
          return refuse(refusal_code::invalid_field, "settings");
        }
        db.notifications.insert({.id = id,
                                 .account = account,
                                 .settings = with_.seals.seal(settings, settings_cell(id))});
        return id;
      },
      std::move(tell));
}

void notification_book::remove(account_id account,
                               std::uint64_t id,
                               std::move_only_function<void(result<void>)> tell) {
  decide<void>(
      with_.writes,
      [account, id](identity_db& db) -> result<void> {
        auto const row = db.notifications.find(id);
        if (!row || row->account != account) {
          return refuse(refusal_code::not_found);
        }
        db.notifications.erase(id);
        return {};
      },
      std::move(tell));
}

}  // namespace chepiao
