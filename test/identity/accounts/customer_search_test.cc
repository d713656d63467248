#include "identity/accounts/customer_search.h"

#include <future>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

#include "identity/accounts/guest_accounts.h"
#include "identity/accounts/key_keeper.h"
#include "identity/accounts/personal_data.h"
#include "platform/db/sql.h"
#include "test/identity/accounts/people.h"

namespace chepiao {
namespace {

class customer_lookup : public testing::Test {
 protected:
  passenger_id add(std::string name, std::string number = "E12345678") {
    world.time.advance(seconds{1});
    return world
        .remember(owner, {{.name = std::move(name),
                           .document = document_type::passport,
                           .document_number = std::move(number)}})
        .value()
        .at(0)
        .passenger;
  }
  std::vector<passenger_id> passengers(std::string_view typed, std::size_t limit = 10) {
    auto out = std::vector<passenger_id>{};
    world->search().index_new_names();
    for (auto const& match : world->search().find(typed, limit).found) {
      out.push_back(match.passenger.value_or(passenger_id{}));
    }
    return out;
  }
  account_id guest(std::string_view key, guest_contact const& contact) {
    return test::people::answer_of<account_id>(
               [&](auto done) { world->guests().create(owner, key, contact, std::move(done)); })
        .value();
  }

  test::people world;
  account_id owner = world.sign_up("owner").value();
};

TEST_F(customer_lookup, finds_names_as_people_type_them) {
  struct spelling {
    char const* stored;
    std::vector<char const*> typed;
  };
  for (auto const& [stored, typed] : std::vector<spelling>{
           {"王伟", {"王伟", " 王　伟 "}},
           {"Xiaoming Wang", {"WANG/XIAOMING", "wang xiao ming", "ＷＡＮＧ，Ｘｉａｏ－Ｍｉｎｇ"}},
           {"María Núñez", {"nunez maria", "Mari\u0301a Nu\u0301n\u0303ez"}},
           {"Seán O’Brien", {"sean o'brien", "OBRIEN SEAN", "o brien, sean"}},
           {"Søren Weiß", {"SOREN WEISS"}},
           {"Nguyễn Văn An", {"nguyen van an"}},
           {"Иван Петров", {"ПЕТРОВ ИВАН"}},
           {"阿依古丽·买买提", {"阿依古丽.买买提", "阿依古丽买买提"}}}) {
    auto const id = add(stored);
    for (auto const* const each : typed) {
      EXPECT_EQ(passengers(each), std::vector{id}) << each;
    }
  }
}

TEST_F(customer_lookup, finds_any_whole_words_in_any_order) {
  for (auto const& [stored, typed] : std::vector<std::pair<char const*, std::vector<char const*>>>{
           {"Hans Jörg Müller", {"müller", "MUELLER", "Muller", "mueller hans", "Joerg"}},
           {"Eva Schroeder", {"Schröder", "schroder"}},
           {"Lena Meyer-Landrut", {"landrut", "Meyer-Landrut", "meyerlandrut", "Meyer, Lena"}},
           {"Seán O’Brien", {"O'Brien", "obrien", "o brien", "Brien"}},
           {"Jan de Vries", {"de vries", "DeVries", "vries"}},
           {"Xu Lan", {"xu"}},
           {"Xue Mei", {"xue"}},
           {"王小明", {"王", "小明", "小明 王"}},
           {"欧阳修", {"欧阳", "修"}},
           {"司馬相如", {"司馬", "相如"}},
           {"欧文", {"欧"}},
           {"阿依古丽·买买提", {"买买提"}}}) {
    auto const id = add(stored);
    for (auto const* const each : typed) {
      EXPECT_EQ(passengers(each), std::vector{id}) << each;
    }
  }
  EXPECT_TRUE(passengers("Eva Müller").empty());
  EXPECT_TRUE(passengers("王小").empty());
}

TEST_F(customer_lookup, finds_no_anagram_and_no_part_of_a_word) {
  add("Amy Stone");
  add("王伟");
  add("...");
  for (auto const* const each :
       {"May Notes", "Ston", "Amy Stone Hill", "stone@", "伟王", "", " ", "-", "\xff"}) {
    EXPECT_EQ(passengers(each), std::vector<passenger_id>{}) << each;
  }
}

TEST_F(customer_lookup, gives_the_newest_and_says_when_there_are_more) {
  add("Li Na", "E00000001");
  auto const second = add("Li Na", "E00000002");
  auto const third = add("Na Li", "E00000003");
  EXPECT_EQ(passengers("li na", 2), (std::vector{third, second}));
  EXPECT_TRUE(world->search().find("li na", 2).is_truncated);
  EXPECT_FALSE(world->search().find("li na", 3).is_truncated);
  EXPECT_EQ(passengers("ｅ000 000-02"), std::vector{second});
}

TEST_F(customer_lookup, finds_a_phone_with_or_without_its_country_code) {
  auto const chinese = guest("a", {.email = {}, .phone = "13800138000"});
  auto const british = guest("b", {.email = {}, .phone = "+44 20 7946 0958"});
  auto const italian = guest("c", {.email = {}, .phone = "+39 06 6982 1234"});
  for (auto const& [typed, account] : {std::pair{"138 0013 8000", chinese},
                                       {"＋86 13800138000", chinese},
                                       {"8613800138000", chinese},
                                       {"020 7946 0958", british},
                                       {"0044 (0)20 7946 0958", british},
                                       {"06 6982 1234", italian}}) {
    auto const found = world->search().find(typed, 10).found;
    ASSERT_EQ(found.size(), 1U) << typed;
    EXPECT_EQ(found[0].account, account) << typed;
    EXPECT_EQ(found[0].field, matched_field::phone);
  }
}

TEST_F(customer_lookup, finds_accounts_and_guests_that_share_an_email) {
  auto const walk_in = guest("a", {.email = "Someone@Example.com", .phone = {}});
  auto const found = world->search().find("ＳＯＭＥＯＮＥ@example。com", 10).found;
  ASSERT_EQ(found.size(), 2U);
  EXPECT_EQ(found[0].account, owner);
  EXPECT_EQ(found[1].account, walk_in);
}

TEST_F(customer_lookup, outlives_a_key_rotation_but_not_an_erasure) {
  auto const id = add("Ann Lee");
  world->keys().exchange();
  world.open_again();
  EXPECT_EQ(passengers("lee ann"), std::vector{id});
  EXPECT_EQ(passengers("lee"), std::vector{id});
  ASSERT_TRUE(test::people::answer_of<void>(
      [&](auto done) { world->personal().erase(owner, std::move(done)); }));
  EXPECT_TRUE(world->search().find_people("lee", 1).named.empty());
  for (auto const* const each : {"lee ann", "lee", "E12345678", "owner", "someone@example.com"}) {
    EXPECT_EQ(passengers(each), std::vector<passenger_id>{}) << each;
  }
}

TEST_F(customer_lookup, indexes_the_travellers_of_version_4) {
  auto const damaged = add("Damaged Row");
  auto ids = std::vector<passenger_id>{};
  for (auto batch = 0; batch < 9; ++batch) {
    auto party = std::vector<traveller>(50, test::maria());
    for (auto i = std::size_t{0}; i < party.size(); ++i) {
      party[i].document_number = "E1000" + std::to_string(ids.size() + i);
    }
    auto const known = world.remember(owner, party).value();
    for (auto const& each : known) {
      ids.push_back(each.passenger);
    }
  }
  world.close();
  sql::connection{world.folder() / "identity.db"}.execute(
      R"sql(
      DROP INDEX travellers_by_name; DROP INDEX travellers_by_number; DROP INDEX accounts_disabled;
      DROP INDEX accounts_by_kind; DROP INDEX accounts_by_kind_and_name;
      DROP INDEX accounts_by_email; CREATE INDEX accounts_by_email ON accounts (email_key);
      ALTER TABLE travellers DROP COLUMN name_key; ALTER TABLE travellers DROP COLUMN number_key;
      ALTER TABLE accounts DROP COLUMN is_guest; ALTER TABLE accounts DROP COLUMN disabled_at;
      DROP TABLE last_sign_ins; DROP TABLE pending_travellers;
      DROP TABLE traveller_words; DROP INDEX travellers_without_words;
      DROP INDEX travellers_corrected; ALTER TABLE travellers DROP COLUMN has_words;
      ALTER TABLE travellers DROP COLUMN corrects; ALTER TABLE travellers DROP COLUMN booking;
      ALTER TABLE accounts DROP COLUMN email_set_by_staff; DROP TABLE earlier_permits;
      DROP INDEX accounts_by_guest_review; ALTER TABLE accounts DROP COLUMN guest_review_at;
      ALTER TABLE installation DROP COLUMN was_set_up; ALTER TABLE travellers DROP COLUMN category;
      ALTER TABLE accounts DROP COLUMN is_password_common; DROP TABLE second_factor_roles;
      ALTER TABLE sessions DROP COLUMN signed_in_at; ALTER TABLE sessions DROP COLUMN by_provider;
      DROP TABLE sms_codes; ALTER TABLE phones DROP COLUMN verified_at;
      DROP TABLE invitations; DROP TABLE imported_records; PRAGMA user_version = 4;
      UPDATE travellers SET name = x'00' WHERE passenger = )sql" +
      std::to_string(static_cast<std::int64_t>(damaged)));
  world.open();
  while (!world->search().find("x", 1).is_index_complete) {
    std::this_thread::yield();
  }
  EXPECT_EQ(passengers("nunez", 1000).size(), ids.size());
  EXPECT_EQ(passengers("maria nunez", 1000).size(), ids.size());
  for (auto i = std::size_t{0}; i < ids.size(); ++i) {
    EXPECT_EQ(passengers("E1000" + std::to_string(i)), std::vector{ids[i]});
  }
  EXPECT_TRUE(world.sign_in("owner"));
}

TEST_F(customer_lookup, finds_the_travellers_of_a_peak_once_it_is_over) {
  auto const remember = [&](std::string const& number, auto done) {
    world->remember(
        owner,
        {{.name = "Peak Buyer", .document = document_type::passport, .document_number = number}},
        std::move(done));
  };
  constexpr auto kPeak = write_queue::kBusyBatch;
  for (auto const round : {1U, 2U}) {
    auto const prefix = "E" + std::to_string(round * 10'000);
    auto at_peak = std::promise<customer_matches>{};
    // Callbacks run on the writer's thread, so all of these gather for its next transaction.
    remember(prefix, [&](auto const&) {
      for (auto i = std::size_t{0}; i < kPeak; ++i) {
        remember(prefix + std::to_string(i), [&, i](auto const& known) {
          EXPECT_TRUE(known && world->personal().traveller_of(known->at(0).passenger));
          if (i + 1 == kPeak) {
            at_peak.set_value(world->search().find(prefix + "0", 1));
          }
        });
      }
    });
    auto const early = at_peak.get_future().get();
    EXPECT_FALSE(early.is_index_complete);
    EXPECT_TRUE(early.found.empty());
    while (!world->search().find("x", 1).is_index_complete) {
      std::this_thread::yield();
    }
    EXPECT_EQ(passengers(prefix + "0").size(), 1U);
    EXPECT_EQ(passengers("buyer", 100).size(), round * (kPeak + 1));
  }
}

}  // namespace
}  // namespace chepiao
