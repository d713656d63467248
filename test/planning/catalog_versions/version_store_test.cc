#include "planning/catalog_versions/version_store.h"

#include <filesystem>
#include <memory>
#include <string>
#include <string_view>

#include <gtest/gtest.h>

#include "planning/catalog_versions/bundle_files.h"
#include "planning/catalog_versions/catalog_start.h"
#include "planning/catalog_versions/empty_bundle.h"
#include "platform/base/bytes.h"
#include "platform/text/byte_view.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

catalog_bundle bundle_named(std::string name) {
  auto schedule = timetable{};
  schedule.name = std::move(name);
  schedule.stations = {{"XJA", "香港西九龙", "", "", "", ""}};
  schedule.build_index();
  auto bundle = empty_bundle();
  bundle.schedule = std::make_shared<timetable const>(std::move(schedule));
  return bundle;
}

class stored_versions : public testing::Test {
 protected:
  version_info add(catalog_bundle const& content) {
    return store_.add(content,
                      {.parent = store_.current(), .origin = {.source = version_source::import}});
  }
  void write(std::string const& name, std::string_view text) {
    std::filesystem::create_directories((root_ / name).parent_path());
    files_.write_atomic(root_ / name, bytes_of(text));
  }
  // As release 0.1.0 leaves it after three imports.
  void write_old_generation() {
    save_bundle(files_, root_ / "3", bundle_named("old"));
    write("current", "3");
  }
  stored_version load(std::uint32_t number) { return store_.load(catalog_version{number}).value(); }

  test::temporary_folder folder_;
  std::filesystem::path const root_ = folder_.path() / "catalogue";
  system_io files_;
  version_store store_{files_, folder_.path()};
};

TEST_F(stored_versions, keep_content_and_metadata) {
  EXPECT_TRUE(store_.list().empty());
  add(bundle_named("first"));
  auto second = bundle_named("second");
  second.settings = "hold-seconds = 60\n";
  auto const added = store_.add(second, {.parent = catalog_version{1},
                                         .on_conflict = conflict_policy::move,
                                         .origin = {.source = version_source::draft,
                                                    .author = account_id{~0ULL},
                                                    .comment = "春运 \"2027\"\n"}});
  auto const [info, content] = load(2);
  EXPECT_EQ(info.digest, added.digest);
  EXPECT_EQ(info.on_conflict, conflict_policy::move);
  EXPECT_EQ(info.origin.author, account_id{~0ULL});
  EXPECT_EQ(info.origin.comment, "春运 \"2027\"\n");
  EXPECT_EQ(content.settings, second.settings);
  EXPECT_TRUE(content.rules->find(rule_set_id{3})->selector.stations.has(station_id{0}));
  EXPECT_EQ(load(1).content.schedule->name, "first");
  EXPECT_TRUE(equivalent(root_ / "1/tariff.bin", root_ / "2/tariff.bin"));
  EXPECT_FALSE(equivalent(root_ / "1/timetable.bin", root_ / "2/timetable.bin"));
}

TEST_F(stored_versions, ignore_and_replace_what_a_crash_left) {
  add(bundle_named("first"));
  write("2/timetable.bin", "half");
  write("2/quotas.toml", "left over");
  EXPECT_FALSE(store_.load(catalog_version{2}));
  add(bundle_named("second"));
  EXPECT_EQ(load(2).content.quotas, "");
  store_.revert_to(catalog_version{1});
  EXPECT_EQ(store_.current(), catalog_version{1});
  EXPECT_FALSE(exists(root_ / "2"));
}

TEST_F(stored_versions, notice_damage) {
  auto content = bundle_named("first");
  content.settings = "hold-seconds = 60\n";
  add(content);
  write("1/selling.toml", "hold-seconds = 61\n");
  EXPECT_THROW(load(1), corrupt_bytes);
  auto metadata = std::string{chars_of(files_.read(root_ / "1/version.json", 4096).value())};
  write("1/version.json", metadata.replace(metadata.find("refuse"), 6, "refund"));
  EXPECT_THROW(store_.info(catalog_version{1}), corrupt_bytes);
  write("current", "7");
  EXPECT_THROW(load(7), corrupt_bytes);
  write("current", "nonsense");
  EXPECT_THROW(store_.current(), corrupt_bytes);
}

TEST_F(stored_versions, are_bounded) {
  auto const content = bundle_named("same");
  write("drafts/1", "not a version");
  for (auto i = std::size_t{0}; i < version_store::kKeptMax + 2; ++i) {
    add(content);
  }
  for (auto i = std::size_t{0}; i <= version_store::kAutomaticKeptMax; ++i) {
    store_.add(content,
               {.parent = store_.current(), .origin = {.source = version_source::forecast}});
  }
  store_.prune(catalog_version{1});
  auto const kept = store_.list();
  EXPECT_EQ(kept.size(), version_store::kKeptMax + version_store::kAutomaticKeptMax + 1);
  EXPECT_EQ(kept_ancestor(kept.at(version_store::kAutomaticKeptMax - 1), kept),
            catalog_version{version_store::kKeptMax + 2});
  EXPECT_TRUE(store_.info(catalog_version{1}));
  EXPECT_FALSE(store_.info(catalog_version{2}));
  EXPECT_TRUE(exists(root_ / "drafts/1"));
}

TEST_F(stored_versions, begin_with_the_generation_of_an_older_release) {
  write_old_generation();
  std::filesystem::remove(root_ / "3/rules.bin");
  auto const before = load(3);
  EXPECT_EQ(before.info.origin.source, version_source::upgrade);
  EXPECT_EQ(before.content.rules->sources, rulebook::built_in().sources);
  EXPECT_EQ(add(bundle_named("new")).number, catalog_version{4});
  EXPECT_EQ(load(3).info.digest, before.info.digest);
}

TEST_F(stored_versions, describe_old_departures_from_the_catalog_before_any_import) {
  write_old_generation();
  add(bundle_named("new"));
  add(bundle_named("newer"));
  auto const plan = plan_start(store_, load(5), {.undescribed = {departure_id{}}});
  EXPECT_EQ(plan.selling.content.schedule->name, "old");
  EXPECT_EQ(plan.pending.value().content.schedule->name, "newer");
}

TEST_F(stored_versions, start_from_the_version_that_the_journal_names) {
  auto const first = add(bundle_named("first"));
  auto const second = add(bundle_named("second"));
  auto const behind =
      plan_start(store_, load(2), {.version = first.number, .digest = first.digest});
  EXPECT_EQ(behind.selling.info.number, first.number);
  EXPECT_EQ(behind.pending.value().info.number, second.number);
  EXPECT_FALSE(
      plan_start(store_, load(2), {.version = second.number, .digest = second.digest}).pending);
  EXPECT_THROW(plan_start(store_, load(2), {.version = second.number, .digest = first.digest}),
               std::runtime_error);
  EXPECT_THROW(plan_start(store_, load(2), {.version = catalog_version{3}}), std::runtime_error);
}

}  // namespace
}  // namespace chepiao
