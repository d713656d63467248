#pragma once

#include <bitset>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

#include "agency/directory/change.h"
#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "identity/accounts/scope.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao::offices {

enum class member_status : std::uint8_t {
  waiting,   // 待审核: signed up, and nobody has looked yet
  active,    // 正常
  disabled,  // 禁用
};

// A member's contact details, encrypted in the file. Each may be empty.
struct member_contact {
  std::string name{};
  std::string company{};
  std::string phone{};  // E.164
  friend bool operator==(member_contact const&, member_contact const&) = default;
};

// An account that publishes tasks. Its name and password are identity's, its money is the
// dispatcher's.
struct member {
  account_id account{};
  std::string username{};  // as identity knows them; sealed in the file
  scope where{};           // who administers that part administers them
  member_status status = member_status::waiting;
  std::bitset<agency::kTaskTypes> types{0xFF};  // what they may have done
  std::uint8_t share = 1;                       // of the terminals where users compete, 1 to 100
  agency::fine_units credit{};  // how far below nothing they may go: to be told to the dispatcher
  std::optional<agency::fine_units>
      low_balance{};  // below it they are warned; none: as the setting
  instant since{};
  bool is_granted = false;     // an administrator granted `types`, so they need no role
  bool is_managed = false;     // an administrator created the account, for this membership
  bool locks_account = false;  // the account was disabled with the membership, and returns with it
  member_contact contact{};
  friend bool operator==(member const&, member const&) = default;

  bool may_publish(agency::task_type type) const {
    return status == member_status::active &&
           agency::with_implied_types(types)[static_cast<std::size_t>(type)];
  }
};

description described(member const&);
std::string_view name_of(member_status);  // "waiting"
std::optional<member_status> member_status_named(std::string_view);

struct member_book {
  std::unordered_map<account_id, member> members;
  // The parts of removed members, whose administrators still see their tasks and ledger.
  std::unordered_map<account_id, scope> former;

  member const* find(account_id) const;
};

}  // namespace chepiao::offices
