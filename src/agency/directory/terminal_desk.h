#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "agency/directory/change.h"
#include "agency/directory/reach.h"
#include "agency/directory/record_file.h"
#include "agency/directory/terminal.h"
#include "agency/dispatch/ids.h"
#include "agency/signing/credential.h"
#include "platform/base/result.h"

namespace chepiao::offices {

// Terminals. See records::administers for who may change one. Any thread; what a call answers is
// durable. Refusals beside those named: invalid_field (of what is given), not_found (no such
// terminal, or none of theirs to see), storage_full, overloaded.
class terminal_desk {
 public:
  explicit terminal_desk(record_file& file) : file_{file} {}

  struct added {
    agency::terminal_id id{};
    change what;
  };
  // The caller tells the dispatcher of its terms, also after update(): find them in the records.
  // A pid that another terminal of the office has is an invalid_field. Refusal: not_found (office).
  result<added> add(terminal_details, editor const&);
  result<change> update(agency::terminal_id, terminal_details, editor const&);
  // Nothing: as it is; 0: nobody.
  struct assignees {
    std::optional<account_id> administrator{};
    std::optional<account_id> user{};
  };
  // Only who administers the whole office chooses the administrator, having checked their role. The
  // caller updates the dispatcher. Refusals: not_allowed, unknown_account (user).
  result<change> assign(agency::terminal_id, assignees, editor const&);
  // What the terminal's program declares. The caller updates the dispatcher.
  result<void> set_features(agency::terminal_id, agency::feature_set);
  // Ends its secret and frees its PID. The caller has retired it at the dispatcher.
  result<change> remove(agency::terminal_id, editor const&);

  // Shown to this caller and to nobody ever again.
  struct shown {
    std::string text;
    change what;
  };
  // A code that makes the next machine that shows it this terminal, once and within a day. The one
  // before it is worth nothing any more.
  result<shown> invite(agency::terminal_id, editor const&);
  // Another secret: to be brought to the machine by hand.
  result<shown> renew_secret(agency::terminal_id, old_secret, editor const&);

  struct enrolled {
    agency::terminal_id id{};
    std::string secret;  // the one before it ends now: a terminal is one machine
    change what;
  };
  // What the machine itself asks. Refusal: code_invalid (none of ours, used or too old).
  result<enrolled> enrol(std::string_view code);

  // By which its calls are checked; nothing when there is no such terminal. A disabled one has a
  // disabled credential. Throws corrupt_bytes.
  std::optional<signing::credential> credential_of(agency::terminal_id) const;

 private:
  record_file& file_;
};

}  // namespace chepiao::offices
