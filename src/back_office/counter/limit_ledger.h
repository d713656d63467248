#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "back_office/counter/role_limits.h"
#include "back_office/records/back_office_db.h"
#include "platform/base/expiry.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/base/service_day.h"
#include "platform/crypto/cipher.h"

namespace chepiao {

// Stored by number, but for `expired`, which is a pending entry that is too old.
enum class limit_status : std::uint8_t {
  within_limit,
  pending,
  approved,
  done,
  failed,
  declined,
  expired,
};

// The amount of a request whose cost has no bound. Only somebody without a limit can allow it.
inline constexpr auto kUnlimitedAmount = minor_units{};

// One request by an employee to move money.
struct limit_entry {
  std::int64_t id = 0;
  limit_status status{};
  account_id staff{};
  limit_kind kind{};
  currency money;
  minor_units amount{};
  account_id beneficiary{};  // 0: not known
  instant at{};
  std::optional<instant> started_at{};  // of the first attempt that may have moved the money
  std::optional<account_id> decided_by{};
  std::optional<instant> decided_at{};
  std::string failure{};  // an error code
  std::string request{};  // what is needed to repeat it; not kept within the limit
};

// Whose limit an amount is measured by, and when.
struct limit_holder {
  account_id account{};
  daily_limit limit;
  instant now{};
  service_day today;
};

struct limit_claim {
  limit_kind kind{};
  currency money;
  minor_units amount{};
  account_id beneficiary{};
  std::uint64_t fingerprint = 0;  // equal for repeats of one request by one employee
  std::uint64_t meaning = 0;      // also with another key, or by another employee
  milliseconds repeatable_for{};  // so long after the first attempt, a repeat moves no more money
  std::string request;
};

struct approval_query {
  std::optional<account_id> staff{};
  bool only_open = false;
  std::optional<std::int64_t> before{};  // the last id of the page before
  std::size_t limit = 50;
};

// What each employee has moved in a day, and the requests that wait for a second person, in
// back_office.db. An amount is counted before it moves, so neither concurrent requests nor a crash
// can get past a limit. Any thread; every call blocks and may throw sql::error.
class limit_ledger {
 public:
  static constexpr auto kPendingFor = std::chrono::days{7};
  static constexpr auto kPendingPerEmployeeMax = 20;
  static constexpr auto kPendingMax = 1'000;

  limit_ledger(back_office_db& db, cipher const& requests) : db_{db}, requests_{requests} {}

  // Lets one attempt move the money, and returns its entry's id. Refusals: approval_required, after
  // which the request is pending; already_requested, approval_declined, approval_used,
  // approval_outdated, too_many_approvals.
  result<std::int64_t> claim(limit_holder const&, limit_claim const&);
  // The attempt has moved no money.
  void release(std::int64_t id);

  // One that is approved already stays as it is. Refusals: as decline, and above_own_limit.
  result<limit_entry> approve(std::int64_t id, limit_holder const& approver);
  // Refusals: unknown_approval, own_request, approval_decided, approval_expired.
  result<limit_entry> decline(std::int64_t id, account_id by, instant now);
  // Makes an approved entry done, or failed if there is an error code.
  void finish(std::int64_t id, std::string_view failure = "");

  // These two know no entry that was within the limit. The list is latest first.
  std::optional<limit_entry> find(std::int64_t id, instant now) const;
  std::vector<limit_entry> list(approval_query const&, instant now) const;

  expiry_result delete_expired(expiry_request const&);

 private:
  std::vector<limit_entry> read(sql::statement&, instant now) const;
  std::optional<limit_entry> find(sql::connection&, std::int64_t id, instant now) const;
  result<limit_entry> decidable(sql::connection&,
                                std::int64_t id,
                                account_id by,
                                instant now) const;
  result<void> add_pending(sql::connection&, limit_holder const&, limit_claim const&);

  back_office_db& db_;
  cipher const& requests_;
};

}  // namespace chepiao
