#pragma once

#include <optional>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/host/host.h"
#include "agency/tasks/pnr_claims.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// Whose a PNR is at an office.
struct pnr_owner {
  // ticketed, booked or assigned. Nothing: it was made outside, and has no owner.
  std::optional<bureau::pnr_claim::kind> by;
  account_id user{};  // 0 also if a terminal made it and no booking task has reported it
  std::vector<account_id> shared_with;
};

// The one rule for who may use a PNR, in tasks and at the host (docs/agencies/tasks.md). A snapshot
// for one request. Reads databases, and throws when it cannot.
class pnr_ownership {
 public:
  pnr_ownership(api::agency_cloud&, locator);
  pnr_ownership(api::agency_cloud&, host::pnr_origin);

  pnr_owner owner_at(office_no) const;

  // Whether the user may have it read or changed by this office. What one office may do with the
  // bookings of another is still the host's decision.
  bool allows(account_id user, office_no) const;
  bool allows_terminal(terminal_id, office_no) const;

  // The office that made the booking, if it is another one of the same agency and has not
  // authorised this one. Such offices can read each other's bookings, which must not be a way round
  // the owner.
  std::optional<office_no> guarding_office(office_no) const;

 private:
  void read_claims();
  std::optional<office_no> booking_office() const;
  bool was_authorised_to(office_no) const;
  bool has_access(account_id user, office_no, pnr_owner const&) const;

  api::agency_cloud& service_;
  locator code_;
  std::optional<host::pnr_origin> origin_;  // of a PNR of this server's host
  std::vector<bureau::pnr_claim> claims_;
};

}  // namespace chepiao::agency
