#pragma once

#include <functional>
#include <string>
#include <vector>

#include "identity/accounts/customer_search.h"
#include "identity/accounts/identity.h"
#include "identity/accounts/recent_travellers.h"
#include "identity/accounts/write_queue.h"
#include "platform/crypto/cipher.h"

// What is written to identity.db: one job for each kind of change.

namespace chepiao {

template <typename Value>
using answer_to = std::move_only_function<void(result<Value>)>;

class store_account final : public write_job {
 public:
  store_account(stored_account row, answer_to<account_id> answer)
      : row_{std::move(row)}, answer_{std::move(answer)} {}
  void write(identity_db&) override;
  void finish(write_outcome) noexcept override;

 private:
  stored_account row_;
  answer_to<account_id> answer_;
  bool is_taken_ = false;
};

class store_travellers final : public write_job {
 public:
  struct parts {
    account_id account{};
    std::vector<traveller> travellers;   // in normal form
    std::vector<known_traveller> known;  // the ids of each
    instant now{};
    cipher const& seals;
    key_ring const& keys;
    recent_travellers& recent;
    write_queue const& writes;
    customer_search& search;
    answer_to<std::vector<known_traveller>> answer;
  };
  explicit store_travellers(parts p) : parts_{std::move(p)} {}
  void write(identity_db&) override;
  void finish(write_outcome) noexcept override;

 private:
  parts parts_;
  bool has_unindexed_rows_ = false;
};

}  // namespace chepiao
