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
          {.name = "passed on by",
           .value = g.passed_on_by != account_id{} ? words_of(g.passed_on_by) : ""},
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

// A grant is only passed on to somebody who has none, and goes with its source, so there is no
// cycle.
office_grant office_book::effective(office_grant grant) const {
  for (auto from = grant.passed_on_by; from != account_id{};) {
    auto const* const source = find(from, grant.office);
    grant.is_suspended |= source == nullptr || source->is_suspended;
    if (source == nullptr) break;
    if (source->until && (!grant.until || source->until < grant.until)) grant.until = source->until;
    from = source->passed_on_by;
  }
  return grant;
}

bool office_book::is_passed_on_by(account_id user,
                                  agency::office_no number,
                                  account_id source) const {
  for (auto const* grant = find(user, number);
       grant != nullptr && grant->passed_on_by != account_id{};
       grant = find(grant->passed_on_by, number)) {
    if (grant->passed_on_by == source) return true;
  }
  return false;
}

std::vector<account_id> office_book::passed_on_to(agency::office_no number,
                                                  account_id source) const {
  auto out = std::vector<account_id>{};
  for (auto const& each : grants) {
    if (is_passed_on_by(each.first, number, source)) out.push_back(each.first);
  }
  return out;
}

std::vector<agency::office_no> office_book::offices_of(account_id user, instant now) const {
  auto out = std::vector<agency::office_no>{};
  if (auto const all = grants.find(user); all != grants.end()) {
    for (auto const& [number, grant] : all->second) {
      if (may_work_for(user, number, now)) {
        out.push_back(number);
      }
    }
  }
  return out;
}

bool office_book::may_work_for(account_id user, agency::office_no number, instant now) const {
  auto const* const grant = find(user, number);
  auto const* const known = find(number);
  return grant != nullptr && known != nullptr && known->is_open && effective(*grant).holds_at(now);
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
    for (auto const& each : all) {
      auto const grant = effective(each.second);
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
