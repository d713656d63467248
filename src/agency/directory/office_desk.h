#pragma once

#include <string>

#include "agency/directory/change.h"
#include "agency/directory/office.h"
#include "agency/directory/reach.h"
#include "agency/directory/record_file.h"
#include "platform/base/result.h"

namespace chepiao::offices {

// Whether the editor administers the office, or works for it and can therefore pass it on.
bool may_grant_office(records const&, agency::office_no, editor const&, instant now);
// Whether the editor administers the office, or the user has it from them. Then acting as the user
// gains the editor nothing there.
bool controls_grant(records const&, account_id user, agency::office_no, editor const&);

// Offices and who may work for them. Any thread; what a call answers is durable. Refusals beside
// those named: invalid_field (of what is given), storage_full, overloaded.
class office_desk {
 public:
  explicit office_desk(record_file& file) : file_{file} {}

  // Opens it, or changes the one with that number. Its buyer is the editor, for nobody buys with
  // another one's money; who administers the whole operator may name any account, having looked
  // that it exists. Refusals: not_allowed (number: it belongs elsewhere; scope; buyer),
  // invalid_field (kind: it has terminals).
  result<change> put(office, editor const&);

  // To a member whom the editor administers, or changes what they have. An editor who does not
  // administer the office passes on their own grant, and can change only what they passed on.
  // Refusals: not_found (no such office), unknown_account (no such member).
  result<change> grant(office_grant, editor const&);
  // With all that was passed on from it. Who administers either may. Refusal: not_found.
  result<change> take(account_id user, agency::office_no, editor const&);

  // An empty name removes it. Refusals: not_allowed (scope), limit_reached.
  result<change> name_branch(scope const&, std::string const& name, editor const&);

 private:
  record_file& file_;
};

}  // namespace chepiao::offices
