#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agency/dispatch/ids.h"
#include "platform/base/instant.h"
#include "platform/base/io.h"
#include "platform/base/result.h"
#include "platform/crypto/cipher.h"
#include "platform/text/image_header.h"

namespace chepiao::agency {

// A 1920 x 1080 desktop in 24-bit colour fits even if it does not compress at all.
constexpr auto kImageBytesMax = std::size_t{6} << 20;
constexpr auto kImageSideMax = std::uint32_t{8192};

struct screen_image {
  terminal_id terminal{};
  std::uint64_t number = 0;  // unique; close to its time in milliseconds
  image_header header{};
  std::uint64_t bytes = 0;

  instant at() const { return instant{milliseconds{static_cast<std::int64_t>(number)}}; }
};

struct screen_image_limits {
  std::size_t per_terminal = 4;
  std::uint64_t disk_bytes = std::uint64_t{1} << 30;
  std::size_t pending_bytes = std::size_t{64} << 20;  // in memory, on their way to the disk
  std::chrono::days kept{30};
};

// Store of terminals' PNG and JPEG screenshots: one encrypted file each, with only the index in
// memory. When the disk budget is used up, each terminal's newest picture is the last to go. Any
// thread.
class screen_images {
 public:
  // Re-encrypts the pictures after a key rotation. Throws std::system_error.
  screen_images(io&, std::filesystem::path folder, cipher const&, screen_image_limits = {});

  // A share of the memory budget, held until it is destroyed. Null if the budget is used up.
  std::shared_ptr<void> reserve(std::size_t bytes);

  // These wait for the disk. Refusal: storage_full.
  result<void> add(terminal_id, image_header, std::string_view file, instant now);
  std::optional<std::string> read(screen_image const&) const;  // nothing if it is gone or damaged
  void remove_all(terminal_id);
  void remove_expired(instant now);

  std::vector<screen_image> list(terminal_id) const;  // newest first

 private:
  using images = std::vector<screen_image>;

  void reencrypt_all();
  void index(screen_image const&, images& dropped);
  void drop_oldest(terminal_id, images& dropped);
  void delete_files(images const&);

  io& files_;
  std::filesystem::path const folder_;
  cipher const& cipher_;
  screen_image_limits const limits_;
  // Shared with reservations, which may outlive the store in a queue.
  std::shared_ptr<std::atomic<std::size_t>> pending_ = std::make_shared<std::atomic<std::size_t>>();
  mutable std::mutex mutex_;
  std::map<terminal_id, std::deque<screen_image>> index_;  // newest first; no list is empty
  std::uint64_t stored_bytes_ = 0;
  std::uint64_t last_number_ = 0;
};

}  // namespace chepiao::agency
