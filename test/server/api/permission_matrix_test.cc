#include <algorithm>
#include <array>
#include <chrono>
#include <fstream>
#include <functional>
#include <iostream>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "test/server/api/agency_permissions.h"
#include "test/server/api/permissions.h"
#include "test/server/api/shop.h"

// Every operation asked for by everybody about everything: who they are decides, and nothing else.

namespace chepiao::test::permission_matrix_tests {
namespace {

enum class answer : std::uint8_t { done, sign_in_first, not_allowed, not_there, broken };

std::string_view text_of(answer a) {
  switch (a) {
    case answer::done:
      return "was answered";  // perhaps with a refusal that has nothing to do with who asks
    case answer::sign_in_first:
      return "unauthenticated";
    case answer::not_allowed:
      return "not allowed";
    case answer::not_there:
      return "not there";
    case answer::broken:
      return "broken";
  }
  return "?";
}

answer answer_in(http_response const& r) {
  auto const code = r.status >= 400 ? text_at(r, "/code") : "";
  if (code == "unauthenticated" || code == "40101") return answer::sign_in_first;
  if (r.status == 403) return answer::not_allowed;
  constexpr auto kNotThere = std::to_array<std::string_view>(
      {"unknown_order", "unknown_departure", "unknown_job", "unknown_role", "unknown_session",
       "unknown_shift", "unknown_sign_in", "unknown_message", "unknown_sale", "unknown_payment",
       "unknown_payout", "unknown_account", "unknown_client", "unknown_draft", "unknown_promo_code",
       "unknown_report_schedule", "unknown_approval", "invitation_invalid", "not_found"});
  if (std::ranges::find(kNotThere, code) != kNotThere.end()) {
    return answer::not_there;
  }
  return r.status >= 200 && r.status < 500 ? answer::done : answer::broken;
}

// Somebody, or somebody who pretends to be the owner.
struct subject {
  std::string name;
  std::string account;  // empty: nobody
  std::function<header_list()> headers;
  std::string query{};   // what they add to the address
  std::string role{};    // empty: works elsewhere
  bool in_part = false;  // has it in an agency only
  bool is_program = false;
};

struct object {
  std::string name;
  std::string id;
  std::string owner;  // empty: there is none such
};

class everybody_and_everything {
 public:
  everybody_and_everything() {
    world.open_agencies();
    auto const late = world.sign_up("late");
    world.hire("temporary", {.username = {},
                             .role = "administrator",
                             .until = world.time.now() + std::chrono::hours{1}});
    world.advance(std::chrono::hours{13});
    auto const mine = world.sign_up("owner");
    auto const left = world.sign_in("owner");
    world.connect().request("DELETE", "/api/v1/sessions", "", as(left));
    pretend("nobody", {});
    pretend("an empty token", {{"Authorization", "Bearer "}});
    pretend("a made-up token", {{"Authorization", "Bearer " + std::string(43, 'A')}});
    pretend("a shortened token", {{"Authorization", "Bearer " + mine.substr(0, mine.size() - 1)}});
    pretend("a longer token", {{"Authorization", "Bearer " + mine + "A"}});
    pretend("another scheme", {{"Authorization", "Basic " + mine}});
    pretend("a token in a cookie", {{"Cookie", "token=" + mine}});
    pretend("a token in the address", {}, "access_token=" + mine);
    pretend("an expired session", {{"Authorization", "Bearer " + late}});
    pretend("a session that was ended", {{"Authorization", "Bearer " + left}});
    add("owner", mine);
    add("other", world.sign_up("other"));
    add("temporary", world.sign_in("temporary"));
    add("dismissed", world.hire("dismissed"));
    world.dismiss("dismissed");
    for (auto const* role : {"administrator", "dispatcher", "clerk", "gate", "driver", "support",
                             "finance", "auditor", "technician", "customer"}) {
      add(role, world.hire(role, {.username = {}, .role = role}), role);
    }
    add("head-of-agency",
        world.hire("head-of-agency",
                   {.username = {}, .role = "administrator", .where = *scope::parse("/acme")}),
        "administrator");
    subjects.back().in_part = true;
    add("program", world.connect_client("program"));
    subjects.back().is_program = true;
    add("selling program", world.connect_client("selling-program", "customer"), "customer");
    subjects.back().is_program = true;
    orders = {{"the owner's order", buy("owner"), "owner"},
              {"the other's order", buy("other"), "other"},
              {"an order that is not there", "0123456789abcdef0123456789abcdef", ""},
              {"no order number", "1%20or%201", ""}};
    auto client = world.connect();
    sessions = {{"the owner's session", session_named(client, world.sign_in("owner")), "owner"},
                {"a session that is not there", "0123456789abcdef", ""},
                {"no session", "1%20or%201", ""}};
    sales = {{"a sale", world.announce_sale(), "anybody"},
             {"a sale that is not there", "7", ""},
             {"no sale", "seven", ""}};
  }

