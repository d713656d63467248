#include "identity/accounts/pending_travellers.h"

#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

#include "identity/accounts/customer_search.h"
#include "identity/accounts/identity_db.h"
#include "identity/accounts/key_keeper.h"
#include "identity/accounts/personal_data.h"
#include "platform/base/bytes.h"
#include "platform/db/transaction.h"
#include "test/identity/accounts/people.h"

namespace chepiao {
namespace {

traveller numbered(std::int64_t n) {
  return {.name = "Peak Buyer",
          .document = document_type::passport,
          .document_number = "E" + std::to_string(10'000'000 + n)};
}

class sales_peak : public testing::Test {
 protected:
  // Callbacks run on the writer's thread, so all that one posts shares the next transaction.
  void post_with_a_crowd(std::function<void()> const& post) {
    for (auto i = std::size_t{0}; i < write_queue::kBusyBatch; ++i) {
      world->remember(crowd, {numbered(++last_number)}, [](auto const&) {});
    }
    post();
  }
  // Calls `use` on the writer's thread, right after the owner's traveller became a pending row.
  void while_pending(std::function<void(passenger_id)> const& use) {
    auto done = std::promise<void>{};
    world->remember(crowd, {numbered(++last_number)}, [&](auto const&) {
      post_with_a_crowd([&] {
        world->remember(owner, {test::maria()}, [&](auto const& known) {
          EXPECT_EQ(rows_of_owner("pending_travellers"), "1");
          use(known.value().at(0).passenger);
          done.set_value();
        });
      });
    });
    done.get_future().wait();
  }
  void wait_until_settled() {
    while (!world->search().find("x", 1).is_index_complete) {
      std::this_thread::yield();
    }
  }
  std::string rows_of_owner(std::string const& table) const {
    return sql::connection{world.folder() / "identity.db"}.query_text(
        "SELECT count(*) FROM " + table +
        " WHERE account = " + std::to_string(static_cast<std::int64_t>(owner)));
  }

  test::people world;
  account_id owner = world.sign_up("owner").value();
  account_id crowd = world.sign_up("crowd").value();
  std::int64_t last_number = 0;
};

TEST_F(sales_peak, shows_a_pending_traveller_to_their_account) {
  while_pending([&](passenger_id id) {
    EXPECT_EQ(world->personal().traveller_of(id)->name, test::maria().name);
    EXPECT_EQ(world->personal().travellers_of(owner).size(), 1U);
    EXPECT_EQ(world->personal().of(owner)->travellers.size(), 1U);
  });
  wait_until_settled();
  EXPECT_EQ(rows_of_owner("pending_travellers"), "0");
  EXPECT_EQ(rows_of_owner("travellers"), "1");
}

TEST_F(sales_peak, erases_a_pending_traveller_with_the_account) {
  auto erased = std::promise<bool>{};
  while_pending([&](passenger_id) {
    post_with_a_crowd([&] {
      world->personal().erase(owner,
                              [&](result<void> const& r) { erased.set_value(r.has_value()); });
    });
  });
  ASSERT_TRUE(erased.get_future().get());
  wait_until_settled();
  EXPECT_EQ(rows_of_owner("pending_travellers"), "0");
  EXPECT_EQ(rows_of_owner("travellers"), "0");
}

TEST_F(sales_peak, keeps_a_pending_traveller_off_the_list_once_taken_off) {
  auto taken = std::promise<bool>{};
  auto passenger = passenger_id{};
  while_pending([&](passenger_id id) {
    passenger = id;
    post_with_a_crowd([&] {
      world->personal().take_off(owner, id,
                                 [&](result<void> const& r) { taken.set_value(r.has_value()); });
    });
  });
  ASSERT_TRUE(taken.get_future().get());
  wait_until_settled();
  EXPECT_TRUE(world->personal().travellers_of(owner).empty());
  EXPECT_TRUE(world->personal().traveller_of(passenger)) << "the order names them";
}

TEST_F(sales_peak, does_not_take_a_pending_traveller_for_one_who_never_travelled) {
  auto named = std::promise<passenger_id>{};
  while_pending([&](passenger_id) {
    post_with_a_crowd([&] {
      world->personal().name_traveller(owner, test::maria(), personal_data::if_saved::refuse,
                                       [&](auto const& id) { named.set_value(id.value()); });
    });
  });
  auto const id = named.get_future().get();
  wait_until_settled();
  ASSERT_TRUE(test::people::answer_of<void>(
      [&](auto done) { world->personal().take_off(owner, id, std::move(done)); }));
  EXPECT_TRUE(world->personal().traveller_of(id)) << "the order names them";
}

// More than one run, as a server leaves them that stops in the middle of a peak.
class pending_runs : public sales_peak {
 protected:
  static constexpr auto kRows = kPendingRunRows + 10;

  void SetUp() override {
    world.close();
    auto const keys = load_keys(files, world.folder() / "identity.key");
    old_seals.emplace(keys.ciphers, nonces);
    db = open_identity_writer(world.folder() / "identity.db", keys.fingerprint);
    auto work = transaction{db->connection};
    for (auto n = std::int64_t{1}; n <= kRows; ++n) {
      ASSERT_TRUE(append(n));
    }
    ASSERT_TRUE(append(1));  // bought for again, in a later run
    work.commit();
  }
  bool append(std::int64_t n) {
    return db->travellers.append_pending(static_cast<passenger_id>(n), owner, numbered(n),
                                         world.time.now(), *old_seals);
  }

  system_io files;
  test::seeded_rng nonces{11};
  std::optional<cipher> old_seals;
  std::unique_ptr<identity_db> db;
};

TEST_F(pending_runs, are_all_read_while_they_settle) {
  while (db->travellers.has_pending()) {
    EXPECT_EQ(std::ssize(db->travellers.listed(owner)), kRows);
    for (auto const n : {std::int64_t{1}, kPendingRunRows, kRows}) {
      EXPECT_EQ(db->travellers.find(static_cast<passenger_id>(n), *old_seals)->document_number,
                numbered(n).document_number);
    }
    db->travellers.settle_oldest(1500);
  }
  EXPECT_EQ(rows_of_owner("travellers"), std::to_string(kRows));
}

TEST_F(pending_runs, are_bounded) {
  db->connection.execute("UPDATE pending_travellers SET row_no = " +
                         std::to_string(kPendingRowsMax) + " WHERE row_no = 1");
  EXPECT_FALSE(append(kRows + 1));
}

TEST_F(pending_runs, settle_after_a_restart_and_follow_a_key_rotation) {
  db.reset();
  world.open();
  world->keys().exchange();
  while (!world->keys().is_done()) {
    std::this_thread::yield();
  }
  wait_until_settled();
  EXPECT_EQ(world->search().find(numbered(kRows).document_number, 5).found.size(), 1U);
  EXPECT_EQ(std::ssize(world->personal().of(owner)->travellers), kRows);

  auto const reader = open_identity_reader(world.folder() / "identity.db");
  for (auto n = std::int64_t{1}; n <= kRows; ++n) {
    ASSERT_THROW(reader->travellers.find(static_cast<passenger_id>(n), *old_seals), corrupt_bytes);
  }
}

}  // namespace
}  // namespace chepiao
