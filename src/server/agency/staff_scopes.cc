#include "server/agency/staff_scopes.h"

#include <algorithm>
#include <ranges>

#include "agency/service/cloud.h"
#include "identity/accounts/access_control.h"

namespace chepiao::api::cloud {

std::vector<scope> scopes_with(agency_cloud const& all,
                               account_id who,
                               std::string_view permission) {
  auto const book = all.with.people.access().book();
  auto const over = offices::reach_of(*book, who, permission_of(permission), all.with.time.now());
  auto out = std::vector<scope>{};
  for (auto const& each : book->grants()) {
    if (each.holder == who && over.covers(each.where) && !offices::reach{out}.covers(each.where)) {
      std::erase_if(out, [&](scope const& other) { return each.where.contains(other); });
      out.push_back(each.where);
    }
  }
  return out;
}

std::string scopes_text(std::vector<scope> const& scopes) {
  auto out = std::string{};
  for (auto const& each : scopes) {
    out += out.empty() ? "" : " ";
    out += each.text();
  }
  return out;
}

std::vector<std::string> scope_names(std::string_view text) {
  auto out = std::vector<std::string>{};
  for (auto const each : std::views::split(text, ' ')) {
    out.emplace_back(each.begin(), each.end());
  }
  return out;
}

bool covers_scopes(offices::reach const& over, std::string_view text) {
  return !text.empty() && std::ranges::all_of(scope_names(text), [&](std::string const& each) {
    return over.covers(scope::parse(each).value_or(scope{}));
  });
}

}  // namespace chepiao::api::cloud
