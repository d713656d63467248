#include "identity/accounts/customer_directory.h"

#include <future>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "identity/accounts/access_control.h"
#include "identity/accounts/account_desk.h"
#include "identity/accounts/api_clients.h"
#include "identity/accounts/customer_refusals.h"
#include "identity/accounts/guest_accounts.h"
#include "identity/accounts/linked_accounts.h"
#include "test/identity/accounts/people.h"
#include "test/identity/accounts/post_box.h"

namespace chepiao {
namespace {

class customer_accounts : public testing::Test {
 protected:
  result<std::uint64_t> change(access_change what, asking by = {}) {
    return test::people::answer_of<std::uint64_t>(
        [&](auto done) { world->access().change(std::move(what), by, std::move(done)); });
  }
  account_id appoint(std::string const& name) {
    auto const id = world.sign_up(name).value();
    EXPECT_TRUE(change(give_role{.username = name, .role = "administrator"}));
    return id;
  }
  result<account_id> guest(std::string_view key, guest_contact const& contact = {}) {
    return test::people::answer_of<account_id>(
        [&](auto done) { world->guests().create(chief, key, contact, std::move(done)); });
  }
  result<void> disable(account_id account, bool disabled = true) {
    return test::people::answer_of<void>([&](auto done) {
      world->customers().set_disabled(chief, account, disabled, std::move(done));
    });
  }

  test::post_box mail;
  test::people world;
  account_id chief = appoint("chief");
};

TEST_F(customer_accounts, a_retried_sale_gets_the_same_guest) {
  auto const first = guest("sale-1", {.email = "ann@example.org", .phone = "13800138000"}).value();
  world.open_again();
  EXPECT_EQ(guest("sale-1", {.email = "ann@example.org", .phone = "138 0013 8000"}).value(), first);
  EXPECT_EQ(guest("sale-1", {.email = "bob@example.org", .phone = "13800138000"}).error().code,
            refusal_code::idempotency_key_reused);
  EXPECT_EQ(guest("sale-1", {.email = "ann@example.org", .phone = {}}).error().code,
            refusal_code::idempotency_key_reused);
  EXPECT_EQ(world->guests().id_for(chief, "sale-1"), first);
  EXPECT_NE(world->guests().id_for(account_id{1}, "sale-1"), first);
  EXPECT_NE(guest("sale-2").value(), first);
  auto const found = world->customers().find(first).value();
  EXPECT_EQ(found.kind, account_kind::guest);
  EXPECT_EQ(found.email, "ann@example.org");
  EXPECT_EQ(found.phone, "+8613800138000");
  EXPECT_EQ(guest("sale-3", {.email = "ann", .phone = {}}).error().field, "email");
  EXPECT_EQ(guest("sale-3", {.email = {}, .phone = "12"}).error().field, "phone");
}

TEST_F(customer_accounts, a_guest_gets_no_password_and_no_role) {
  world->accounts().send_letters_by(mail, "https://example.org");
  auto const id = guest("sale", {.email = "ann@example.org", .phone = {}}).value();
  auto const username = world->username_of(id).value();
  for (auto const& name : {username, std::string{"ann@example.org"}}) {
    EXPECT_TRUE(test::people::answer_of<letter_receipt>([&](auto done) {
      world->accounts().ask_recovery(name, {.peer = "192.0.2.1"}, std::move(done));
    }));
  }
  EXPECT_EQ(world.sign_in(username, "").error().code, refusal_code::wrong_credentials);
  EXPECT_EQ(change(give_role{.username = username, .role = "clerk"}).error().code,
            refusal_code::unknown_account);
  world.close();
  EXPECT_TRUE(mail.letters().empty());
}

TEST_F(customer_accounts, pages_cover_both_kinds_once_even_with_equal_times) {
  for (auto i = 0; i < 5; ++i) {
    ASSERT_TRUE(guest(std::to_string(i)));
    ASSERT_TRUE(world.sign_up("user" + std::to_string(i)));
  }
  for (auto const order : {customer_order::created_at, customer_order::username}) {
    for (auto const is_descending : {false, true}) {
      auto query = customer_query{};
      query.order = order;
      query.is_descending = is_descending;
      query.created_from = world.time.now();
      query.created_before = world.time.now() + seconds{1};
      auto const all = world->customers().list(query);
      ASSERT_EQ(all.size(), 11U);
      query.limit = 1;
      for (auto const& expected : all) {
        EXPECT_EQ(world->customers().list(query).at(0).id, expected.id);
        query.after = {expected.id, expected.created_at, expected.username};
      }
      EXPECT_TRUE(world->customers().list(query).empty());
    }
  }
  auto guests = customer_query{};
  guests.kind = account_kind::guest;
  EXPECT_EQ(world->customers().list(guests).size(), 5U);
}

TEST_F(customer_accounts, disabling_stops_single_sign_on_also_after_a_restart) {
  auto const sign_on = [&] {
    auto who = vouched{};
    who.issuer = "https://example.org";
    who.subject = "42";
    return test::people::answer_of<linked_session>(
        [&](auto done) { world->sign_in(who, {.peer = "192.0.2.1"}, true, std::move(done)); });
  };
  auto const session = sign_on().value().opened;
  ASSERT_TRUE(disable(session.account));
  EXPECT_FALSE(world->account_of(session.token));
  world.open_again();
  EXPECT_TRUE(world->customers().is_disabled(session.account));
  EXPECT_EQ(sign_on().error().code, refusal_code::account_disabled);
  ASSERT_TRUE(disable(session.account, false));
  EXPECT_FALSE(world->account_of(session.token));
  EXPECT_TRUE(sign_on());
}

TEST_F(customer_accounts, a_disabled_api_client_has_no_access) {
  auto const secret = test::people::answer_of<std::string>([&](auto done) {
    world->clients().put({.name = "kiosk", .title = "Kiosk", .by = chief}, std::move(done));
  });
  auto const token = world->clients().token_for("kiosk", secret.value()).value().text;
  ASSERT_TRUE(disable(world->account_of(token).value()));
  EXPECT_FALSE(world->account_of(token));
}

TEST_F(customer_accounts, support_cannot_disable_an_administrator_whose_role_has_lapsed) {
  auto const agent = world.sign_up("agent").value();
  auto const absent = world.sign_up("absent").value();
  ASSERT_TRUE(change(give_role{.username = "agent", .role = "support"}));
  ASSERT_TRUE(change(give_role{
      .username = "absent", .role = "administrator", .until = world.time.now() + seconds{60}}));
  world.time.advance(seconds{61});
  auto const refused = test::people::answer_of<void>(
      [&](auto done) { world->customers().set_disabled(agent, absent, true, std::move(done)); });
  EXPECT_EQ(refused.error().code, refusal_code::more_privileged_account);
  EXPECT_TRUE(disable(absent));
}

TEST_F(customer_accounts, one_administrator_stays_enabled) {
  auto const deputy = appoint("deputy");
  auto first = std::promise<result<void>>{};
  world->customers().set_disabled(chief, deputy, true,
                                  [&](result<void> r) { first.set_value(std::move(r)); });
  auto const second = test::people::answer_of<void>(
      [&](auto done) { world->customers().set_disabled(deputy, chief, true, std::move(done)); });
  EXPECT_TRUE(first.get_future().get());
  EXPECT_FALSE(second);
  auto const own_grant = world->access().book()->grants().at(0).number;
  EXPECT_EQ(change(take_role{own_grant}, chief).error().field, "last_administrator");
}

}  // namespace
}  // namespace chepiao
