#include "agency/directory/member.h"

#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "agency/directory/amount.h"
#include "agency/directory/task_names.h"
#include "platform/base/enum_table.h"

namespace chepiao::offices {
namespace {

constexpr auto kStatuses = std::to_array<std::pair<member_status, std::string_view>>(
    {{member_status::waiting, "waiting"},
     {member_status::active, "active"},
     {member_status::disabled, "disabled"}});

}  // namespace

std::string_view name_of(member_status status) {
  return enum_entry(kStatuses, status).second;
}

std::optional<member_status> member_status_named(std::string_view name) {
  auto const at = std::ranges::find(kStatuses, name, [](auto const& each) { return each.second; });
  return at == kStatuses.end() ? std::nullopt : std::optional{at->first};
}

description described(member const& m) {
  return {{.name = "scope", .value = m.where.text()},
          {.name = "status", .value = std::string{name_of(m.status)}},
          {.name = "types", .value = words_of(m.types)},
          {.name = "share", .value = fmt::to_string(m.share)},
          {.name = "credit", .value = to_text(m.credit)},
          {.name = "low_balance", .value = m.low_balance ? to_text(*m.low_balance) : ""},
          {.name = "granted", .value = m.is_granted ? words_of(true) : ""},
          {.name = "name", .value = m.contact.name, .is_private = true},
          {.name = "company", .value = m.contact.company, .is_private = true},
          {.name = "phone", .value = m.contact.phone, .is_private = true}};
}

member const* member_book::find(account_id who) const {
  auto const at = members.find(who);
  return at == members.end() ? nullptr : &at->second;
}

}  // namespace chepiao::offices
