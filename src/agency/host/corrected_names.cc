#include "agency/host/corrected_names.h"

#include <algorithm>
#include <utility>

#include "agency/host/names.h"
#include "identity/accounts/customer_search.h"
#include "identity/accounts/name_corrections.h"
#include "platform/text/ascii.h"

namespace chepiao::host {

void apply_corrected_names(turn const& t, pnr& booking) {
  for (auto& who : booking.text.people) {
    if (t.with.people.corrections().shown(who.id, booking.order) == who.id) continue;
    if (auto const corrected = t.with.people.find(who.id, booking.order)) {
      who.name = corrected->name;
    }
  }
}

std::vector<pnr> pnrs_with_corrected_name(turn const& t, std::string_view name) {
  constexpr auto kExactMatchesMax = std::size_t{200};
  auto const corrections = t.with.people.corrections().all();
  if (corrections.empty()) return {};
  auto const wanted = upper_case(plain_name(name));
  auto const& search = t.with.people.search();
  auto const matches = search.find_people(wanted, kExactMatchesMax);
  auto ids = std::vector<passenger_id>(corrections.size());
  std::ranges::transform(corrections, ids.begin(), [](auto const& each) { return each.first; });
  auto const named = search.among(matches.words, ids);
  auto const has_name = [&](person const& who) {
    return upper_case(plain_name(who.name)) == wanted;
  };
  auto out = std::vector<pnr>{};
  for (auto const& [id, booking] : corrections) {
    if (!std::ranges::binary_search(named, id) &&
        std::ranges::count(matches.others.found, id, &customer_match::passenger) == 0) {
      continue;
    }
    for (auto& each : t.records.of_order(booking)) {
      apply_corrected_names(t, each);
      if (each.office == t.office->number && std::ranges::any_of(each.text.people, has_name)) {
        out.push_back(std::move(each));
      }
    }
  }
  return out;
}

}  // namespace chepiao::host
