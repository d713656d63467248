#include "server/offsite/chunk_writer.h"

#include <algorithm>
#include <cerrno>
#include <vector>

#include "platform/base/file_descriptor.h"

namespace chepiao::app::offsite {

chunk_writer::chunk_writer(repository& to, clock const& time) : to_{to}, time_{time} {
  to.store.list(kChunks, [this](std::string const& name) {
    if (auto const id = parse_chunk_name(name)) used_at_[*id] = {};
  });
}

digest256 chunk_writer::write(std::span<std::byte const> content) {
  auto const id = to_.chunk_id(content);
  if (!used_at_.contains(id)) to_.write(chunk_name(id), content);
  used_at_[id] = time_.now();
  return id;
}

std::optional<stored_file> chunk_writer::write_file(std::filesystem::path const& path,
                                                    std::function<void()> const& between) {
  auto const file = posix::descriptor{path, O_RDONLY};
  if (!file.is_open() && errno == ENOENT) return std::nullopt;
  if (!file.is_open()) posix::fail(path, "open");
  auto out = stored_file{};
  auto buffer = std::vector<std::byte>(kChunkBytes);
  while (auto const size = posix::read_fully(file.get(), buffer, path)) {
    out.bytes += size;
    out.chunks.push_back(write(std::span{buffer}.first(size)));
    between();
  }
  return out;
}

bool chunk_writer::reuse(stored_file const& file) {
  return std::ranges::all_of(file.chunks, [this](digest256 const& id) {
    auto const found = used_at_.find(id);
    if (found != used_at_.end()) found->second = time_.now();
    return found != used_at_.end();
  });
}

bool chunk_writer::was_used_since(digest256 const& id, instant time) const {
  auto const found = used_at_.find(id);
  return found != used_at_.end() && found->second >= time;
}

}  // namespace chepiao::app::offsite
