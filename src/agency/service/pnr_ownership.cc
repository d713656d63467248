#include "agency/service/pnr_ownership.h"

#include <algorithm>
#include <utility>

#include "agency/service/cloud.h"
#include "agency/service/outcome.h"
#include "platform/text/json_members.h"

namespace chepiao::agency {
namespace {

using claim_kind = bureau::pnr_claim::kind;

constexpr auto kAuthorisationsMax = std::size_t{100};

}  // namespace

pnr_ownership::pnr_ownership(api::agency_cloud& service, locator code)
    : service_{service}, code_{code}, origin_{service.host_sessions.origin_of(code)} {
  read_claims();
}

pnr_ownership::pnr_ownership(api::agency_cloud& service, host::pnr_origin origin)
    : service_{service}, code_{origin.code}, origin_{std::move(origin)} {
  read_claims();
}

void pnr_ownership::read_claims() {
  auto const now = service_.with.time.now();
  claims_ = service_.tasks.pnrs().of(code_, now);
  // A PNR that was split off belongs to whoever has the original, unless staff have said otherwise.
  if (origin_ && origin_->booked_as != code_ &&
      std::ranges::count(claims_, claim_kind::assigned, &bureau::pnr_claim::by) == 0) {
    std::ranges::copy(service_.tasks.pnrs().of(origin_->booked_as, now),
                      std::back_inserter(claims_));
  }
}

pnr_owner pnr_ownership::owner_at(office_no office) const {
  auto const claim = [&](claim_kind by) {
    auto const found = std::ranges::find_if(
        claims_, [&](auto const& each) { return each.office == office && each.by == by; });
    return found == claims_.end() ? nullptr : &*found;
  };
  auto const* const assigned = claim(claim_kind::assigned);
  auto const* const booked = claim(claim_kind::booked);
  // A later booking means that the reservation system has used the code again.
  if (assigned != nullptr && (booked == nullptr || booked->at <= assigned->at)) {
    auto out = pnr_owner{.by = claim_kind::assigned, .user = assigned->user, .shared_with = {}};
    for (auto const& each : claims_) {
      if (each.office == office && each.by == claim_kind::shared) {
        out.shared_with.push_back(each.user);
      }
    }
    return out;
  }
  auto const maker = origin_ && origin_->office == office ? origin_->made_by : account_id{};
  if (maker != account_id{} && !api::cloud::is_terminal(maker)) {
    return {.by = claim_kind::booked, .user = maker, .shared_with = {}};
  }
  if (booked != nullptr || maker != account_id{}) {
    return {.by = claim_kind::booked,
            .user = booked != nullptr ? booked->user : account_id{},
            .shared_with = {}};
  }
  // Otherwise others could have a ticket refunded that this user has paid for.
  auto const* const payer = claim(claim_kind::ticketed);
  return payer == nullptr
             ? pnr_owner{}
             : pnr_owner{.by = claim_kind::ticketed, .user = payer->user, .shared_with = {}};
}

std::optional<office_no> pnr_ownership::booking_office() const {
  if (origin_) {
    return origin_->office;
  }
  auto const* best = static_cast<bureau::pnr_claim const*>(nullptr);
  for (auto const& each : claims_) {
    // The earliest, so that no terminal can take a booking over by reporting its code.
    auto const rank = [](bureau::pnr_claim const& c) {
      return std::pair{c.by != claim_kind::booked, c.at};
    };
    best = best == nullptr || rank(each) < rank(*best) ? &each : best;
  }
  return best != nullptr ? std::optional{best->office} : std::nullopt;
}

bool pnr_ownership::was_authorised_to(office_no office) const {
  if (origin_) {
    return std::ranges::count(origin_->authorised, office) > 0;
  }
  auto const& tasks = service_.tasks.tasks();
  auto const found =
      tasks.list({.states = {task_state::done}, .types = {task_type::authorize_pnr}, .pnr = code_},
                 {.limit = kAuthorisationsMax});
  return std::ranges::any_of(found.rows, [&](bureau::task_row const& each) {
    auto const parameters = api::cloud::result_in(tasks.parameters(each.id).value_or(""));
    return stringified_at(parameters, "office") == office.text();
  });
}

bool pnr_ownership::has_access(account_id user, office_no office, pnr_owner const& owner) const {
  auto const records = service_.back.now();
  auto const where = records->where_is(office).value_or(scope{});
  return owner.user == user || std::ranges::count(owner.shared_with, user) > 0 ||
         (!owner.by && records->settings->is_on(offices::setting::outside_pnrs_allowed, where)) ||
         service_.with.people.access().may(user, permission_of("assignPnr"), where);
}

std::optional<office_no> pnr_ownership::guarding_office(office_no office) const {
  auto const home = booking_office();
  return home && home != office && service_.host_offices.are_of_one_agency(office, *home) &&
                 !was_authorised_to(office)
             ? home
             : std::nullopt;
}

bool pnr_ownership::allows(account_id user, office_no office) const {
  auto const here = owner_at(office);
  // At another host, two offices' bookings may have the same code.
  auto const is_decided_here =
      here.by == claim_kind::assigned || (here.by == claim_kind::booked && !origin_);
  if (auto const home = is_decided_here ? std::nullopt : guarding_office(office)) {
    return has_access(user, *home, owner_at(*home));
  }
  return has_access(user, office, here) || (!here.by && was_authorised_to(office));
}

bool pnr_ownership::allows_terminal(terminal_id terminal, office_no office) const {
  // Its own office's tasks were checked when they came, and its administrators may use those PNRs.
  return !guarding_office(office) ||
         !service_.tasks.tasks()
              .list({.terminals = {terminal},
                     .states = {task_state::assigned, task_state::running, task_state::uncertain},
                     .pnr = code_},
                    {.limit = 1})
              .rows.empty();
}

}  // namespace chepiao::agency
