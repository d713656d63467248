#pragma once

#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/instant.h"

// Log of used nonces. It lets a restarted server accept signed calls at once.
//
// A server that has forgotten its nonces can only be safe by refusing every timestamp that its
// predecessor may have accepted. Accepting them is not harmless: a replayed get_task takes a task
// and its passengers from the real terminal, and a replayed host command runs twice.
//
// Each nonce is therefore written before its call is handled. The write is not flushed, which would
// cost a disk round trip per poll. It reaches the kernel, so it survives any end of the process,
// but not one of the machine. The log counts as complete only if the run just before this one wrote
// it, and either closed it or ran since the same boot. Otherwise the verifier falls back to
// refusing early timestamps.

namespace chepiao::signing {

struct nonce_log_options {
  std::filesystem::path file;
  // Rises by one with each start, and is durable before the first call: the journal's epoch.
  std::uint64_t run = 0;
  std::string boot;  // see current_boot_id()
  instant now{};
};

// Differs after each start of the operating system. Empty if it cannot be found out.
std::string current_boot_id();

struct logged_nonce {
  std::uint64_t digest = 0;
  instant at{};
};

// Any thread.
class nonce_log {
 public:
  struct history {
    instant remembers_from{};  // as in verifier_terms
    std::vector<logged_nonce> nonces{};
  };
  // What earlier runs accepted, oldest first. Nothing if the log may have gaps.
  static std::optional<history> read(nonce_log_options const&);

  // Starts this run's log with what is known.
  nonce_log(nonce_log_options, history const&);
  ~nonce_log();  // flushes the log and marks it as closed
  nonce_log(nonce_log const&) = delete;
  nonce_log& operator=(nonce_log const&) = delete;

  // If writing fails, the log is deleted and calls go on without it. False if that fails too: the
  // call must be refused, since the next run would not know of it.
  bool append(logged_nonce);

 private:
  struct file_closer {
    void operator()(std::FILE*) const;
  };
  using file = std::unique_ptr<std::FILE, file_closer>;

  bool start_file(std::vector<logged_nonce> const&, instant now);
  bool rotate(instant now);

  nonce_log_options const options_;
  instant const remembers_from_;
  std::mutex mutex_;
  file file_;  // null: given up
  instant started_at_{};
  std::uint64_t entries_ = 0;
  bool is_deleted_ = false;
};

}  // namespace chepiao::signing
