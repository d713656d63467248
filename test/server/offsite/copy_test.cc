// A data folder through the copier, the upkeep and the restore, on a clock that the test moves.

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "platform/base/io.h"
#include "platform/db/open_database.h"
#include "platform/journal/open_journal.h"
#include "platform/text/byte_view.h"
#include "server/offsite/copier.h"
#include "server/offsite/destination.h"
#include "server/offsite/folder_store.h"
#include "server/offsite/mount_call.h"
#include "server/offsite/restore.h"
#include "server/offsite/upkeep.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_manifest.h"
#include "test/support/manual_clock.h"
#include "test/support/temporary_folder.h"

namespace chepiao::app::offsite::copy_tests {
namespace {

using namespace std::chrono_literals;
namespace fs = std::filesystem;

constexpr auto kKey = "0123-4567-89ab-cdef-0123-4567-89ab-cdef";

std::string code_of(auto const& work) {
  try {
    work();
    return "ok";
  } catch (storage_error const& e) {
    return std::string{e.code()};
  }
}

// A store at which the shop goes on selling during each upload of a chunk.
class busy_store final : public object_store {
 public:
  explicit busy_store(fs::path const& folder) : inner_{folder} { inner_.mark(); }

  void put(std::string const& name, std::string_view bytes) override {
    if (meanwhile && name.starts_with(kChunks)) meanwhile();
    inner_.put(name, bytes);
  }
  std::optional<std::string> get(std::string const& name) override { return inner_.get(name); }
  void remove(std::string const& name) override { inner_.remove(name); }
  void list(std::string const& folder, name_visitor const& visit) override {
    inner_.list(folder, visit);
  }
  std::vector<std::string> names_after(std::string const& folder,
                                       std::string const& name) override {
    return inner_.names_after(folder, name);
  }

  std::function<void()> meanwhile;

 private:
  folder_store inner_;
};

class offsite_copy : public testing::Test {
 protected:
  offsite_copy() {
    write_manifest(data.path(), {.folder_id = 7, .stores = {}});
    log->begin_epoch(time.now(), "test");
    from.journals["journal.db"] = log.get();
    claim_repository(data.path(), {});
    set_catalog("first");
    start();
  }

  void start() {
    writer.reset();
    writer.emplace(from, repo, time, [](instant) {});
    writer->write_base();
  }
  void set_catalog(std::string const& text) const {
    create_directories(data.path() / "catalogue");
    system_io{}.write_atomic(data.path() / "catalogue/current", bytes_of(text));
  }
  // A name, and then the order that refers to it.
  void sell() {
    time.advance(3s);
    names.execute("INSERT INTO names VALUES ('Kim Mayer', randomblob(3000))");
    log->append(time.now(), 1, bytes_of("order"));
  }
  void sell_and_copy() {
    sell();
    writer->copy_changes();
  }
  // The numbers of orders and names, the catalog, and any shortfall.
  std::string restored(std::optional<instant> until = {}) const {
    auto const target = test::temporary_folder{};
    auto const outcome = restore_copy(repo, target.path(), until);
    auto db = sql::connection{target.path() / "identity.db"};
    EXPECT_EQ(db.query_text("PRAGMA integrity_check"), "ok");
    return fmt::format("{} {} {}{}", journal::open_journal(target.path())->end().seq - 1,
                       db.query_text("SELECT count(*) FROM names"),
                       chars_of(system_io{}.read(target.path() / "catalogue/current", 100).value()),
                       outcome.shortfall.empty() ? "" : " short");
  }
  std::vector<std::string> objects(std::string const& folder) {
    auto out = std::vector<std::string>{};
    store.list(folder, [&](std::string const& name) { out.push_back(name); });
    std::ranges::sort(out);
    return out;
  }

