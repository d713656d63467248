#include "platform/journal/segment_folder.h"

#include <algorithm>
#include <charconv>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "platform/base/bytes.h"
#include "platform/base/file_descriptor.h"
#include "platform/base/io.h"
#include "platform/journal/chain.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"

namespace chepiao::journal {
namespace {

constexpr auto kSegmentFolder = std::string_view{"segments"};
constexpr auto kSegmentMagic = std::string_view{"CHPSEG01"};
constexpr auto kBlockBytes = std::size_t{1} << 20U;
constexpr auto kSegmentBytes = std::size_t{64} << 20U;  // it is built in memory
constexpr auto kBlockHeaderBytes = std::size_t{12};

std::string name_ending(digest256 const& hash) {
  return to_hex(std::span{hash}.first(8)) + ".seg";
}

segment segment_of(row_range range, digest256 const& hash) {
  return {range, fmt::format("{}/{:020}-{:020}-{}", kSegmentFolder, range.first, range.last,
                             name_ending(hash))};
}

std::optional<segment> segment_named(std::string_view file) {
  constexpr auto kNumberDigits = std::size_t{20};
  if (file.size() != 2 * (kNumberDigits + 1) + name_ending({}).size() || !file.ends_with(".seg")) {
    return std::nullopt;
  }
  auto const number_at = [&](std::size_t at) {
    auto value = std::uint64_t{0};
    std::from_chars(&file[at], &file[at + kNumberDigits], value);
    return value;
  };
  auto const range = row_range{number_at(0), number_at(kNumberDigits + 1)};
  if (range.first == 0 || range.last < range.first) {
    return std::nullopt;
  }
  return segment{range, fmt::format("{}/{}", kSegmentFolder, file)};
}

void put_row(byte_writer& out, row const& r) {
  out.put(r.book);
  out.put(r.seq);
  out.put(r.epoch);
  out.put(r.kind);
  out.put(r.records);
  out.put(std::int64_t{r.at.time_since_epoch().count()});
  out.put(r.durable_seq);
  out.put_bytes(r.prev);
  out.put_bytes(r.hash);
  out.put_blob(r.payload);
}

row get_row(byte_reader& in) {
  auto r = row{.book = in.get<std::uint32_t>(),
               .seq = in.get<std::uint64_t>(),
               .epoch = in.get<std::uint64_t>(),
               .kind = in.get<row_kind>(),
               .records = in.get<std::uint32_t>(),
               .at = instant{milliseconds{in.get<std::int64_t>()}},
               .durable_seq = in.get<std::uint64_t>()};
  std::ranges::copy(in.get_bytes(r.prev.size()), r.prev.begin());
  std::ranges::copy(in.get_bytes(r.hash.size()), r.hash.begin());
  auto const payload = in.get_blob();
  r.payload.assign(payload.begin(), payload.end());
  return r;
}

// The first block whose last row is not before `seq`.
std::vector<std::byte> read_block(std::filesystem::path const& file, std::uint64_t seq) {
  auto const fd = posix::descriptor{file, O_RDONLY};
  if (!fd.is_open() && errno == ENOENT) {
    throw corrupt_bytes{"the file is gone"};
  }
  if (!fd.is_open()) {
    posix::fail(file, "open");
  }
  auto const size = posix::size_of(fd.get(), file);
  auto const read_at = [&](std::size_t at, std::size_t count) {
    if (at + count > size) {
      throw corrupt_bytes{"it is cut short"};
    }
    auto bytes = std::vector<std::byte>(count);
    ::lseek(fd.get(), static_cast<off_t>(at), SEEK_SET);
    posix::read_fully(fd.get(), bytes, file);
    return bytes;
  };
  if (chars_of(read_at(0, kSegmentMagic.size())) != kSegmentMagic) {
    throw corrupt_bytes{"its format is unknown"};
  }
  for (auto at = kSegmentMagic.size();;) {
    auto const header = read_at(at, kBlockHeaderBytes);
    auto in = byte_reader{header};
    auto const last = in.get<std::uint64_t>();
    auto const bytes = in.get<std::uint32_t>();
    if (last >= seq) {
      auto block = decompress_frame(read_at(at + kBlockHeaderBytes, bytes));
      auto const trailer = std::span{block}.last(std::min(block.size(), sizeof last));
      if (byte_reader{trailer}.get<std::uint64_t>() != last) {  // the header has no checksum
        throw corrupt_bytes{"a block's header does not match it"};
      }
      block.resize(block.size() - sizeof last);
      return block;
    }
    at += kBlockHeaderBytes + bytes;
  }
}

corrupt_journal damaged_segment(std::filesystem::path const& file,
                                std::uint64_t seq,
                                std::string_view why) {
  return {seq, fmt::format("the segment {} is damaged: {}", file.string(), why)};
}

}  // namespace

bool segment::ends_with(digest256 const& hash) const {
  return name.ends_with(name_ending(hash));
}

segment_folder::segment_folder(std::filesystem::path archive) : archive_{std::move(archive)} {
  if (archive_.empty()) {
    return;
  }
  for (auto const& file : system_io{}.list(archive_ / kSegmentFolder)) {
    if (auto found = segment_named(file)) {
      segments_.push_back(*std::move(found));
    }
  }
}

std::optional<segment> segment_folder::holding(std::uint64_t seq) const {
  auto const later = std::ranges::upper_bound(segments_, seq, {}, &segment::first);
  auto const found = std::find_if(std::make_reverse_iterator(later), segments_.rend(),
                                  [&](segment const& each) { return each.last >= seq; });
  return found == segments_.rend() ? std::nullopt : std::optional{*found};
}

std::vector<row_range> segment_folder::gaps_in(row_range range) const {
  auto out = std::vector<row_range>{};
  auto next = range.first;
  for (auto const& each : segments_) {
    if (next <= range.last && each.first > next) {
      out.push_back({next, std::min(each.first - 1, range.last)});
    }
    next = std::max(next, each.last + 1);
  }
  if (next <= range.last) {
    out.push_back({next, range.last});
  }
  return out;
}

std::string segment_folder::describe_gap(row_range gap) const {
  return fmt::format("rows are missing: {} to {} should be in the segment {}/{:020}-*.seg",
                     gap.first, gap.last, (archive_ / kSegmentFolder).string(), gap.first);
}

std::vector<row> segment_folder::rows_from(segment const& s, std::uint64_t seq) const {
  try {
    auto const block = read_block(archive_ / s.name, seq);
    auto rows = std::vector<row>{};
    for (auto in = byte_reader{block}; !in.at_end();) {
      if (auto next = get_row(in); next.seq >= seq) {
        rows.push_back(std::move(next));
      }
    }
    if (rows.empty() || rows.front().seq != seq) {
      throw corrupt_bytes{"it holds other rows than its name says"};
    }
    return rows;
  } catch (corrupt_bytes const& e) {
    throw damaged_segment(archive_ / s.name, seq, e.what());
  }
}

digest256 segment_folder::check(segment const& s) const {
  auto rows = rows_from(s, s.first);
  auto const before = position_before(rows.front());
  auto links = chain{rows.front().book, before};
  for (;; rows = rows_from(s, links.end().seq + 1)) {
    try {
      std::ranges::for_each(rows, [&](row const& each) { links.accept(each); });
    } catch (corrupt_journal const& e) {
      throw damaged_segment(archive_ / s.name, e.seq(), "its hash chain is broken");
    }
    if (links.end().seq >= s.last) {
      break;
    }
  }
  if (links.end().seq != s.last || !s.ends_with(links.end().hash)) {
    throw damaged_segment(archive_ / s.name, s.last, "it ends otherwise than its name says");
  }
  return before.hash;
}

segment segment_folder::write(log& source, row_range range) {
  auto file = byte_writer{};
  file.put_bytes(bytes_of(kSegmentMagic));
  auto links = std::optional<chain>{};
  auto next = range.first;
  for (auto plain_bytes = std::size_t{0}; next <= range.last && plain_bytes < kSegmentBytes;) {
    auto block = byte_writer{};
    for (auto const& each : source.some_after(next - 1, kBlockBytes)) {
      if (!links && each.seq == next) {
        links.emplace(each.book, position_before(each));
      }
      if (links && each.seq <= range.last) {
        links->accept(each);
        put_row(block, each);
        ++next;
      }
    }
    if (block.bytes().empty()) {
      throw corrupt_journal{next, "the row is missing"};
    }
    block.put(next - 1);
    plain_bytes += block.bytes().size();
    file.put(next - 1);
    file.put_blob(compress_frame(block.bytes()));
  }
  auto written = segment_of({range.first, next - 1}, links.value().end().hash);
  write_archive_file(archive_ / written.name, file.bytes());
  try {
    check(written);
  } catch (corrupt_journal const&) {
    remove(written);
    throw;
  }
  add(written);
  return written;
}

void segment_folder::remove(segment const& s) {
  std::filesystem::remove(archive_ / s.name);
  std::erase_if(segments_, [&](segment const& each) { return each.name == s.name; });
}

bool segment_folder::copy(archive_copy const& how, segment const& s) {
  auto const is_there = copy_archive_file(how, s.name, [&] {
    try {
      check(s);
      return true;
    } catch (corrupt_journal const&) {
      return false;
    }
  });
  if (is_there) {
    add(s);
  }
  return is_there;
}

void segment_folder::add(segment const& s) {
  auto const at = std::ranges::lower_bound(segments_, s.name, {}, &segment::name);
  if (at == segments_.end() || at->name != s.name) {
    segments_.insert(at, s);
  }
}

}  // namespace chepiao::journal
