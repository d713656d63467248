#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "agency/directory/change.h"
#include "agency/dispatch/ids.h"
#include "identity/accounts/scope.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao::offices {

// What an office books. Rail offices work at this server's host; the terminals of air offices talk
// to a reservation system of their own. The numbers are stored.
enum class office_kind : std::uint8_t { rail, air };
std::string_view name_of(office_kind);
std::optional<office_kind> office_kind_named(std::string_view);

// An agency's office at the host. It owns the bookings that are made in its name.
struct office {
  agency::office_no number{};
  std::string name{};
  scope where{};          // the part of the operator that it belongs to: "/acme/beijing"
  std::string station{};  // three capital letters: where it sells from; optional for air
  account_id buyer{};     // as whom its terminals buy; 0: nobody yet, and they cannot
  std::string contact{};  // people and their numbers: sealed in the file
  bool is_open = true;    // nobody works for one that is closed
  office_kind kind = office_kind::rail;
  friend bool operator==(office const&, office const&) = default;
};

// A user may work for an office.
struct office_grant {
  account_id user{};
  agency::office_no office{};
  std::optional<instant> until{};  // from then on it is worth nothing
  bool is_suspended = false;
  std::string remark{};  // sealed in the file
  // Whose own grant it was passed on from, and depends on; 0: the office's administrator gave it.
  account_id passed_on_by{};
  friend bool operator==(office_grant const&, office_grant const&) = default;

  bool holds_at(instant now) const { return !is_suspended && (!until || now < *until); }
};

description described(office const&);
description described(office_grant const&);

// All offices and who may work for them, at one moment.
struct office_book {
  std::map<agency::office_no, office> offices;
  std::unordered_map<account_id, std::map<agency::office_no, office_grant>> grants;
  std::map<std::string, std::string> branch_names;  // by the text of the scope

  office const* find(agency::office_no) const;
  office_kind kind_of(agency::office_no) const;  // rail for an unknown office
  office_grant const* find(account_id user, agency::office_no) const;
  // The grant as it applies: a passed-on one ends and is suspended with its source.
  office_grant effective(office_grant) const;
  // Whether the user has the office from that account, directly or through others.
  bool is_passed_on_by(account_id user, agency::office_no, account_id source) const;
  // The users who have it from that account in this sense.
  std::vector<account_id> passed_on_to(agency::office_no, account_id source) const;
  // Those that are open and that the user may work for at that time, in order.
  std::vector<agency::office_no> offices_of(account_id user, instant now) const;
  bool may_work_for(account_id user, agency::office_no, instant now) const;
  // All who were ever granted it and not taken it again.
  std::vector<office_grant> grants_for(agency::office_no) const;
  // Effective grants that end after `now` and before `before`: their users want to be reminded.
  std::vector<office_grant> ending(instant now, instant before) const;
};

}  // namespace chepiao::offices
