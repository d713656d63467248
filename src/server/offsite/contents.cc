#include "server/offsite/contents.h"

#include <algorithm>
#include <filesystem>
#include <iterator>

#include "platform/base/bytes.h"
#include "server/storage/storage_error.h"

namespace chepiao::app::offsite {
namespace {

constexpr auto kContentsFormat = std::uint8_t{1};

void put_count(byte_writer& out, auto const& all) {
  out.put(static_cast<std::uint32_t>(all.size()));
}

void for_count(byte_reader& in, auto const& read_one) {
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    read_one();
  }
}

digest256 get_digest(byte_reader& in) {
  auto out = digest256{};
  std::ranges::copy(in.get_bytes(out.size()), out.begin());
  return out;
}

std::string get_path(byte_reader& in) {
  auto const path = std::filesystem::path{in.get_text()};
  if (!path.is_relative() || std::ranges::count(path, "..") > 0) {
    throw corrupt_bytes{"a path leaves the data folder"};
  }
  return path.string();
}

void put_digests(byte_writer& out, std::vector<digest256> const& all) {
  put_count(out, all);
  for (auto const& each : all) {
    out.put_bytes(each);
  }
}

std::vector<digest256> get_digests(byte_reader& in) {
  auto out = std::vector<digest256>{};
  for_count(in, [&] { out.push_back(get_digest(in)); });
  return out;
}

void put_files(byte_writer& out, file_set const& all) {
  put_count(out, all);
  for (auto const& [path, file] : all) {
    out.put_text(path);
    out.put(file.bytes);
    put_digests(out, file.chunks);
  }
}

file_set get_files(byte_reader& in) {
  auto out = file_set{};
  for_count(in, [&] {
    auto& file = out[get_path(in)];
    file = {.bytes = in.get<std::uint64_t>(), .chunks = get_digests(in)};
  });
  return out;
}

void put_row(byte_writer& out, journal::row const& row) {
  out.put(row.book);
  out.put(row.seq);
  out.put(row.epoch);
  out.put(row.kind);
  out.put(row.records);
  out.put(row.at.time_since_epoch().count());
  out.put(row.durable_seq);
  out.put_bytes(row.prev);
  out.put_bytes(row.hash);
  out.put_blob(row.payload);
}

journal::row get_row(byte_reader& in) {
  auto out = journal::row{.book = in.get<std::uint32_t>(),
                          .seq = in.get<std::uint64_t>(),
                          .epoch = in.get<std::uint64_t>(),
                          .kind = in.get<journal::row_kind>(),
                          .records = in.get<std::uint32_t>(),
                          .at = instant{milliseconds{in.get<std::int64_t>()}},
                          .durable_seq = in.get<std::uint64_t>(),
                          .prev = get_digest(in),
                          .hash = get_digest(in)};
  auto const payload = in.get_blob();
  out.payload.assign(payload.begin(), payload.end());
  return out;
}

}  // namespace

std::vector<digest256> contents::chunks() const {
  auto out = row_chunks;
  for (auto const* const set : {files ? &*files : nullptr, &snapshots}) {
    if (set == nullptr) continue;
    for (auto const& [path, file] : *set) {
      std::ranges::copy(file.chunks, std::back_inserter(out));
    }
  }
  return out;
}

std::vector<std::byte> encode(contents const& what) {
  auto out = byte_writer{};
  out.put(kContentsFormat);
  out.put(what.files.has_value());
  if (what.files) put_files(out, *what.files);
  put_files(out, what.snapshots);
  put_digests(out, what.row_chunks);
  put_count(out, what.databases);
  for (auto const& [path, changes] : what.databases) {
    out.put_text(path);
    out.put(changes.file_bytes);
    put_count(out, changes.pages);
    for (auto const& [number, page] : changes.pages) {
      out.put(number);
      out.put_text(page);
    }
  }
  put_count(out, what.journals);
  for (auto const& [path, rows] : what.journals) {
    out.put_text(path);
    put_count(out, rows);
    for (auto const& row : rows) {
      put_row(out, row);
    }
  }
  if (what.shared_row) out.put(*what.shared_row);
  return out.take();
}

contents decode(std::span<std::byte const> bytes) {
  auto in = byte_reader{bytes};
  if (in.get<std::uint8_t>() != kContentsFormat) {
    throw storage_error{"offsite_too_new", "a later release has written this off-site copy",
                        "该异地副本由更新的版本写入"};
  }
  auto out = contents{};
  if (in.get<bool>()) out.files = get_files(in);
  out.snapshots = get_files(in);
  out.row_chunks = get_digests(in);
  for_count(in, [&] {
    auto& changes = out.databases[get_path(in)];
    changes.file_bytes = in.get<std::uint64_t>();
    for_count(in, [&] {
      auto& page = changes.pages[in.get<std::uint32_t>()];
      page = in.get_text();
    });
  });
  for_count(in, [&] {
    auto& rows = out.journals[get_path(in)];
    for_count(in, [&] { rows.push_back(get_row(in)); });
  });
  if (!in.at_end()) out.shared_row = in.get<std::uint64_t>();
  return out;
}

}  // namespace chepiao::app::offsite
