#include "platform/journal/base_folder.h"

#include <algorithm>
#include <ranges>
#include <unordered_set>
#include <utility>

#include <fmt/format.h>

#include "platform/base/bytes.h"
#include "platform/base/file_descriptor.h"
#include "platform/base/io.h"
#include "platform/crypto/hash.h"
#include "platform/text/hex.h"

namespace chepiao::journal {
namespace {

constexpr auto kBasesFolder = "bases";
constexpr auto kChunksFolder = "chunks";
constexpr auto kBaseMagic = std::string_view{"CHPBASE1"};
constexpr auto kBaseFileBytesMax = std::uint64_t{1} << 30U;

std::filesystem::path chunk_name(digest256 const& chunk) {
  return std::filesystem::path{kChunksFolder} / to_hex(chunk);
}

digest256 get_digest(byte_reader& in) {
  auto out = digest256{};
  std::ranges::copy(in.get_bytes(out.size()), out.begin());
  return out;
}

std::vector<std::byte> encode_base(base const& b) {
  auto out = byte_writer{};
  out.put_text(kBaseMagic);
  out.put(b.seq);
  out.put_bytes(b.hash);
  out.put(std::int64_t{b.made_at.time_since_epoch().count()});
  for (auto const& file : b.files) {
    out.put_text(file.name);
    out.put(file.bytes);
    std::ranges::for_each(file.chunks, [&](auto const& chunk) { out.put_bytes(chunk); });
  }
  return compress_frame(out.bytes());
}

base decode_base(std::span<std::byte const> frame) {
  auto const bytes = decompress_frame(frame);
  auto in = byte_reader{bytes};
  if (in.get_text() != kBaseMagic) {
    throw corrupt_bytes{"its format is unknown"};
  }
  auto out = base{.seq = in.get<std::uint64_t>(),
                  .hash = get_digest(in),
                  .made_at = instant{milliseconds{in.get<std::int64_t>()}}};
  while (!in.at_end()) {
    auto file = base_file{.name = std::string{in.get_text()}, .bytes = in.get<std::uint64_t>()};
    while (file.chunks.size() * kBaseChunkBytes < file.bytes) {
      file.chunks.push_back(get_digest(in));
    }
    out.files.push_back(std::move(file));
  }
  return out;
}

std::vector<std::byte> read_archive_file(std::filesystem::path const& file) {
  auto bytes = system_io{}.read(file, kBaseFileBytesMax);
  if (!bytes) {
    throw corrupt_bytes{"the file is missing"};
  }
  return *std::move(bytes);
}

std::vector<digest256> chunks_of(base const& b) {
  auto out = std::vector<digest256>{};
  for (auto const& file : b.files) {
    out.insert(out.end(), file.chunks.begin(), file.chunks.end());
  }
  return out;
}

std::string unusable_base(std::filesystem::path const& file, std::exception const& why) {
  return fmt::format("the base {} cannot be used: {}", file.string(), why.what());
}

void remove_files_but(std::filesystem::path const& folder,
                      std::unordered_set<std::string> const& kept) {
  for (auto const& name : system_io{}.list(folder)) {
    if (!kept.contains(name)) {
      std::filesystem::remove(folder / name);
    }
  }
}

}  // namespace

base_file const* base::file(std::string_view prefix) const {
  auto const found =
      std::ranges::find_if(files, [&](auto const& each) { return each.name.starts_with(prefix); });
  return found == files.end() ? nullptr : &*found;
}

bool base_folder::is_empty() const {
  return archive_.empty() || system_io{}.list(archive_ / kBasesFolder).empty();
}

std::vector<base> base_folder::bases_of(log& journal,
                                        std::uint64_t last,
                                        std::vector<std::string>* problems) const {
  auto out = std::vector<base>{};
  auto const names =
      is_empty() ? std::vector<std::string>{} : system_io{}.list(archive_ / kBasesFolder);
  for (auto const& name : names | std::views::reverse) {
    auto const path = archive_ / kBasesFolder / name;
    auto const skip = [&](std::exception const& why) {
      if (problems != nullptr) {
        problems->push_back(unusable_base(path, why));
      }
    };
    try {
      if (path.extension() != ".base") {
        continue;
      }
      auto found = decode_base(read_archive_file(path));
      if (found.seq <= last && journal.find(found.seq).value_or(position{}).hash == found.hash) {
        out.push_back(std::move(found));
      }
    } catch (corrupt_bytes const& e) {
      skip(e);
    } catch (corrupt_journal const& e) {
      skip(e);
    }
  }
  return out;
}

std::string base_folder::describe(base const& b, std::exception const& why) const {
  return unusable_base(path_of(b), why);
}

std::filesystem::path base_folder::path_of(base const& b) const {
  return archive_ / kBasesFolder / fmt::format("{:020}.base", b.seq);
}

std::vector<std::byte> base_folder::read_chunk(digest256 const& chunk) const {
  auto const path = archive_ / chunk_name(chunk);
  try {
    auto bytes = decompress_frame(read_archive_file(path));
    if (sha256_of(bytes) != chunk) {
      throw corrupt_bytes{"its hash is not its name"};
    }
    return bytes;
  } catch (corrupt_bytes const& e) {
    throw corrupt_bytes{fmt::format("the chunk {} is damaged: {}", path.string(), e.what())};
  }
}

void base_folder::read(base_file const& file,
                       std::function<void(std::span<std::byte const>)> const& sink) const {
  for (auto const& chunk : file.chunks) {
    sink(read_chunk(chunk));
  }
}

void base_folder::require_chunks(base const& b) const {
  auto const names = system_io{}.list(archive_ / kChunksFolder);
  for (auto const& chunk : chunks_of(b)) {
    if (!std::ranges::binary_search(names, to_hex(chunk))) {
      throw corrupt_bytes{
          fmt::format("the chunk {} is missing", (archive_ / chunk_name(chunk)).string())};
    }
  }
}

bool base_folder::has_intact_chunk(digest256 const& chunk) const {
  try {
    read_chunk(chunk);
    return true;
  } catch (corrupt_bytes const&) {
    return false;
  }
}

base_file base_folder::store(std::string name,
                             std::span<std::byte const> bytes,
                             std::function<void()> const& may_stop) const {
  auto out = base_file{.name = std::move(name), .bytes = bytes.size()};
  while (!bytes.empty()) {
    may_stop();
    auto const piece = bytes.first(std::min(bytes.size(), kBaseChunkBytes));
    auto const chunk = out.chunks.emplace_back(sha256_of(piece));
    if (!has_intact_chunk(chunk)) {
      write_archive_file(archive_ / chunk_name(chunk), compress_frame(piece));
      read_chunk(chunk);
    }
    bytes = bytes.subspan(piece.size());
  }
  return out;
}

void base_folder::publish(base const& b) const {
  write_archive_file(path_of(b), encode_base(b));
  decode_base(read_archive_file(path_of(b)));
}

void base_folder::keep_only(std::span<base const> kept) const {
  auto bases = std::unordered_set<std::string>{};
  auto chunks = std::unordered_set<std::string>{};
  for (auto const& each : kept) {
    bases.insert(path_of(each).filename().string());
    std::ranges::for_each(chunks_of(each),
                          [&](auto const& chunk) { chunks.insert(to_hex(chunk)); });
  }
  remove_files_but(archive_ / kBasesFolder, bases);
  remove_files_but(archive_ / kChunksFolder, chunks);
}

bool base_folder::copy(archive_copy const& how, base const& b) const {
  if (exists(path_of(b))) {
    return true;
  }
  auto const chunks = chunks_of(b);
  for (auto const& chunk : chunks) {
    if (!copy_archive_file(how, chunk_name(chunk), [&] { return has_intact_chunk(chunk); })) {
      return false;
    }
  }
  if (!chunks.empty()) {
    posix::sync_folder(archive_ / chunk_name(chunks.front()));
  }
  publish(b);
  return true;
}

}  // namespace chepiao::journal
