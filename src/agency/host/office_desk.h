#pragma once

#include <optional>
#include <string>
#include <vector>

#include "agency/dispatch/ids.h"
#include "platform/base/ids.h"

namespace chepiao::host {

// What a session has to know of an agency's office.
struct office {
  agency::office_no number;
  account_id account{};  // as which it buys, and whose balance pays
  std::string name;      // "EXAMPLE TRAVEL"
  std::string contact;   // a telephone number, a person: stands in its bookings
};

// Who may work for which office at this moment. Asked for every command, on a thread that may
// block, so that a grant that ended ends at once. Any thread.
class office_desk {
 public:
  virtual ~office_desk() = default;
  // Those that the user may work for now, the usual one first.
  virtual std::vector<office> offices_of(account_id user) const = 0;
  // One of them; nothing for any other.
  virtual std::optional<office> office_for(account_id user, agency::office_no) const = 0;
  // May one office read the bookings of another without being authorised in each? (Branches of one
  // agency may.) Never asked about an office and itself.
  virtual bool may_see(agency::office_no who, agency::office_no owner) const = 0;
  // Is this no person but an office's own machine? For those a part of the sessions is kept.
  virtual bool is_terminal(account_id) const = 0;
};

}  // namespace chepiao::host
