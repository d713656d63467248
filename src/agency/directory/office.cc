#include "agency/directory/office.h"

#include <algorithm>
#include <tuple>

namespace chepiao::offices {

std::string_view name_of(office_kind kind) {
  return kind == office_kind::air ? "air" : "rail";
}

std::optional<office_kind> office_kind_named(std::string_view name) {
  for (auto const kind : {office_kind::rail, office_kind::air}) {
    if (name == name_of(kind)) return kind;
  }
  return std::nullopt;
}

description described(office const& o) {
  return {{.name = "name", .value = o.name},
          {.name = "kind", .value = std::string{name_of(o.kind)}},
          {.name = "scope", .value = o.where.text()},
          {.name = "station", .value = o.station},
          {.name = "buyer", .value = words_of(o.buyer)},
          {.name = "contact", .value = o.contact, .is_private = true},
          {.name = "open", .value = words_of(o.is_open)}};
}

description described(office_grant const& g) {
  return {{.name = "until", .value = g.until ? words_of(*g.until) : "for good"},
          {.name = "suspended", .value = words_of(g.is_suspended)},
          {.name = "remark", .value = g.remark, .is_private = true}};
}

office const* office_book::find(agency::office_no number) const {
  auto const at = offices.find(number);
  return at == offices.end() ? nullptr : &at->second;
}

office_kind office_book::kind_of(agency::office_no number) const {
  auto const* const known = find(number);
  return known != nullptr ? known->kind : office_kind::rail;
}

office_grant const* office_book::find(account_id user, agency::office_no number) const {
  auto const all = grants.find(user);
  if (all == grants.end()) {
    return nullptr;
  }
  auto const at = all->second.find(number);
  return at == all->second.end() ? nullptr : &at->second;
}

std::vector<agency::office_no> office_book::offices_of(account_id user, instant now) const {
  auto out = std::vector<agency::office_no>{};
  if (auto const all = grants.find(user); all != grants.end()) {
    for (auto const& [number, grant] : all->second) {
      auto const* const known = find(number);
      if (known != nullptr && known->is_open && grant.holds_at(now)) {
        out.push_back(number);
      }
    }
  }
  return out;
}

bool office_book::may_work_for(account_id user, agency::office_no number, instant now) const {
  auto const* const grant = find(user, number);
  auto const* const known = find(number);
  return grant != nullptr && known != nullptr && known->is_open && grant->holds_at(now);
}

std::vector<office_grant> office_book::grants_for(agency::office_no number) const {
  auto out = std::vector<office_grant>{};
  for (auto const& [user, all] : grants) {
    if (auto const at = all.find(number); at != all.end()) {
      out.push_back(at->second);
    }
  }
  std::ranges::sort(out, {}, &office_grant::user);
  return out;
}

std::vector<office_grant> office_book::ending(instant now, instant before) const {
  auto out = std::vector<office_grant>{};
  for (auto const& [user, all] : grants) {
    for (auto const& [number, grant] : all) {
      if (grant.holds_at(now) && grant.until && *grant.until < before) {
        out.push_back(grant);
      }
    }
  }
  std::ranges::sort(out, {},
                    [](office_grant const& g) { return std::tuple{*g.until, g.user, g.office}; });
  return out;
}

}  // namespace chepiao::offices
