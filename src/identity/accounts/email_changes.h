#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "identity/accounts/means.h"
#include "notify/outbox/letter.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"

namespace chepiao {

struct email_change {
  account_id account{};
  std::string address;  // in normal form; empty removes it. A guest's may be a phone number
  std::optional<instant> confirmed_at{};
  bool is_by_staff = false;
  std::vector<order_id> bookings = {};  // of a guest, who has no account to be told about
};

// The one way to replace the email address of an account or a guest, so that the old address always
// hears of it. Any thread; callbacks as those of identity.
class email_changes {
 public:
  explicit email_changes(identity_means const& with) : with_{with} {}

  // Call before the first request. The box outlives identity's threads.
  void announce_by(outbound::letter_box& box) { box_ = &box; }

  // Stores the change that `decide_change` returns in the writer's transaction. Calls back once the
  // announcement is durable too. Refusals: its own, overloaded, storage_full, stopping.
  void write(std::move_only_function<result<email_change>(identity_db&)> decide_change,
             std::move_only_function<void(result<void>)>);

 private:
  std::optional<outbound::letter> announcement(identity_db&, email_change const&) const;

  identity_means const with_;
  outbound::letter_box* box_ = nullptr;
};

}  // namespace chepiao
