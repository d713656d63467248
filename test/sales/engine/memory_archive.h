#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "sales/command/command.h"

namespace chepiao::test {

// The archived payments of a history, as the order store has them.
class memory_archive {
 public:
  void follow(record const& r) {
    for (auto const& one : r.events) {
      if (auto const* const archived = std::get_if<payments_archived>(&one)) {
        number_ = archived->number;
        for (auto const& each : archived->payments) {
          payments_.insert_or_assign(each.payment, each);
          ids_.insert_or_assign(each.row.reference, each.payment);
        }
      } else if (auto const* const card = std::get_if<card_issued>(&one)) {
        vouchers_[card->order] = card->voucher;
      }
    }
  }

  // Null if there is none.
  std::shared_ptr<archive_entry const> find(payment_id id) const {
    auto const found = payments_.find(id);
    if (found == payments_.end()) return nullptr;
    auto const card = vouchers_.find(found->second.row.order);
    return std::make_shared<archive_entry const>(archive_entry{
        number_, found->second, card == vouchers_.end() ? voucher_id{} : card->second});
  }

  // The command with its archived payment, if there is one.
  template <typename Command>
  Command complete(Command command) const {
    command.archived = find(command.payment);
    return command;
  }
  record_reversal complete(record_reversal command) const {
    auto const id = ids_.find(command.payment_reference);
    command.archived = id == ids_.end() ? nullptr : find(id->second);
    command.stored_voucher = voucher_id{};
    return command;
  }

 private:
  std::uint64_t number_ = 0;
  std::map<payment_id, archived_payment> payments_;
  std::map<std::string, payment_id> ids_;    // by reference
  std::map<order_id, voucher_id> vouchers_;  // of gift cards
};

inline memory_archive archive_of(std::vector<record> const& history) {
  auto out = memory_archive{};
  for (auto const& each : history) {
    out.follow(each);
  }
  return out;
}

}  // namespace chepiao::test
