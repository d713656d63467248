#include <gtest/gtest.h>

#include <fstream>
#include <iterator>

#include "agency/host/pnr_records.h"
#include "test/support/seeded_rng.h"
#include "test/support/temporary_folder.h"

namespace chepiao::host {
namespace {

pnr some_pnr() {
  auto out = pnr{.office = *agency::office_no::parse("BJP001"),
                 .account = account_id{~std::uint64_t{0}},
                 .order = {1, 2},
                 .made_at = instant{seconds{5}},
                 .last_day = {20'000},
                 .text = {}};
  out.text.people = {{.name = "张三",
                      .document = document_type::passport,
                      .document_number = "E12345678",
                      .id = passenger_id{9}},
                     {.name = "ZHANG/SI", .type = passenger_type::child, .on_lap = true}};
  out.text.contacts = {"13800000000"};
  out.text.notes = {{.text = "CTCT1", .person = 0}, {.text = "CTCM2", .person = 2}};
  out.text.remarks = {"CP/T-17"};
  out.text.authorised = {*agency::office_no::parse("SHH002")};
  out.text.fare = "FCNY1.00";
  return out;
}

class pnr_records_test : public testing::Test {
 protected:
  test::temporary_folder folder;
  test::seeded_rng chance{1};
  host_file file{folder.path()};
  pnr_records records{file, digest256{}, chance};
};

TEST_F(pnr_records_test, gives_back_what_was_written) {
  auto const made = records.add(some_pnr(), std::nullopt).what;
  auto const found = records.find(made.number).value();
  EXPECT_EQ(found.text, some_pnr().text);
  EXPECT_EQ(found.office, some_pnr().office);
  EXPECT_EQ(found.account, some_pnr().account);
  EXPECT_EQ(found.order, some_pnr().order);
  EXPECT_EQ(found.series, made.number);
  EXPECT_EQ(records.find(made.number + 1).has_value(), false);
}

TEST_F(pnr_records_test, writes_nothing_about_people_in_clear) {
  records.add(some_pnr(), std::nullopt);
  file.db.query_text("PRAGMA wal_checkpoint(TRUNCATE)");
  auto in = std::ifstream{folder.path() / "host.db", std::ios::binary};
  auto const all = std::string{std::istreambuf_iterator<char>{in}, {}};
  ASSERT_NE(all.find("BJP001"), std::string::npos);
  for (auto const* text : {"张三", "ZHANG", "E12345678", "13800000000", "CTCT1", "T-17"}) {
    EXPECT_EQ(all.find(text), std::string::npos) << text;
  }
}

TEST_F(pnr_records_test, finds_an_offices_own) {
  auto const made = records.add(some_pnr(), std::nullopt).what;
  auto const own = some_pnr().office;
  auto const other = *agency::office_no::parse("SHH002");
  auto const found = [&](agency::office_no office, mark by, std::string_view text) {
    return records.marked(office, by, text, 9).size();
  };
  EXPECT_EQ(found(own, mark::name, "zhang/si"), 1U);
  EXPECT_EQ(found(own, mark::document, "e12345678"), 1U);
  EXPECT_EQ(found(own, mark::remark, "CP/T-17"), 1U);
  EXPECT_EQ(found(own, mark::remark, "CP/T-1"), 0U);
  EXPECT_EQ(found(other, mark::remark, "CP/T-17"), 0U);
  auto changed = made;
  changed.text.remarks.clear();
  EXPECT_TRUE(records.change(changed));
  EXPECT_EQ(found(own, mark::remark, "CP/T-17"), 0U);
}

TEST_F(pnr_records_test, lets_one_of_two_changes_win) {
  auto const made = records.add(some_pnr(), std::nullopt).what;
  EXPECT_TRUE(records.change(made));
  EXPECT_FALSE(records.change(made));
}

TEST_F(pnr_records_test, writes_once_under_a_key) {
  auto const once = done_once{.id = {std::byte{1}}, .meaning = {std::byte{2}}};
  auto const first = records.add(some_pnr(), once);
  auto const second = records.add(some_pnr(), once);
  EXPECT_FALSE(first.is_old);
  EXPECT_TRUE(second.is_old && second.is_same);
  EXPECT_EQ(second.what.number, first.what.number);
  EXPECT_FALSE(records.add(some_pnr(), done_once{.id = once.id, .meaning = {}}).is_same);
  records.drop(first.what.number);
  EXPECT_FALSE(records.add(some_pnr(), once).is_old);
}

TEST_F(pnr_records_test, forgets_who_is_erased) {
  auto const made = records.add(some_pnr(), std::nullopt).what;
  records.forget(made.account);
  EXPECT_FALSE(records.find(made.number));
  EXPECT_TRUE(records.marked(made.office, mark::name, "张三", 9).empty());
}

}  // namespace
}  // namespace chepiao::host