  test::manual_clock time;
  test::temporary_folder data;
  test::temporary_folder place;
  source from{data.path()};
  sql::connection names = open_database(data.path() / "identity.db",
                                        durability::in_order,
                                        {{1, "CREATE TABLE names (name TEXT, more BLOB)"}});
  std::unique_ptr<journal::archived_log> log = journal::open_journal(data.path());
  busy_store store{place.path()};
  repository repo{store, parse_recovery_key(kKey)};
  std::optional<copier> writer;
};

TEST_F(offsite_copy, restores_all_stores_to_the_last_moment_or_a_chosen_one) {
  auto const began = time.now();
  sell_and_copy();
  auto const between = time.now() + 1s;
  set_catalog("second");
  sell_and_copy();
  start();
  sell_and_copy();
  sell();
  EXPECT_EQ(restored(), "3 3 second");
  EXPECT_EQ(restored(between), "1 1 first");
  EXPECT_EQ(code_of([&] { restored(began - 1s); }), "position_not_in_backup");
}

TEST_F(offsite_copy, makes_a_consistent_base_while_sales_go_on) {
  for (auto i = 0; i < 700; ++i) {
    names.execute("INSERT INTO names VALUES ('', randomblob(3000))");
  }
  store.meanwhile = [this] { sell(); };
  writer->write_base();
  prune(*writer, 1, time);
  fs::remove(place.path() / objects(kBases).front());
  auto const sold = log->end().seq - 1;
  EXPECT_GT(sold, 2);
  EXPECT_EQ(restored(), fmt::format("{} {} first", sold, sold + 700));
}

TEST_F(offsite_copy, uploads_nothing_while_nothing_changes) {
  auto const before = objects(kChanges);
  time.advance(48h);
  writer->copy_changes();
  EXPECT_FALSE(writer->is_base_due());
  EXPECT_EQ(objects(kChanges), before);
}

TEST_F(offsite_copy, keeps_the_moments_of_its_last_days_and_no_other_objects) {
  auto days = std::vector<instant>{};
  auto counts = std::vector<std::size_t>{};
  for (auto day = 0; day < 6; ++day) {
    time.advance(24h);
    sell_and_copy();
    ASSERT_TRUE(writer->is_base_due());
    writer->write_base();
    prune(*writer, 1, time);
    set_catalog(fmt::format("morning{}", day));
    sell_and_copy();
    days.push_back(time.now());
    set_catalog("evening");
    sell_and_copy();
    counts.push_back(objects(kChunks).size() + objects(kChanges).size() + objects(kBases).size());
  }
  EXPECT_EQ(counts[5], counts[3]);
  EXPECT_EQ(restored(days[4]), "14 14 morning4");
  EXPECT_EQ(code_of([&] { restored(days[3]); }), "position_not_in_backup");
}

TEST_F(offsite_copy, notices_and_replaces_any_missing_or_damaged_object) {
  for (auto const is_missing : {true, false}) {
    sell_and_copy();
    for (auto i = std::size_t{0}; i < writer->needed_objects().size(); ++i) {
      sell_and_copy();
      auto const name = writer->needed_objects()[i];
      if (is_missing) {
        fs::remove(place.path() / name);
      } else {
        std::ofstream{place.path() / name, std::ios::app} << 'x';
      }
      EXPECT_EQ(repository_check{}.run(*writer, time.now()),
                std::vector{name + (is_missing ? " is missing" : " is damaged")});
      ASSERT_TRUE(writer->is_base_due());
      writer->write_base();
      EXPECT_TRUE(repository_check{}.run(*writer, time.now()).empty());
      EXPECT_EQ(restored(), fmt::format("{0} {0} first", log->end().seq - 1));
    }
  }
}

TEST_F(offsite_copy, restores_up_to_a_damaged_change_and_says_so) {
  sell_and_copy();
  sell_and_copy();
  std::ofstream{place.path() / objects(kChanges).back(), std::ios::app} << 'x';
  sell_and_copy();
  EXPECT_EQ(restored(), "1 1 first short");
}

TEST_F(offsite_copy, goes_around_a_damaged_base_by_the_one_before) {
  sell_and_copy();
  auto const earlier = objects(kChunks);
  writer->write_base();
  sell_and_copy();
  for (auto const& name : objects(kChunks)) {
    if (std::ranges::count(earlier, name) == 0) fs::remove(place.path() / name);
  }
  EXPECT_EQ(restored(), "2 2 first");
  fs::remove_all(place.path() / kChunks);
  auto const target = test::temporary_folder{};
  EXPECT_EQ(code_of([&] { restore_copy(repo, target.path(), {}); }), "offsite_damaged");
  EXPECT_TRUE(fs::is_empty(target.path()));
}

TEST_F(offsite_copy, is_written_only_by_its_installation_key_and_writer) {
  auto const other = test::temporary_folder{};
  auto wrong = repository{store, parse_recovery_key("f" + std::string{kKey})};
  EXPECT_EQ(code_of([&] { restore_copy(wrong, other.path() / "new", {}); }), "offsite_wrong_key");
  EXPECT_TRUE(fs::is_empty(other.path()));
  write_manifest(other.path(), {.folder_id = 8, .stores = {}});
  EXPECT_EQ(code_of([&] { claim_repository(other.path(), repo.bases()); }), "offsite_foreign");

  for (auto const* const name : {"offsite.writer", "offsite.position"}) {
    fs::remove(data.path() / name);
  }
  EXPECT_EQ(code_of([&] { start(); }), "offsite_unclaimed") << "as after the restore of a backup";
  take_over(data.path());
  EXPECT_EQ(code_of([&] { start(); }), "ok");
}

TEST_F(offsite_copy, is_not_written_by_a_copy_of_its_folder_until_that_takes_over) {
  auto const clone = test::temporary_folder{};
  for (auto const* const name : {"offsite.writer", "offsite.position", kManifestFile}) {
    fs::copy(data.path() / name, clone.path());
  }
  auto cloned = source{clone.path()};
  cloned.journals = from.journals;
  auto const start_clone = [&] { copier{cloned, repo, time, [](instant) {}}.write_base(); };
  auto const before = objects(kChanges);
  EXPECT_EQ(code_of(start_clone), "offsite_copied");
  EXPECT_EQ(objects(kChanges), before);
  EXPECT_EQ(code_of([&] { writer->confirm_claim(); }), "ok");

  take_over(clone.path());
  start_clone();
  EXPECT_EQ(code_of([&] { writer->confirm_claim(); }), "offsite_replaced");
  EXPECT_EQ(read_claim(data.path()).standby(), standby_reason::behind);
  take_over(data.path());
  EXPECT_EQ(code_of([&] { start(); }), "ok");
}

TEST_F(offsite_copy, is_not_written_by_an_older_snapshot_of_its_folder) {
  auto const snapshot = read_claim(data.path()).position.value();
  sell_and_copy();
  position_file{data.path()}.write(snapshot);
  auto const before = objects(kChanges);
  EXPECT_EQ(code_of([&] { start(); }), "offsite_replaced");
  EXPECT_EQ(objects(kChanges), before);
}

TEST_F(offsite_copy, ends_with_the_word_that_its_writer_has_stopped) {
  EXPECT_FALSE(repo.last_change().is_last);
  writer->finish();
  EXPECT_TRUE(repo.last_change().is_last);
  start();
  EXPECT_FALSE(repo.last_change().is_last);
}

TEST_F(offsite_copy, keeps_the_files_that_its_folder_loses) {
  sell_and_copy();
  fs::remove_all(data.path() / "catalogue");
  from.has_lost_files = [] { return true; };
  sell_and_copy();
  time.advance(48h);
  EXPECT_FALSE(writer->is_base_due());
  EXPECT_EQ(restored(), "2 2 first");
}

TEST_F(offsite_copy, does_not_give_way_to_a_base_that_was_made_without_the_key) {
  auto forged = repo.bases().back();
  forged.run.number += 1;
  forged.writer += 1;
  store.put(to_text(forged), "anything");
  EXPECT_THROW(writer->own_bases(), bad_object);
  EXPECT_FALSE(read_claim(data.path()).standby());
}

TEST_F(offsite_copy, takes_a_late_base_of_its_own_for_no_takeover_and_begins_a_later_run) {
  auto late = repo.bases().back();
  start();
  late.run = {writer->run().number, writer->run().token + 1};
  repo.write(to_text(late), {});
  EXPECT_ANY_THROW(writer->own_bases());
  EXPECT_FALSE(read_claim(data.path()).standby());
  start();
  sell_and_copy();
  EXPECT_EQ(restored(), "1 1 first");
}

TEST_F(offsite_copy, says_that_a_run_is_lost_with_its_base) {
  sell_and_copy();
  start();
  sell_and_copy();
  sell_and_copy();
  fs::remove(place.path() / objects(kBases).back());
  EXPECT_EQ(restored(), "1 1 first short");
  EXPECT_EQ(restored(time.now() - 6s), "1 1 first");
}

TEST_F(offsite_copy, restores_without_a_lost_archive_file_and_prunes_nothing_while_one_is_missing) {
  sell_and_copy();
  sell_and_copy();
  auto const segment = journal::segment_folder{log->archive()}.write(*log, {1, 2});
  log->drop({1, 2});
  writer->write_base();
  auto const content = system_io{}.read(log->archive() / segment.name, 1U << 20U).value();
  auto const chunk = place.path() / chunk_name(repo.chunk_id(content));
  fs::remove(log->archive() / segment.name);
  for (auto day = 0; day < 3; ++day) {
    time.advance(24h);
    writer->write_base();
    prune(*writer, 1, time);
  }
  ASSERT_TRUE(fs::remove(chunk));
  EXPECT_EQ(restored(time.now() - 72h), "2 2 first");
}

TEST_F(offsite_copy, writes_nothing_to_a_mount_point_without_its_disk) {
  auto const mount_point = test::temporary_folder{};
  EXPECT_THROW(folder_store{mount_point.path()}.put("chunks/0", "x"), store_unavailable);
  EXPECT_THROW(folder_store{mount_point.path()}.get("chunks/0"), store_unavailable);
  EXPECT_TRUE(fs::is_empty(mount_point.path()));
}

TEST(folder_store, is_probed_without_a_trace_and_not_in_a_mistyped_place) {
  auto const disk = test::temporary_folder{};
  EXPECT_FALSE(folder_store{disk.path() / "copy/"}.probe());
  EXPECT_THROW(folder_store{disk.path() / "mistyped/copy"}.probe(), store_unavailable);
  EXPECT_TRUE(fs::is_empty(disk.path()));
}

TEST(mount_call, leaves_work_that_hangs_and_begins_no_more_until_it_has_ended) {
  auto answer = std::promise<void>{};
  auto stop = std::stop_source{};
  auto const hang = [stop, answered = answer.get_future().share()] {
    std::stop_source{stop}.request_stop();
    answered.wait();
  };
  EXPECT_THROW(call_on_mount("hung", hang, 1h, stop.get_token()), store_unavailable);
  auto calls = 0;
  EXPECT_THROW(call_on_mount("hung", [&] { ++calls; }, 1ms, {}), store_unavailable);
  call_on_mount("other", [&] { ++calls; }, 1h, {});
  answer.set_value();
  call_on_mount("hung", [&] { ++calls; }, 1h, {});
  EXPECT_EQ(calls, 2);
}

TEST(recovery_key, is_taken_as_people_type_and_save_it) {
  EXPECT_EQ(parse_recovery_key("\xEF\xBB\xBF０１２３ 4567 89AB CDEF 0123456789abcdef\r"),
            parse_recovery_key(kKey));
  for (auto const* const weak : {"", "correct horse battery staple and some more",
                                 "0123456789abcdef", "0000000000000000000000000000000000000001"}) {
    EXPECT_THROW(parse_recovery_key(weak), std::invalid_argument) << weak;
  }
}

}  // namespace
}  // namespace chepiao::app::offsite::copy_tests
