#include "agency/host/party.h"

#include <algorithm>
#include <chrono>

#include "agency/host/names.h"
#include "catalog/fare/fare_names.h"
#include "identity/accounts/document.h"
#include "sales/offer/party.h"

namespace chepiao::host {
namespace {

bool has_childs_age(turn const& t, draft const& work, person const& who) {
  if (work.legs.empty() || !who.document) return false;
  auto const born = birth_date_in(*who.document, normal_number(who.document_number));
  if (!born) return false;
  auto const last_day = t.with.schedule.today(work.legs.back().way.departs);
  auto const age = age_on(*born, std::chrono::sys_days{std::chrono::days{last_day.days}});
  return type_for_age(t.with.prices, t.with.limits, age) == "child" &&
         check_age(t.with.prices, t.with.limits, "child", false, age);
}

traveller traveller_of(person const& who) {
  auto out = traveller{.name = plain_name(who.name),
                       .document = who.document.value_or(document_type::none),
                       .document_number = normal_number(who.document_number),
                       .type = who.type};
  if (!who.chosen_type.empty()) {
    auto const built_in = passenger_by_name(who.chosen_type);
    out.type = built_in.value_or(passenger_type::adult);
    if (!built_in) out.category = who.chosen_type;
  }
  return out;
}

}  // namespace

std::vector<traveller> travellers_of(turn const& t, draft const& work) {
  auto entered = std::vector<traveller>{};
  auto by_age = std::vector<traveller>{};
  for (auto const& who : work.text.people) {
    entered.push_back(traveller_of(who));
    by_age.push_back(entered.back());
    if (who.type == passenger_type::adult && who.chosen_type.empty() &&
        has_childs_age(t, work, who)) {
      by_age.back().type = passenger_type::child;
    }
  }
  auto const has_companion = std::ranges::any_of(
      by_age, [](traveller const& each) { return each.type != passenger_type::child; });
  return has_companion ? by_age : entered;
}

std::vector<passenger_ref> passengers_of(turn const& t, draft const& work) {
  auto out = std::vector<passenger_ref>{};
  for (auto const& each : travellers_of(t, work)) {
    auto const& who = work.text.people[out.size()];
    auto const number = out.size() + 1;
    out.push_back({.passenger = passenger_id{number},
                   .document = document_hash{number},
                   .type = each.type,
                   .on_lap = who.on_lap,
                   .category = each.category,
                   .extras = who.extras});
  }
  return out;
}

}  // namespace chepiao::host
