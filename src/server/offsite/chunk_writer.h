#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <span>

#include "platform/base/clock.h"
#include "server/offsite/contents.h"
#include "server/offsite/repository.h"

namespace chepiao::app::offsite {

// The uploader of chunks, which skips those that the repository has. One thread.
class chunk_writer {
 public:
  // Lists the repository's chunks.
  chunk_writer(repository&, clock const&);

  digest256 write(std::span<std::byte const>);
  // Nothing if the file does not exist. Calls `between` after each chunk.
  std::optional<stored_file> write_file(std::filesystem::path const&,
                                        std::function<void()> const& between);

  // Whether all its chunks are there, which then count as used now.
  bool reuse(stored_file const&);
  // The next write() of it uploads it again.
  void forget(digest256 const& id) { used_at_.erase(id); }
  bool was_used_since(digest256 const&, instant) const;

 private:
  repository& to_;
  clock const& time_;
  std::map<digest256, instant> used_at_;
};

}  // namespace chepiao::app::offsite
