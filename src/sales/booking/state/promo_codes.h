#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "sales/command/reply.h"
#include "sales/event/promo_code.h"

namespace chepiao {

// Promo codes and their uses. A hold takes a use, and gives it back if it ends unpaid; a paid order
// keeps it unless it is voided or the operator cancels it. Part of the fold; used by the writer
// only.
class promo_codes {
 public:
  static constexpr auto kCodesMax = std::size_t{10'000};

  promo_code_view const* find(std::string_view code) const;  // null: there is no such code
  std::uint32_t uses_by(std::string_view code, account_id) const;
  std::optional<promo_use> use_of(std::uint32_t order) const;  // by slot
  std::vector<promo_code_view> list() const;                   // by code
  std::size_t size() const { return codes_.size(); }

  // --- the fold. Orders are slots; the last four ignore an order without a code.
  void define(promo_code_defined const&, instant at);
  void release(std::string_view code, account_id);  // the use of a paid order
  void retake(std::string_view code, account_id);   // one that was released
  void take(std::uint32_t order, account_id, promo_use const&);
  // For a change, which takes no use: mark_paid() and give_back() are not for its order.
  void keep(std::uint32_t order, promo_use const&);
  void mark_paid(std::uint32_t order);
  void give_back(std::uint32_t order, account_id);
  // An order on the waitlist got its seats. Without a discount on them it has not used the code.
  void grant(std::uint32_t order, account_id, minor_units discount);
  void forget(std::uint32_t order) { orders_.erase(order); }

  // load() into a new one; throws corrupt_bytes.
  void save(byte_writer&) const;
  void load(byte_reader&, std::function<bool(std::uint32_t)> const& is_order);

 private:
  struct row {
    promo_code_view view;
    std::map<account_id, std::uint32_t> uses_by_account;
  };
  row& existing(std::string_view code);  // CHECKs that it exists

  std::map<std::string, row, std::less<>> codes_;
  std::map<std::uint32_t, promo_use> orders_;
};

}  // namespace chepiao
