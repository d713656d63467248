#include <chrono>
#include <future>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "identity/accounts/staff_invitations.h"
#include "test/server/api/booking_shop.h"

namespace chepiao::test::invitation_tests {
namespace {

class invitations : public booking_shop {
 protected:
  std::string new_token_of(std::string const& id, std::string const& inviter) {
    auto const link = text_at(
        send("POST", "admin/invitations/" + id + "/resend", {{"as_link", true}}, inviter), "/link");
    return link.substr(link.find("#token=") + 7);
  }
  http_response invite_by(std::string const& inviter,
                          std::string const& role,
                          std::string const& email = "new@example.org") {
    return send("POST", "admin/invitations", {{"email", email}, {"role", role}}, inviter);
  }
  std::string invite(std::string const& email = "new@example.org") {
    auto const emailed = accepted(invite_by(staff, "clerk", email));
    EXPECT_EQ(at(emailed, "/link"), "absent");
    return new_token_of(at(emailed, "/invitation/invitation_id"), staff);
  }
  http_response accept(std::string const& token,
                       char const* username = "carl",
                       char const* password = "correct horse") {
    return world.connect().post(
        "/api/v1/invitations/accept",
        serialize(object{{"token", token}, {"username", username}, {"password", password}}));
  }
  value preview(std::string const& token) {
    return parsed(
        world.connect().post("/api/v1/invitations/preview", serialize(object{{"token", token}})));
  }
  value pending() { return accepted(send("GET", "admin/invitations", {}, staff)); }
  std::string roles_of(std::string const& token) {
    return each_of(accepted(send("GET", "permissions", {}, token)), "/grants", "/role");
  }
  void put_role(std::string const& name, list const& permissions) {
    accepted(
        send("PUT", "admin/roles/" + name, {{"title", name}, {"permissions", permissions}}, staff));
  }
};

TEST_F(invitations, give_the_role_once_also_after_a_restart) {
  auto const token = invite();
  world.restart();
  expect_schema(pending(), "StaffInvitations");
  EXPECT_EQ(at(preview(token), "/invitation/role_en"), "Counter clerk");
  EXPECT_EQ(at(preview(token), "/has_account"), "false");
  EXPECT_EQ(text_at(accept(token, "carl", "short"), "/code"), "weak_password");
  EXPECT_EQ(text_at(accept(token, "Buyer"), "/code"), "username_taken");
  EXPECT_EQ(text_at(accept(token, "a b"), "/field"), "username");
  ASSERT_EQ(accept(token).status, 201);
  EXPECT_EQ(roles_of(world.sign_in("carl")), "clerk");
  EXPECT_EQ(text_at(accept(token, "other"), "/code"), "invitation_invalid");
  EXPECT_EQ(at(pending(), "/invitations"), "[]");

  auto const stored = send("GET", "admin/logbook", {}, staff).body;
  EXPECT_FALSE(stored.contains(token) || stored.contains("new@"));
  EXPECT_EQ(each_of(accepted(send("GET", "admin/logbook?view=actions", {}, staff)), "/entries",
                    "/text_en"),
            "carl accepted an invitation from staff into the role “Counter clerk”. "
            "staff renewed the invitation of carl into the role “Counter clerk”. "
            "staff invited carl into the role “Counter clerk”.");
}

TEST_F(invitations, admit_one_of_two_racing_requests) {
  auto const token = invite();
  auto other = std::async(std::launch::async, [&] { return accept(token, "dora").status; });
  auto const own = accept(token).status;
  EXPECT_EQ((std::set{own, other.get()}), (std::set{201, 404}));
}

TEST_F(invitations, expire_and_are_renewed_replaced_and_revoked) {
  auto const first = invite();
  world.advance(staff_invitations::kLifetime);
  staff = world.sign_in("staff");
  EXPECT_EQ(text_at(accept(first), "/code"), "invitation_expired");
  EXPECT_EQ(each_of(pending(), "/invitations", "/expired"), "true");
  auto const second = new_token_of("1", staff);
  EXPECT_EQ(at(preview(first), "/code"), "invitation_invalid");
  EXPECT_EQ(at(preview(second), "/invitation/expired"), "false");
  auto const third = invite("NEW@example.org");
  EXPECT_EQ(at(preview(second), "/code"), "invitation_invalid");
  EXPECT_EQ(world.connect().request("DELETE", "/api/v1/admin/invitations/2", "", as(staff)).status,
            204);
  EXPECT_EQ(text_at(accept(third), "/code"), "invitation_invalid");
}

TEST_F(invitations, give_no_more_than_the_inviter_may_grant_then_and_now) {
  put_role("recruiter",
           {"inviteStaff", "resendInvitation", "revokeInvitation", "giveRole", "listJobs"});
  put_role("reader", {"listJobs"});
  auto const recruiter = world.hire("rita", {.username = {}, .role = "recruiter"});
  invite();
  EXPECT_EQ(invite_by(recruiter, "clerk").status, 403);
  EXPECT_EQ(send("POST", "admin/invitations/1/resend", {}, recruiter).status, 403);
  EXPECT_EQ(
      world.connect().request("DELETE", "/api/v1/admin/invitations/1", "", as(recruiter)).status,
      403);

  accepted(invite_by(recruiter, "reader"));
  auto const token = new_token_of("2", recruiter);
  put_role("reader", {"listJobs", "runJob"});
  EXPECT_EQ(text_at(accept(token), "/code"), "invitation_invalid");
  put_role("reader", {"listJobs"});
  EXPECT_EQ(at(preview(token), "/invitation/invited_by"), "rita");
  world.dismiss("rita");
  EXPECT_EQ(text_at(accept(token), "/code"), "invitation_invalid");
}

TEST_F(invitations, reach_an_existing_account_only_when_it_signs_in) {
  auto const email = std::string{"lena@example.com"};
  accepted(send("POST", "accounts",
                {{"username", "lena"}, {"password", "correct horse"}, {"email", email}}, buyer));
  auto const token = invite(email);
  EXPECT_EQ(at(preview(token), "/has_account"), "true");
  EXPECT_EQ(text_at(accept(token, "lena", "another password"), "/code"), "username_taken");
  EXPECT_EQ(refusal_of("POST", "me/invitations", {{"token", token}}),
            "invitation_for_other_address");
  auto const lena = world.sign_in("lena");
  accepted(send("POST", "me/invitations", {{"token", token}}, lena));
  EXPECT_EQ(roles_of(lena), "clerk");
}

TEST_F(invitations, refuse_bad_input_and_are_bounded) {
  EXPECT_EQ(text_at(invite_by(staff, "clerk", "nobody"), "/field"), "email");
  EXPECT_EQ(text_at(invite_by(staff, "king"), "/code"), "unknown_role");
  auto& accounts = world.backend().accounts.service;
  for (auto i = 0U; i < staff_invitations::kPendingMax; ++i) {
    ASSERT_TRUE(
        accounts.invitations().invite({.email = std::to_string(i) + "@example.org",
                                       .role = "gate",
                                       .inviter = accounts.account_named("staff").value()}));
  }
  EXPECT_EQ(text_at(invite_by(staff, "clerk"), "/code"), "too_many_invitations");
  world.advance(staff_invitations::kLifetime + staff_invitations::kKeptAfterExpiry);
  EXPECT_EQ(accounts.invitations().delete_expired().value().deleted, 0U);
  world.advance(std::chrono::seconds{1});
  EXPECT_EQ(accounts.invitations().delete_expired().value().deleted,
            staff_invitations::kPendingMax);
}

TEST(permission_groups, hold_each_permission_once) {
  auto world = shop{};
  auto const roles = parsed(world.connect().get("/api/v1/admin/roles", as(world.hire("boss"))));
  auto grouped = std::multiset<std::string_view>{};
  for (auto const& group : roles.at("groups").as_array()) {
    for (auto const& name : group.at("permissions").as_array()) grouped.emplace(name.as_string());
  }
  for (auto const& each : permission_table()) {
    EXPECT_EQ(grouped.count(each.name), 1U) << each.name << ": see openapi/permission-groups.yaml";
  }
}

}  // namespace
}  // namespace chepiao::test::invitation_tests
