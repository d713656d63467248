#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <unordered_set>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/customer_directory.h"
#include "identity/accounts/form.h"
#include "platform/text/typed_text.h"
#include "server/agency/endpoints.h"
#include "server/agency/member_json.h"
#include "server/common/query.h"

// The list of agency users: search, filters and paging.

namespace chepiao::api::cloud {
namespace {

// A member's place in the list: the time of joining, then the account.
using member_position = std::pair<instant, account_id>;

struct member_query {
  std::string text{};  // a part of the username
  std::optional<offices::member_status> status{};
  std::optional<bool> is_administrator{};
  scope within{};
  std::optional<member_position> before{};
  std::size_t limit = 0;  // 0: everybody, oldest first
};

std::string member_cursor(offices::member const& m) {
  return fmt::format("{}-{}", m.since.time_since_epoch().count(), customer_id_text(m.account));
}

std::optional<member_position> parse_member_cursor(std::string_view text) {
  auto const dash = text.find('-');
  if (dash == std::string_view::npos) {
    return std::nullopt;
  }
  auto const since = number_in(text.substr(0, dash));
  auto const account = parse_customer_id(text.substr(dash + 1));
  if (!since || !account) {
    return std::nullopt;
  }
  return member_position{instant{milliseconds{static_cast<std::int64_t>(*since)}}, *account};
}

result<member_query> read_member_query(http::request const& request) {
  auto out = member_query{};
  if (auto const text = request.query_value("q")) {
    if (text->size() > kWordMax) return refuse(refusal_code::invalid_field, "q");
    out.text = normal_username(visible_text(*text));
  }
  if (auto const status = request.query_value("status")) {
    out.status = offices::member_status_named(*status);
    if (!out.status) return refuse(refusal_code::invalid_field, "status");
  }
  if (auto const role = request.query_value("role")) {
    if (*role != kAdministratorRole && *role != "user") {
      return refuse(refusal_code::invalid_field, "role");
    }
    out.is_administrator = *role == kAdministratorRole;
  }
  if (auto const text = request.query_value("scope")) {
    auto const within = scope::parse(*text);
    if (!within) return refuse(refusal_code::invalid_field, "scope");
    out.within = *within;
  }
  if (auto const before = request.query_value("before")) {
    out.before = parse_member_cursor(*before);
    if (!out.before) return refuse(refusal_code::invalid_field, "before");
  }
  if (out.before || request.query_value("limit")) {
    out.limit = TRY(query_number(request, "limit", {.most = bureau::kPageMax, .otherwise = 50}));
  }
  return out;
}

std::unordered_set<account_id> administrators_within(asking const& a) {
  auto out = std::unordered_set<account_id>{};
  auto const now = a.all.with.time.now();
  auto const book = a.all.with.people.access().book();
  for (auto const& each : book->grants()) {
    if (each.role == kAdministratorRole && (!each.until || now < *each.until) &&
        a.over.covers(each.where)) {
      out.insert(each.holder);
    }
  }
  return out;
}

void keep_matching_members(asking const& a,
                           member_query const& query,
                           std::vector<offices::member const*>& members) {
  auto const administrators = administrators_within(a);
  auto const status_of = [&](offices::member const& m) {
    return a.all.with.people.customers().is_disabled(m.account) ? offices::member_status::disabled
                                                                : m.status;
  };
  std::erase_if(members, [&](offices::member const* m) {
    return !m->username.contains(query.text) || !query.within.contains(m->where) ||
           (query.status && *query.status != status_of(*m)) ||
           (query.is_administrator &&
            *query.is_administrator != administrators.contains(m->account));
  });
}

}  // namespace

result<told> list_members(asking const& a) {
  auto const query = TRY(read_member_query(a.request));
  auto const records = a.all.back.now();
  auto members = records->members_within(a.over);
  auto const waiting =
      std::ranges::count(members, offices::member_status::waiting, &offices::member::status);
  keep_matching_members(a, query, members);
  auto const total = members.size();
  auto next = boost::json::value{};
  if (query.limit > 0) {
    std::erase_if(members, [&](offices::member const* m) {
      return query.before && member_position{m->since, m->account} >= *query.before;
    });
    std::ranges::reverse(members);
    if (members.size() > query.limit) {
      members.resize(query.limit);
      next = member_cursor(*members.back());
    }
  }
  auto rows = boost::json::array{};
  for (auto const* const each : members) {
    rows.push_back(member_json(a, *each));
  }
  return told{.body = boost::json::object{{"members", std::move(rows)},
                                          {"total", total},
                                          {"waiting", waiting},
                                          {"next", std::move(next)}}};
}

}  // namespace chepiao::api::cloud
