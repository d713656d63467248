#include "identity/accounts/personal_data.h"

#include <fstream>
#include <iterator>

#include <gtest/gtest.h>

#include "identity/accounts/access_control.h"
#include "identity/accounts/field_reasons.h"
#include "identity/accounts/phone_number.h"
#include "sales/command/refusals.h"
#include "platform/db/mount.h"
#include "identity/accounts/traveller_refusals.h"
#include "test/identity/accounts/people.h"

namespace chepiao {
namespace {

using test::people;

result<void> set_phone(people& who, account_id account, std::string_view typed) {
  auto told = std::promise<result<void>>{};
  who->personal().set_phone(account, typed, [&](result<void> r) { told.set_value(std::move(r)); });
  return told.get_future().get();
}

result<void> erase(people& who, account_id account) {
  auto told = std::promise<result<void>>{};
  who->personal().erase(account, [&](result<void> r) { told.set_value(std::move(r)); });
  return told.get_future().get();
}

bool stands_somewhere(std::filesystem::path const& folder, std::string const& text) {
  for (auto const& entry : std::filesystem::directory_iterator{folder}) {
    auto in = std::ifstream{entry.path(), std::ios::binary};
    auto const bytes = std::string{std::istreambuf_iterator{in}, {}};
    if (bytes.find(text) != std::string::npos) return true;
  }
  return false;
}

TEST(phone, has_one_form_however_it_is_typed) {
  for (auto const* typed :
       {"13800138000", "+86 138 0013 8000", "0086-138-0013-8000", " +86 (138) 0013.8000 ",
        "8613800138000", "（＋８６）138\u30000013800０"}) {
    EXPECT_EQ(normal_phone(typed), "+8613800138000") << typed;
  }
  EXPECT_EQ(normal_phone("+41 44 668 18 00"), "+41446681800");
  EXPECT_EQ(normal_phone("+49 (0)30/1234567"), "+49301234567");
  EXPECT_EQ(normal_phone("+39 06 6988 1234"), "+390669881234");  // this zero is part of the number
  EXPECT_EQ(normal_phone("194 0000 0000"), "+8619400000000");    // a range newer than the library
  EXPECT_EQ(normal_phone("+229 01 97 12 34 56"), "+2290197123456");  // lengthened in 2024
}

TEST(phone, is_read_as_dialled_in_the_operators_country) {
  EXPECT_EQ(normal_phone("0160 987 65 43", "DE"), "+491609876543");
  EXPECT_EQ(normal_phone("(0941) 507-0", "DE"), "+499415070");
  EXPECT_EQ(normal_phone("15123456789", "DE"), "+4915123456789");
  EXPECT_EQ(normal_phone("+86 138 0013 8000", "DE"), "+8613800138000");
  EXPECT_EQ(normal_phone("06 6988 1234", "IT"), "+390669881234");
  EXPECT_EQ(normal_phone("(202) 555-0143", "US"), "+12025550143");
  for (auto const* const typed : {"", "8512345"}) {
    EXPECT_EQ(normal_phone(typed, "DE"), refuse_field(field_reason::phone_not_local, "phone"));
  }
}

TEST(phone, is_refused_with_the_reason) {
  using namespace field_reason;
  auto const expect = [](refusal_row const& reason, std::vector<std::string> const& numbers) {
    for (auto const& typed : numbers) {
      EXPECT_EQ(normal_phone(typed), refuse_field(reason, "phone")) << typed;
    }
  };
  expect(phone_characters, {"+49 30 CALL ME", "13800138000#2", "++8613800138000"});
  expect(phone_country_missing, {"", "110", "12345678901", "020 7946 0958"});
  expect(phone_country_unknown, {"+0441234567", "+999 1234 5678"});
  expect(phone_impossible, {"+", "+12345678901234567", "+86 138 0013 800", "+44 20 7946",
                            "+86 138 0013 80000", "+33 6 12 34 56 78 901"});
  expect(phone_too_long, {"+" + std::string(60'000, '2')});
}

TEST(phone, is_kept_with_the_account) {
  auto who = people{};
  auto const wei = who.sign_up("wei").value();
  auto const li = who.sign_up("lina").value();
  ASSERT_TRUE(set_phone(who, wei, "138 0013 8000"));
  ASSERT_TRUE(set_phone(who, li, "+8613900139000"));
  EXPECT_FALSE(set_phone(who, li, "call me"));
  who.open_again();
  EXPECT_EQ(who->personal().phone_of(wei), "+8613800138000");
  EXPECT_FALSE(stands_somewhere(who.folder(), "13800138000"));
  ASSERT_TRUE(set_phone(who, wei, ""));
  EXPECT_EQ(who->personal().phone_of(wei), std::nullopt);
}

TEST(personal_data, is_told_whole_to_whom_it_concerns) {
  auto who = people{};
  auto const wei = who.sign_up("wei").value();
  ASSERT_TRUE(who.remember(who.sign_up("lina").value(), {test::maria()}));
  ASSERT_TRUE(who.remember(wei, {test::wei()}));
  ASSERT_TRUE(who.remember(wei, {test::maria()}));
  auto const told = who->personal().of(wei);
  ASSERT_TRUE(told.has_value());
  EXPECT_EQ(told->username, "wei");
  EXPECT_EQ(told->email, "someone@example.com");
  EXPECT_EQ(told->phone, std::nullopt);
  ASSERT_EQ(told->travellers.size(), 2U);
  EXPECT_EQ(told->travellers[0].document_number.size() + told->travellers[1].document_number.size(),
            test::wei().document_number.size() + test::maria().document_number.size());
}

class own_travellers : public testing::Test {
 protected:
  result<passenger_id> name(traveller const& someone,
                            personal_data::if_saved rule = personal_data::if_saved::refuse) {
    return people::answer_of<passenger_id>([&](auto answer) {
      who->personal().name_traveller(wei, someone, rule, std::move(answer));
    });
  }
  result<void> take_off(account_id account, passenger_id id) {
    return people::answer_of<void>(
        [&](auto answer) { who->personal().take_off(account, id, std::move(answer)); });
  }
  std::size_t listed() { return who->personal().travellers_of(wei).size(); }
  std::size_t kept() { return who->personal().of(wei)->travellers.size(); }

  people who;
  account_id wei = who.sign_up("wei").value();
};

TEST_F(own_travellers, are_named_before_anybody_buys_for_them) {
  auto const id = name(test::maria());
  ASSERT_TRUE(id);
  EXPECT_EQ(name(test::maria()), id) << "the same again";
  EXPECT_EQ(listed(), 1U);
  EXPECT_EQ(who.remember(wei, {test::maria()}).value().at(0).passenger, *id);
  EXPECT_EQ(listed(), 1U);
}

TEST_F(own_travellers, are_replaced_only_on_request) {
  auto other = test::maria();
  other.name = "Somebody Else";
  ASSERT_TRUE(name(test::maria()));
  EXPECT_EQ(name(other).error().code, refusal_code::traveller_exists);
  EXPECT_EQ(who->personal().travellers_of(wei).at(0).second.name, test::maria().name);
  ASSERT_TRUE(name(other, personal_data::if_saved::replace));
  EXPECT_EQ(who->personal().travellers_of(wei).at(0).second.name, other.name);
  EXPECT_EQ(kept(), 1U);
}

TEST_F(own_travellers, are_forgotten_when_taken_off_unless_somebody_bought_for_them) {
  auto const never = name(test::maria()).value();
  auto const often = who.remember(wei, {test::wei()}).value().at(0).passenger;
  EXPECT_EQ(take_off(who.sign_up("lina").value(), never).error().code, refusal_code::not_found)
      << "another's";
  ASSERT_TRUE(take_off(wei, never));
  ASSERT_TRUE(take_off(wei, often));
  EXPECT_EQ(listed(), 0U);
  EXPECT_EQ(kept(), 1U) << "tickets name them";
  EXPECT_TRUE(who->find(often));
  EXPECT_EQ(take_off(wei, never).error().code, refusal_code::not_found);
  EXPECT_EQ(name(test::wei()), often);
  EXPECT_EQ(listed(), 1U);
}

TEST_F(own_travellers, are_persons_and_not_kinds_of_tickets) {
  auto student = test::wei();
  student.type = passenger_type::student;
  auto const as_adult = who.remember(wei, {test::wei()}).value().at(0).passenger;
  ASSERT_TRUE(who.remember(wei, {student}));
  EXPECT_EQ(listed(), 1U);
  ASSERT_TRUE(take_off(wei, as_adult));
  EXPECT_EQ(listed(), 0U);
}

TEST_F(own_travellers, who_were_named_and_never_travelled_are_so_many_at_most) {
  auto someone = test::maria();
  for (auto i = std::size_t{0}; i < personal_data::kNamedMax; ++i) {
    someone.document_number = "PA" + std::to_string(1'000'000 + i);
    ASSERT_TRUE(name(someone));
  }
  EXPECT_EQ(name(test::wei()).error().code, refusal_code::too_many_passengers);
  ASSERT_TRUE(who.remember(wei, {someone}));
  EXPECT_TRUE(name(test::wei()));
}

TEST(erasure, leaves_nothing_of_a_person_and_everything_of_others) {
  auto who = people{};
  auto const name = std::string{"unmistakable.username"};
  auto const wei = who.sign_up(name).value();
  auto const li = who.sign_up("lina").value();
  ASSERT_TRUE(set_phone(who, wei, "13800138000"));
  auto const gone = who.remember(wei, {test::wei()}).value().at(0).passenger;
  auto const kept = who.remember(li, {test::wei()}).value().at(0).passenger;
  auto const token = who.sign_in(name).value().token;
  if (!postgres::find_mount(who.folder())) {  // there, see rewrite_tables
    ASSERT_TRUE(stands_somewhere(who.folder(), name)) << "this test reads the right bytes";
  }
  ASSERT_TRUE(erase(who, wei));
  EXPECT_FALSE(stands_somewhere(who.folder(), name)) << "not in free pages, not in the log";
  EXPECT_EQ(who->account_of(token), std::nullopt);
  EXPECT_EQ(who->find(gone), std::nullopt);
  EXPECT_EQ(who->personal().of(wei), std::nullopt);
  EXPECT_EQ(who->find(kept)->name, test::wei().name);
  who.open_again();
  EXPECT_EQ(who->account_of(token), std::nullopt);
  EXPECT_EQ(who->find(gone), std::nullopt);
  EXPECT_EQ(who.sign_in(name).error().code, refusal_code::wrong_credentials);
  EXPECT_TRUE(who.sign_up(name)) << "the name is free again";
}

TEST(erasure, waits_until_a_role_was_taken_away) {
  auto who = people{};
  auto const wei = who.sign_up("wei").value();
  auto const change = [&](access_change asked) {
    auto done = std::promise<result<std::uint64_t>>{};
    who->access().change(std::move(asked), {}, [&](auto r) { done.set_value(std::move(r)); });
    return done.get_future().get();
  };
  ASSERT_TRUE(change(give_role{.username = "wei", .role = "gate"}));
  EXPECT_EQ(erase(who, wei).error().code, refusal_code::not_allowed);
  EXPECT_TRUE(who.sign_in("wei")) << "nothing was erased";
  ASSERT_TRUE(change(dismiss{.username = "wei"}));
  EXPECT_TRUE(erase(who, wei));
}

}  // namespace
}  // namespace chepiao
