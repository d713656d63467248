#include "identity/accounts/document_keys.h"

#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "identity/accounts/personal_data.h"
#include "identity/accounts/traveller_ids.h"
#include "test/identity/accounts/people.h"
#include "test/support/test_postgres.h"

namespace chepiao {
namespace {

class permit_holders : public testing::Test {
 protected:
  static traveller holder(std::string number, document_type type) {
    return {.name = "陈大文", .document = type, .document_number = std::move(number)};
  }
  static traveller hong_kong(std::string number) {
    return holder(std::move(number), document_type::hk_macau_permit);
  }
  static traveller taiwan(std::string number) {
    return holder(std::move(number), document_type::taiwan_permit);
  }
  known_traveller store(traveller const& who) {
    world.time.advance(seconds{1});
    return world.remember(owner, {who}).value().at(0);
  }
  document_hash key(traveller const& who) {
    return world->ids_of(owner, {who}).value().at(0).document_key;
  }
  // What release 0.3.0 wrote into the journal.
  document_hash earlier_key(traveller const& who) const {
    auto files = system_io{};
    return document_of(load_keys(files, world.folder() / "identity.key"), who);
  }
  // Makes what is stored so far count as that release's.
  void upgrade(std::string const& sql = "") {
    world.close();
    test::connect_to_store(world.folder() / "identity.db")
        .execute("DELETE FROM earlier_permits;" + sql);
    world.open();
  }

  test::people world;
  account_id owner = world.sign_up("owner").value();
};

TEST_F(permit_holders, are_one_person_with_any_issue_count) {
  EXPECT_EQ(key(hong_kong("H1234567801")), key(hong_kong("H12345678")));
  EXPECT_EQ(key(hong_kong("h12345678 02")), earlier_key(hong_kong("H12345678")));
  EXPECT_EQ(key(taiwan("1234567801")), key(taiwan("12345678")));
  EXPECT_EQ(key(taiwan("1234567802B")), key(taiwan("12345678")));
}

TEST_F(permit_holders, differ_in_the_lasting_part) {
  EXPECT_NE(key(hong_kong("H1234567801")), key(hong_kong("H1234567901")));
  EXPECT_NE(key(hong_kong("H12345678")), key(hong_kong("M12345678")));
  EXPECT_NE(key(taiwan("1234567801")), key(taiwan("1234567901")));
  EXPECT_NE(key(holder("H1234567801", document_type::passport)),
            key(holder("H12345678", document_type::passport)));
}

TEST_F(permit_holders, keep_their_number_as_typed) {
  auto const with_count = store(hong_kong("H1234567801"));
  auto const without = store(hong_kong("H12345678"));
  EXPECT_EQ(world->personal().traveller_of(with_count.passenger)->document_number, "H1234567801");
  EXPECT_EQ(world->personal().traveller_of(without.passenger)->document_number, "H12345678");
}

TEST_F(permit_holders, keep_their_key_over_restarts) {
  auto const before = store(hong_kong("H1234567801")).document_key;
  world.open_again();
  EXPECT_EQ(key(hong_kong("H1234567801")), before);
}

TEST_F(permit_holders, of_an_earlier_release_keep_the_key_of_their_tickets) {
  auto const stored = store(hong_kong("H1234567801"));
  store(taiwan("1234567801"));
  upgrade();
  for (auto const* const number : {"H1234567801", "H12345678", "H1234567802"}) {
    EXPECT_EQ(key(hong_kong(number)), earlier_key(hong_kong("H1234567801")));
  }
  EXPECT_EQ(key(taiwan("12345678")), earlier_key(taiwan("1234567801")));
  EXPECT_EQ(store(hong_kong("H1234567801")).passenger, stored.passenger);
}

TEST_F(permit_holders, keep_each_of_several_earlier_forms_and_get_no_further_one) {
  auto const forms = {"H1234567801", "H1234567802", "M12345678", "M1234567801"};
  for (auto const* const number : forms) {
    store(hong_kong(number));
  }
  upgrade();
  for (auto const* const number : forms) {
    EXPECT_EQ(key(hong_kong(number)), earlier_key(hong_kong(number)));
  }
  EXPECT_EQ(key(hong_kong("H12345678")), earlier_key(hong_kong("H1234567802")));
  EXPECT_EQ(key(hong_kong("M1234567802")), earlier_key(hong_kong("M12345678")));
}

TEST_F(permit_holders, are_found_among_pending_rows_and_beside_damaged_ones) {
  store(taiwan("1234567801"));
  store(hong_kong("H1234567801"));
  upgrade(
      "INSERT INTO pending_travellers (run, passenger, account, document, type, name, number,"
      " created_at) SELECT 0, passenger, account, document, type, name, number, created_at"
      " FROM travellers WHERE document = 2;"
      "DELETE FROM travellers WHERE document = 2; UPDATE travellers SET number = name");
  EXPECT_EQ(key(hong_kong("H12345678")), earlier_key(hong_kong("H1234567801")));
}

// Another account may have tickets for the same person.
TEST_F(permit_holders, of_an_earlier_release_are_erased_and_keep_their_key) {
  auto const stored = store(hong_kong("H1234567801"));
  upgrade();
  ASSERT_TRUE(test::people::answer_of<void>(
      [&](auto done) { world->personal().erase(owner, std::move(done)); }));
  world.open_again();
  EXPECT_FALSE(world->personal().traveller_of(stored.passenger));
  EXPECT_EQ(key(hong_kong("H12345678")), earlier_key(hong_kong("H1234567801")));
}

}  // namespace
}  // namespace chepiao
