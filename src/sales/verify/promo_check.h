#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <utility>

#include "sales/event/record.h"
#include "sales/verify/findings.h"

namespace chepiao {

// Audit of promo codes: each use was within the limits and terms in force at that moment.
class promo_check {
 public:
  void defined(promo_code_defined const& e) { codes_[e.code].definition = e; }
  void reserved(order_reserved const&, instant at, findings&);
  void waitlisted(order_waitlisted const&, instant at, findings&);
  void paid(order_id);
  void granted(order_granted const&, findings&);
  void ended(order_id);  // cancelled or expired
  // The use of a paid order goes back, or is taken again. Nothing for an empty name.
  void returned(order_id, std::string const& name, account_id, findings&);
  void retaken(order_id, std::string const& name, account_id, findings&);

  static auto members(auto& self) {
    auto& [codes, unpaid] = self;
    return std::tie(codes, unpaid);
  }

 private:
  struct code {
    promo_code_defined definition;
    std::uint64_t uses = 0;
    std::map<account_id, std::uint64_t> uses_by_account;
  };

  // A use that is given back if its order ends without tickets.
  struct pending_use {
    std::string code;
    account_id account{};
    bool waits = false;
  };

  code* find(promo_use const&, std::string const& name, findings&);
  static void count_use(code&, account_id, std::string const& name, findings&);
  void take(code&, order_id, pending_use, instant at, findings&);

  std::map<std::string, code> codes_;
  std::map<order_id, pending_use> unpaid_;
};

}  // namespace chepiao
