#include "server/agency/member_json.h"

#include <bitset>

#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/service/cloud.h"
#include "agency/service/publishing.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/customer_directory.h"
#include "server/agency/read_types.h"
#include "server/agency/task_text.h"

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

std::bitset<agency::kTaskTypes> effective_operations(identity const& people,
                                                     offices::member const& member) {
  auto out = std::bitset<agency::kTaskTypes>{};
  if (!people.customers().is_disabled(member.account)) {
    for (auto i = std::size_t{0}; i < out.size(); ++i) {
      out[i] = may_have_done(people.access(), member, static_cast<agency::task_type>(i));
    }
  }
  return out;
}

json::array member_roles_json(asking const& a, account_id account) {
  auto out = json::array{};
  auto const now = a.all.with.time.now();
  auto const book = a.all.with.people.access().book();
  for (auto const& each : book->grants()) {
    if (each.holder == account && (!each.until || now < *each.until) &&
        (account == a.who || a.over.covers(each.where))) {
      out.push_back(json::object{{"role", each.role},
                                 {"scope", each.where.text()},
                                 {"until", time_text(a.all, each.until)}});
    }
  }
  return out;
}

}  // namespace

json::object member_json(asking const& a, offices::member const& m) {
  auto const& people = a.all.with.people;
  auto const funds = a.all.tasks.money().balance(m.account);
  auto const last = people.customers().last_sign_in_of(m.account);
  auto const records = a.all.back.now();
  auto offices = json::array{};
  for (auto const number : records->offices_of(m.account, a.all.with.time.now())) {
    offices.push_back(json::value(number.text()));
  }
  return {{"user", m.username},
          {"scope", m.where.text()},
          {"status", offices::name_of(m.status)},
          {"types", names_of(m.types)},
          {"share", m.share},
          {"offices", offices},
          {"balance", offices::to_text(funds.cash)},
          {"held", offices::to_text(funds.held)},
          {"credit", offices::to_text(m.credit)},
          {"low_balance", offices::to_text(records->low_balance_of(m.account))},
          {"since", time_text(a.all, m.since)},
          {"operations", names_of(effective_operations(people, m))},
          {"granted", m.is_granted},
          {"managed", m.is_managed},
          {"account_disabled", people.customers().is_disabled(m.account)},
          {"roles", member_roles_json(a, m.account)},
          {"last_sign_in_at", last ? time_text(a.all, last->at) : json::value{}}};
}

result<json::object> stored_member_json(asking const& a, account_id account) {
  auto const records = a.all.back.now();
  auto const* const member = records->members->find(account);
  if (member == nullptr) return refuse(refusal_code::unknown_account);
  return member_json(a, *member);
}

}  // namespace chepiao::api::cloud
