#include "agency/directory/record_file.h"

#include <atomic>
#include <fstream>
#include <iterator>
#include <thread>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/agency/directory/agencies.h"

namespace chepiao::offices {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;
using namespace test;

std::string bytes_of(std::filesystem::path const& folder) {
  auto out = std::string{};
  for (auto const& each : std::filesystem::directory_iterator{folder}) {
    auto in = std::ifstream{each.path(), std::ios::binary};
    out.append(std::istreambuf_iterator<char>{in}, {});
  }
  return out;
}

TEST(the_file, holds_no_secret_and_nobodys_name) {
  auto all = agencies{};
  auto office = beijing();
  office.contact = "contact-13800000000";
  all->offices.put(office, chief()).value();
  all->offices.grant({.user = kLi, .office = kBeijing, .remark = "remark-of-grant"}, chief())
      .value();
  auto const id = all->terminals
                      .add({.pid = "1",
                            .name = "desk-one",
                            .kind = "host",
                            .remark = "remark-of-desk",
                            .terms = {.office = kBeijing}},
                           chief())
                      .value()
                      .id;
  auto const code = all->terminals.invite(id, chief()).value().text;
  auto const secret = all->terminals.renew_secret(id, old_secret::ends_now, chief()).value().text;
  auto const config = all->configs.add(kLi, {.name = "till"}, chief()).value();
  all->watch.show(id, {.body = "1.ZHANG/SAN"}).value();
  all->watch.heard_from(id, all.time.now());
  all->watch.write_down().value();

  auto const check = [&] {
    auto const bytes = bytes_of(all.folder());
    EXPECT_THAT(bytes, HasSubstr("desk-one")) << "the right files are looked at";
    for (auto const& hidden :
         {std::string{"contact-13800000000"}, std::string{"remark-of-grant"},
          std::string{"remark-of-desk"}, std::string{"li-ming"}, code, secret, config.api_key,
          config.secret, config.callback_secret, std::string{"ZHANG/SAN"}}) {
      EXPECT_THAT(bytes, Not(HasSubstr(hidden)));
    }
  };
  check();
  all.close();
  check();
}

TEST(the_file, belongs_to_one_key) {
  auto all = agencies{};
  all.close();
  all.key = {std::byte{8}};
  EXPECT_THROW(all.open(), std::runtime_error);
  all.key = {std::byte{7}};
  all.open();
  EXPECT_EQ(all->now()->offices->offices.size(), 3);
}

// Of a release that did not count what terminals type.
// Takes back the steps that came after version 2, which is that of release 003bb6a.
void make_second_version(sql::connection& db) {
  db.execute(
      "DROP TABLE member_flags; DROP TABLE former_members; ALTER TABLE offices DROP COLUMN kind;"
      "DROP TABLE api_config_callbacks; ALTER TABLE terminals DROP COLUMN is_simple;"
      "DROP TABLE member_contacts; DROP TABLE branches; DROP TABLE api_config_keys;"
      "ALTER TABLE terminals DROP COLUMN assigned_administrator;"
      "ALTER TABLE terminals DROP COLUMN assigned_user;"
      "ALTER TABLE terminals DROP COLUMN features;"
      "ALTER TABLE office_grants DROP COLUMN passed_on_by;"
      "DROP TABLE billed_months; DROP TABLE billing_payments; DROP TABLE billing_accounts;"
      "DROP TABLE sale_postings; DROP TABLE sale_customers; DROP TABLE sales_terms;"
      "DROP TABLE restore_corrections; DROP TABLE deleted_terminals; PRAGMA user_version = 2");
}

TEST(the_file, of_the_second_version_has_rail_offices) {
  auto all = agencies{};
  auto const before = all->now()->offices->offices;
  all->file
      .write([](sql::connection& db, records&) -> result<void> {
        make_second_version(db);
        return {};
      })
      .value();
  all.open_again();
  EXPECT_EQ(all->now()->offices->offices, before);
  auto beijing = before.at(kBeijing);
  EXPECT_EQ(beijing.kind, office_kind::rail);
  beijing.kind = office_kind::air;
  all->offices.put(beijing, chief()).value();
  all.open_again();
  EXPECT_EQ(all->now()->offices->kind_of(kBeijing), office_kind::air);
}

TEST(the_file, of_the_first_version_is_brought_up_to_date) {
  auto all = agencies{};
  auto const id =
      all->terminals
          .add({.pid = "1", .name = "desk", .kind = "host", .terms = {.office = kBeijing}}, chief())
          .value()
          .id;
  all->watch.report(id, {.version = "1.2"}, all.time.now()).value();
  all->watch.write_down().value();
  all->file
      .write([](sql::connection& db, records&) -> result<void> {
        make_second_version(db);
        db.execute("ALTER TABLE terminal_facts DROP COLUMN commands");
        db.execute("ALTER TABLE terminal_facts DROP COLUMN commands_told");
        db.execute("PRAGMA user_version = 1");
        return {};
      })
      .value();
  all.open_again();
  EXPECT_EQ(all->now()->terminals->find(id)->details.name, "desk");
  auto facts = terminal_facts{.version = "1.3"};
  facts.count_commands(7);
  all->watch.report(id, facts, all.time.now()).value();
  all.open_again();
  EXPECT_EQ(all->watch.last_of(id)->facts, facts);
}

TEST(a_write, that_fails_half_way_changes_nothing) {
  auto all = agencies{};
  auto const before = all->now();
  auto const outcome = all->file.write([&](sql::connection& db, records& next) -> result<void> {
    db.execute("DELETE FROM members");
    edit(next.members, [](member_book& book) { book.members.clear(); });
    throw sql::error{13, "database or disk is full"};
  });
  EXPECT_EQ(why_not(outcome), "storage_full");
  EXPECT_EQ(all->now(), before);
  all.open_again();
  EXPECT_NE(all->now()->members->find(kLi), nullptr);
}

TEST(a_backup, is_whole_while_others_write) {
  auto all = agencies{};
  auto const copy = temporary_folder{};
  all->file.backup_to(copy.path());
  all->members.forget(kLi).value();
  auto random = seeded_rng{9};
  auto const restored = back_office{copy.path(), all.key, all.time, random};
  EXPECT_NE(restored.now()->members->find(kLi), nullptr);
}

// Whoever reads sees a change whole or not at all.
TEST(readers, never_wait_and_never_see_half) {
  auto all = agencies{};
  auto is_over = std::atomic{false};
  auto seen = std::atomic{0};
  auto readers = std::vector<std::jthread>{};
  for (auto i = 0; i < 2; ++i) {
    readers.emplace_back([&] {
      while (!is_over) {
        auto const now = all->now();
        auto const* const office = now->offices->find(kBeijing);
        EXPECT_EQ(office->name, office->contact.empty() ? "北京一部" : office->contact);
        ++seen;
      }
    });
  }
  for (auto i = 0; i < 50 || seen < 50; ++i) {
    auto changed = beijing();
    changed.name = changed.contact = "name " + std::to_string(i);
    all->offices.put(changed, chief()).value();
  }
  is_over = true;
}

}  // namespace
}  // namespace chepiao::offices
