#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include <gmock/gmock.h>

#include "platform/base/bytes.h"
#include "platform/base/io.h"
#include "platform/journal/archiving.h"
#include "platform/journal/backup.h"
#include "platform/journal/base_folder.h"
#include "platform/journal/open_journal.h"
#include "samples.h"
#include "test/support/temporary_folder.h"

namespace chepiao::journal {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::ThrowsMessage;

void never_stop() {}

void flip_byte(std::filesystem::path const& file, std::size_t at) {
  auto bytes = system_io{}.read(file, 1U << 30U).value();
  bytes.at(at) ^= std::byte{0x10};
  std::ofstream{file, std::ios::binary}.write(reinterpret_cast<char const*>(bytes.data()),
                                              std::ssize(bytes));
}

// Segments of the rows 1 to 11, 12 to 21 and 22 to 31, and rows up to 36 that have none.
class archive : public testing::Test {
 protected:
  void SetUp() override {
    log->begin_epoch(test::kStart, "first");
    for (auto day = 0; day < 3; ++day) {
      append(10);
      archive_rows(*log, never_stop);
    }
    append(5);
    hashes = hashes_of(*log);
  }

  void append(int count, std::size_t size = 40) {
    for (auto i = 0; i < count; ++i) {
      test::append_sample(*log, log->end().seq, size);
    }
  }
  static std::vector<digest256> hashes_of(journal::log& source) {
    auto out = std::vector<digest256>{};
    source.read_after(0, [&](row const& each) { out.push_back(each.hash); });
    return out;
  }
  std::filesystem::path segment_of(std::uint64_t seq) const {
    return log->archive() / segment_folder{log->archive()}.holding(seq).value().name;
  }
  base publish_base(std::vector<std::byte> const& content) const {
    auto const out = base{.seq = log->end().seq,
                          .hash = log->end().hash,
                          .files = {bases.store("file", content, never_stop)}};
    bases.publish(out);
    return out;
  }
  std::size_t chunk_count() const { return system_io{}.list(log->archive() / "chunks").size(); }