  shop world;
  std::vector<subject> subjects;
  std::vector<object> orders;
  std::string letter = world.lose_letter();
  std::string voucher = goodwill_code(world);
  std::vector<object> sessions;
  std::vector<object> sales;

 private:
  void pretend(std::string name, header_list headers, std::string query = {}) {
    subjects.push_back({.name = std::move(name),
                        .account = {},
                        .headers = [headers = std::move(headers)] { return headers; },
                        .query = std::move(query)});
  }
  void add(std::string const& name, std::string const& token, std::string role = {}) {
    subjects.push_back({.name = name,
                        .account = name,
                        .headers = [token] { return as(token); },
                        .role = std::move(role)});
  }
  std::string buy(std::string const& name) {
    auto const held = world.connect().post("/api/v1/orders", order_body(departure(1)),
                                           as(world.sign_in(name), "held"));
    EXPECT_EQ(held.status, 201) << held.body;
    return text_at(held, "/order_id");
  }
};

std::string replaced(std::string text, std::string_view what, std::string_view with) {
  auto const at = text.find(what);
  return at == std::string::npos ? text : text.replace(at, what.size(), with);
}

// What the operation may be asked about.
std::vector<object> objects_of(row const& r, everybody_and_everything const& all) {
  auto const is_of_agencies = r.pattern.contains("/agency") || r.pattern.contains("/tasks/");
  if (is_of_agencies && r.pattern.contains('{')) {
    return {{"something that is not there", "nothing", ""}};
  }
  if (r.pattern.contains("/billing-") && r.pattern.contains('{')) {
    return {{"a billing account or invoice that is not there", "nothing", ""}};
  }
  if (r.pattern.ends_with("/charge")) {
    return {{"an order, for a billing account that is not there", all.orders.front().id, ""}};
  }
  if (r.pattern.ends_with("/terms/{number}")) {
    return {{"terms that are not there", "", ""}};
  }
  if (r.pattern.contains("/resellers/{name}")) {
    return {{"a reseller that is not there", "nothing", ""}};
  }
  if (r.pattern.ends_with("/counter/account") || r.pattern.ends_with("/account/statement")) {
    return {{"a reseller's account, where one has none", "", ""}};
  }
  if (r.pattern.contains("/host/sessions/{name}")) {
    return {{"a workplace", "WEB", "anybody"}};
  }
  if (r.pattern.starts_with("/api/v1/agency/me") && r.method != "POST") {
    return {{"an account with agencies, where one has none", "", ""}};
  }
  if (r.pattern == "/api/v1/agency/price-list") {
    return {{"the prices of somebody who is not approved", "", ""}};
  }
  if (r.pattern.contains("/orders/{id}") || r.pattern.contains("/bookings/{reference}")) {
    return all.orders;
  }
  if (r.pattern.find("/letters/{id}") != std::string_view::npos) {
    auto out = std::vector<object>{{"a letter that is not there", "999", ""},
                                   {"no letter", "1%20or%201", ""}};
    if (!r.pattern.ends_with("/drop")) {  // the first who may would leave none for the others
      out.push_back({"a letter", all.letter, "anybody"});
    }
    return out;
  }
  if (r.pattern.find("/sessions/{id}") != std::string_view::npos) {
    return all.sessions;
  }
  if (r.pattern.find("/sales/{id}") != std::string_view::npos) {
    return all.sales;
  }
  if (r.pattern.find("/departures/{id}") != std::string_view::npos) {
    return {{"a departure", departure(), "anybody"},
            {"a departure that is not there", "999-20261123", ""},
            {"no departure", "12-yesterday", ""}};
  }
  if (r.pattern.starts_with("/api/v1/provider-sign-ins")) {
    return {{"an identity provider, where none is in use", "", ""}};
  }
  if (r.pattern.find("/watch-jobs/{id}") != std::string_view::npos) {
    return {{"a watch job that is not there", "0123456789abcdef", ""}};
  }
  if (r.pattern.find("/travellers/{id}") != std::string_view::npos) {
    return {{"a traveller who is not there", "0123456789abcdef", ""}};
  }
  if (r.pattern.find("/notification-channels/{id}") != std::string_view::npos) {
    return {{"a channel that is not there", "0123456789abcdef", ""}};
  }
  if (r.pattern.find("/payments/{id}") != std::string_view::npos) {
    return {{"a payment that is not there", "0123456789abcdef0123456789abcdef", ""}};
  }
  if (r.pattern.find("/payouts/{id}") != std::string_view::npos) {
    return {{"a payout that is not there", "0123456789abcdef0123456789abcdef-1", ""}};
  }
  if (r.pattern.contains("/passenger-calls/{id}")) return {{"no call", "first", ""}};
  if (r.pattern.contains("/customers/{id}")) {
    return {{"a customer who is not there", "0123456789abcdef", ""}};
  }
  if (r.pattern.find("/balances/{name}") != std::string_view::npos) {
    return {{"an account", "owner", "anybody"}, {"an account that is not there", "nothing", ""}};
  }
  if (r.pattern.find("/payment-notices/{name}") != std::string_view::npos) {
    return {{"a provider that is not in use", "alipay", ""}};
  }
  if (r.pattern.contains("/approvals/{id}")) {
    return {{"a request that is not there", "4711", ""}};
  }
  if (r.pattern.contains("/admin/vouchers/{id}")) {
    return {{"an entry that is not there", "V-4711", ""}};
  }
  if (r.pattern.contains("/role-limits/{name}")) {
    return {{"a role that is not there", "nothing", ""}};
  }
  if (r.pattern.contains("/shifts/{id}")) {
    return {{"a shift that is not there", "4711", ""}, {"no shift", "1%20or%201", ""}};
  }
  if (r.pattern.contains("/report-schedules/{id}")) {
    return r.method == "PUT" ? std::vector<object>{{"a schedule", "morning", "anybody"}}
                             : std::vector<object>{{"a schedule that is not there", "nothing", ""}};
  }
  if (r.pattern.contains("/shop/") && r.pattern.ends_with("{name}")) {
    return r.method == "PUT" ? std::vector<object>{{"a page", "luggage", "anybody"}}
                             : std::vector<object>{{"something that is not there", "nothing", ""}};
  }
  if (r.pattern.contains("/connections/{name}")) {
    return {{"a section", "sandbox", "anybody"}, {"a section that is not there", "nothing", ""}};
  }
  if (r.pattern.contains("/backups/{") || (r.pattern.ends_with("/backups") && r.method == "POST")) {
    return {{"a backup, where there is no backup job", "nothing", ""}};
  }
  if (r.pattern.contains("/texts/{language}") || r.pattern.contains("/translations/{language}")) {
    return {{"a language that is not there", "", ""}};
  }
  if (r.pattern.contains("/invitations/{id}") || r.pattern.ends_with("/invitations/preview") ||
      r.pattern.ends_with("/me/invitations")) {
    return {{"an invitation that is not there", "4711", ""}};
  }
  if (r.pattern.contains("/imports/{kind}")) {
    return {{"a table that is not there", "nothing", ""}};
  }
  if (r.pattern.contains("/promo-codes/{id}")) {
    return {{"a promo code that is not there", "NOTHING", ""}};
  }
  if (r.pattern.contains("/drafts/{draft}")) {
    return {{"a draft that is not there", "", ""}};
  }
  if (r.pattern.find("/grants/{id}") != std::string_view::npos) {
    return {{"a grant that is not there", "4711", ""}, {"no grant", "1%20or%201", ""}};
  }
  if (r.pattern.find("/watched/{id}") != std::string_view::npos) {
    return {{"an account", "4711", "anybody"}, {"no account", "4711x", ""}};
  }
  if (r.pattern.find("/clients/{name}") != std::string_view::npos) {
    return r.method == "PUT" ? std::vector<object>{{"a program", "machine", "anybody"}}
                             : std::vector<object>{{"a program that is not there", "nothing", ""}};
  }
  if (r.pattern.find("/roles/{name}") != std::string_view::npos) {
    return r.method == "PUT" ? std::vector<object>{{"a role", "watch", "anybody"}}
                             : std::vector<object>{{"a role that is not there", "nothing", ""}};
  }
  if (r.pattern.contains("/staff/{username}")) {
    return {{"a colleague who is not there", "nothing", ""}};
  }
  if (r.pattern.find("/device-sign-ins/{id}") != std::string_view::npos) {
    return {{"a sign-in that is not there", "nothing", ""}};
  }
  if (r.pattern.find("{name}") != std::string_view::npos) {
    return {{"a job", "count", "anybody"}, {"a job that is not there", "nothing", ""}};
  }
  return {{"it", "", "anybody"}};
}

bool has_permission(row const& r, subject const& who) {
  auto const by_role =
      who.role == "administrator" ||
      (!who.role.empty() && (" " + std::string{r.roles} + " ").contains(" " + who.role + " "));
  return by_role && (!who.in_part || r.who == access::staff_of_part);
}

bool is_about_a_person(row const& r) {
  constexpr auto kPlaces = std::to_array<std::string_view>(
      {"/api/v1/me", "/api/v1/sessions", "/api/v1/device-sign-ins"});
  return std::ranges::any_of(kPlaces, [&](auto place) { return r.pattern.starts_with(place); });
}

answer expected(row const& r, subject const& who, object const& about) {
  auto const there = about.owner.empty() ? answer::not_there : answer::done;
  if (r.who == access::program) {
    return answer::sign_in_first;
  }
  if (r.who == access::everybody) {
    return there;
  }
  if (who.account.empty()) {
    return answer::sign_in_first;
  }
  // Programs need a role for what people may do by themselves, and have no account of their own.
  if (who.is_program && (who.role.empty() || is_about_a_person(r))) {
    return answer::not_allowed;
  }
  switch (r.who) {
    case access::staff:
    case access::staff_of_part:
      return has_permission(r, who) ? there : answer::not_allowed;
    case access::owner:
      return about.owner == who.account ? answer::done : answer::not_there;
    case access::everybody:
    case access::signed_in:
    case access::program:
      break;
  }
  return there;
}

// The same table for people, as it stands at the end of test/golden/permission-matrix.md.
class printed_matrix {
 public:
  explicit printed_matrix(std::vector<subject> const& all) {
    auto line = std::string{"|---|---|"};
    text_ = "| operation | about |";
    for (auto const& each : all) {
      if (is_shown(each)) {
        text_ += ' ' + each.name + " |";
        line += "---|";
      }
    }
    text_ += '\n' + line + '\n';
  }
  void begin(row const& r, object const& about) {
    text_ += "| `" + std::string{r.method} + ' ' + std::string{r.pattern} + "` | " + about.name;
    text_ += " |";
  }
  void add(subject const& who, answer a) {
    if (is_shown(who)) {
      text_ += ' ' + std::string{sign_of(a)} + " |";
    }
  }
  void end() { text_ += '\n'; }
  std::string const& text() const { return text_; }

