#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace chepiao::sql {

// What committed transactions have changed in a database file.
struct page_changes {
  std::map<std::uint32_t, std::string> pages;  // the newest content, by number from 1
  std::uint64_t file_bytes = 0;                // after the last of them

  void add(page_changes later);
};

// A collector of the pages that this process commits to a SQLite database in WAL mode. It sees the
// connections that are opened after it, and never makes them wait for its user. Any thread.
class page_capture {
 public:
  static constexpr auto kBytesMax = std::size_t{64} << 20U;

  explicit page_capture(std::filesystem::path const&, std::size_t bytes_max = kBytesMax);
  ~page_capture();
  page_capture(page_capture const&) = delete;
  page_capture& operator=(page_capture const&) = delete;

  // Collects every commit that a reader cannot see yet when it returns.
  void start();
  void stop();
  // Waits for the transaction that is open now. Then take() has all that a reader saw before.
  void await_commit();
  // The changes since the last call. Nothing if some were lost, because they exceeded the limit or
  // a write failed; then start again.
  std::optional<page_changes> take();

  // The VFS that a connection must use to write that file; null for any other file.
  static char const* vfs_for(std::filesystem::path const&);

  struct state;

 private:
  std::shared_ptr<state> const state_;
};

}  // namespace chepiao::sql