  test::temporary_folder folder;
  test::temporary_folder copies;
  std::unique_ptr<archived_log> log = open_journal(folder.path());
  base_folder bases{log->archive()};
  std::vector<digest256> hashes;
};

TEST_F(archive, serves_pruned_rows_as_the_table_did) {
  EXPECT_EQ(prune_rows(*log, 25, never_stop), 21U);  // whole segments only
  log.reset();
  log = open_journal(folder.path());
  EXPECT_EQ(log->before_table().seq, 21U);
  EXPECT_EQ(hashes_of(*log), hashes);
  for (auto seq = std::uint64_t{1}; seq <= 36; ++seq) {
    EXPECT_EQ(log->find(seq).value().hash, hashes.at(seq - 1));
    EXPECT_THAT(log->some_after(seq - 1, 1), ElementsAre(testing::Field(&row::seq, seq)));
    EXPECT_EQ(test::rows_of(*log, seq).size(), 36 - seq);
  }
  EXPECT_FALSE(log->find(37));
  EXPECT_THAT(missing_segments(*log), IsEmpty());
}

TEST_F(archive, keeps_the_last_row_and_those_without_a_segment) {
  EXPECT_EQ(prune_rows(*log, 36, never_stop), 31U);
  archive_rows(*log, never_stop);
  EXPECT_EQ(prune_rows(*log, 36, never_stop), 0U);
  append(1);
  EXPECT_EQ(prune_rows(*log, 37, never_stop), 5U);
  EXPECT_EQ(hashes_of(*log).size(), 37U);
}

TEST_F(archive, is_written_pruned_and_read_while_rows_are_appended) {
  auto writer = std::thread{[&] { append(40, 100'000); }};
  for (auto i = 0; i < 5; ++i) {
    archive_rows(*log, never_stop);
    prune_rows(*log, log->end().seq, never_stop);
  }
  writer.join();
  EXPECT_GE(log->before_table().seq, 31U);
  EXPECT_EQ(hashes_of(*log).size(), 76U);
}

TEST_F(archive, finds_a_row_in_any_block_of_a_segment) {
  append(12, 400'000);
  archive_rows(*log, never_stop);
  append(1);
  hashes = hashes_of(*log);
  EXPECT_EQ(prune_rows(*log, 48, never_stop), 48U);
  for (auto seq = std::uint64_t{32}; seq <= 48; ++seq) {
    EXPECT_EQ(log->find(seq).value().hash, hashes.at(seq - 1));
  }
}

TEST_F(archive, writes_a_damaged_or_missing_segment_again_before_it_prunes) {
  flip_byte(segment_of(1), 40);
  std::filesystem::remove(segment_of(12));
  EXPECT_EQ(prune_rows(*log, 31, never_stop), 11U);
  EXPECT_EQ(archive_rows(*log, never_stop), 15U);
  EXPECT_EQ(prune_rows(*log, 31, never_stop), 20U);
  EXPECT_EQ(hashes_of(*log), hashes);
}

TEST_F(archive, names_a_missing_segment) {
  prune_rows(*log, 31, never_stop);
  std::filesystem::remove(segment_of(12));
  auto const names_it = HasSubstr("12 to 21 should be in the segment " + log->archive().string() +
                                  "/segments/00000000000000000012-");
  EXPECT_THAT(missing_segments(*log), ElementsAre(names_it));
  EXPECT_THAT([&] { hashes_of(*log); }, ThrowsMessage<corrupt_journal>(names_it));
  EXPECT_THAT([&] { log->find(15); }, ThrowsMessage<corrupt_journal>(names_it));
  EXPECT_EQ(test::rows_of(*log, 22).size(), 14U);
}

TEST_F(archive, never_serves_other_rows_from_a_damaged_segment) {
  prune_rows(*log, 31, never_stop);
  auto const file = segment_of(12);
  auto named = std::size_t{0};
  for (auto at = std::size_t{0}; at < file_size(file); ++at) {
    flip_byte(file, at);
    if (auto const found = damaged_segments(*log); found.empty()) {
      EXPECT_EQ(hashes_of(*log), hashes) << at;  // a frame has unused bits
    } else {
      EXPECT_THAT(found, ElementsAre(HasSubstr(file.string()))) << at;
      ++named;
    }
    flip_byte(file, at);
  }
  EXPECT_GT(named, file_size(file) * 9 / 10);
  resize_file(file, file_size(file) - 1);
  EXPECT_THAT([&] { hashes_of(*log); }, ThrowsMessage<corrupt_journal>(HasSubstr(file.string())));
}

TEST_F(archive, is_copied_up_to_any_row) {
  prune_rows(*log, 21, never_stop);
  for (auto last = std::uint64_t{1}; last <= 36; ++last) {
    auto const target = copies.path() / std::to_string(last);
    EXPECT_EQ(copy_journal(*log, target, last).hash, hashes.at(last - 1));
    auto const copy = open_journal(target);
    EXPECT_EQ(hashes_of(*copy).size(), last);
    EXPECT_FALSE(first_foreign_segment(*copy, segment_folder{copy->archive()}));
    copy->begin_epoch(test::kStart, "restored");
  }
}

TEST_F(archive, a_copy_shares_files_with_an_earlier_one_and_outlives_it) {
  publish_base(test::payload_of("content"));
  copy_journal(*log, copies.path() / "first", 36);
  append(3);
  copy_journal(*log, copies.path() / "second", 39, copies.path() / "first");
  auto const name = segment_of(1).lexically_relative(folder.path());
  EXPECT_TRUE(equivalent(copies.path() / "first" / name, copies.path() / "second" / name));
  EXPECT_FALSE(equivalent(segment_of(1), copies.path() / "second" / name));
  remove_all(copies.path() / "first");
  auto const copy = open_journal(copies.path() / "second");
  EXPECT_EQ(copy->before_table().seq, 31U);
  EXPECT_EQ(hashes_of(*copy), hashes_of(*log));
  auto const copied = base_folder{copy->archive()};
  EXPECT_EQ(copied.read_chunk(copied.bases_of(*copy, 39).at(0).files.at(0).chunks.at(0)),
            test::payload_of("content"));
}

TEST_F(archive, a_copy_takes_from_the_table_what_a_damaged_segment_held) {
  prune_rows(*log, 11, never_stop);
  flip_byte(segment_of(1), 40);
  flip_byte(segment_of(12), 40);
  copy_journal(*log, copies.path(), 36);
  auto const copy = open_journal(copies.path());
  EXPECT_THAT(missing_segments(*copy), ElementsAre(HasSubstr("1 to 11")));
  EXPECT_EQ(test::rows_of(*copy, 12).size(), 24U);
}

TEST_F(archive, is_foreign_to_a_journal_that_was_taken_back) {
  auto const base = publish_base({});
  copy_journal(*log, copies.path(), 15);
  auto const earlier = open_journal(copies.path());
  auto const first_foreign = [&] {
    return first_foreign_segment(*earlier, segment_folder{log->archive()}).value().first;
  };
  EXPECT_EQ(first_foreign(), 12U);
  earlier->begin_epoch(test::kStart, "restored");
  while (earlier->end().seq < base.seq) {
    test::append_sample(*earlier, 100);
  }
  EXPECT_EQ(first_foreign(), 12U);
  EXPECT_THAT(bases.bases_of(*earlier, base.seq), IsEmpty());
}

TEST_F(archive, bases_share_unchanged_chunks_and_repair_damaged_ones) {
  auto content = std::vector<std::byte>(kBaseChunkBytes + 10, std::byte{1});
  auto const first = publish_base(content);
  for (auto const& name : system_io{}.list(log->archive() / "chunks")) {
    flip_byte(log->archive() / "chunks" / name, 12);
  }
  EXPECT_THROW(bases.read_chunk(first.files.at(0).chunks.at(0)), corrupt_bytes);
  append(1);
  content.back() = std::byte{2};
  auto const second = publish_base(content);
  EXPECT_EQ(chunk_count(), 3U);
  EXPECT_EQ(bases.bases_of(*log, 37).size(), 2U);
  EXPECT_EQ(bases.bases_of(*log, 36).size(), 1U);

  bases.keep_only(std::span{&second, 1});
  EXPECT_EQ(chunk_count(), 2U);
  auto read = byte_writer{};
  bases.read(bases.bases_of(*log, 37).at(0).files.at(0),
             [&](auto chunk) { read.put_bytes(chunk); });
  EXPECT_TRUE(read.take() == content);
}

}  // namespace
}  // namespace chepiao::journal