 private:
  // Whoever only pretends is answered as nobody is.
  static bool is_shown(subject const& s) { return !s.account.empty() || s.name == "nobody"; }
  static std::string_view sign_of(answer a) {
    switch (a) {
      case answer::done:
        return "yes";
      case answer::sign_in_first:
        return "401";
      case answer::not_allowed:
        return "403";
      case answer::not_there:
        return "404";
      case answer::broken:
        break;
    }
    return "?";
  }
  std::string text_;
};

std::string printed_in_documentation() {
  auto file = std::ifstream{CHEPIAO_SOURCE_DIR "/test/golden/permission-matrix.md"};
  auto const all = std::string{std::istreambuf_iterator{file}, {}};
  auto const at = all.find("| operation | about |");
  return at == std::string::npos ? "" : all.substr(at);
}

TEST(permission_matrix, has_no_cell_that_is_wrong) {
  auto all = everybody_and_everything{};
  auto printed = printed_matrix{all.subjects};
  auto cells = 0;
  auto wrong = 0;
  auto rows = std::vector<row>{kRows.begin(), kRows.end()};
  rows.insert(rows.end(), kAgencyRows.begin(), kAgencyRows.end());
  for (auto const& r : rows) {
    for (auto const& about : objects_of(r, all)) {
      printed.begin(r, about);
      for (auto const& who : all.subjects) {
        auto path = replaced(without_draft_captures(std::string{r.pattern}), "{id}", about.id);
        path = replaced(replaced(path, "{name}", about.id), "{n}", "1");
        path = replaced(replaced(path, "{reference}", about.id), "{journey_id}", about.id + "-1");
        path = replaced(path, "{kind}", about.id);
        if (r.pattern == "/api/v1/journeys" || r.pattern == "/api/v1/lowest-fares") {
          path += "?from=Aton&to=Cton&date=2026-11-23";
        } else if (r.pattern.ends_with("/seats") || r.pattern.ends_with("/availability")) {
          path += "?class=second";
        } else if (r.pattern == "/api/v1/departures/{id}/extras") {
          path += "?class=second&from=Aton&to=Cton";
        }
        if (!who.query.empty()) {
          path += (path.find('?') == std::string::npos ? "?" : "&") + who.query;
        }
        auto const signs_out = r.pattern == "/api/v1/sessions" && r.method == "DELETE" &&
                               !who.account.empty() && !who.is_program;
        auto headers = signs_out ? as(all.world.sign_in(who.account)) : who.headers();
        headers.emplace_back("Idempotency-Key", "cell-" + std::to_string(++cells));
        if (!r.body.empty()) {
          headers.emplace_back("Content-Type", content_type_of(r));
        }
        auto const body =
            replaced(replaced(std::string{r.body}, "{id}", about.id), "{voucher}", all.voucher);
        auto const got = all.world.connect().request(std::string{r.method}, path, body, headers);
        auto const is = answer_in(got);
        auto const should = expected(r, who, about);
        wrong += is == should ? 0 : 1;
        printed.add(who, should);
        EXPECT_EQ(is, should) << r.method << ' ' << r.pattern << " by " << who.name << " about "
                              << about.name << ": " << text_of(is) << ", not " << text_of(should)
                              << "\n  " << got.status << ' ' << got.body.substr(0, 200);
      }
      printed.end();
    }
  }
  if (printed.text() != printed_in_documentation()) {
    auto const newer = testing::TempDir() + "permissions-table.md";
    std::ofstream{newer} << printed.text();
    ADD_FAILURE() << "the table at the end of test/golden/permission-matrix.md is another one: "
                  << newer;
  }
  RecordProperty("cells", cells);
  EXPECT_GE(cells, 1'500);
  std::cout << cells << " cells, " << wrong << " mismatches\n";
}

}  // namespace
}  // namespace chepiao::test::permission_matrix_tests
