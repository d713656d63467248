#pragma once

#include <filesystem>
#include <optional>
#include <string_view>

#include "cli/agent/handed_task.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/crypto/cipher.h"

namespace chepiao::agent {

// The task at which the host was, or may have been, changed, until its report is answered. Sealed
// with the terminal's secret: it names people. Failures are std::system_error.
class work_record {
 public:
  work_record(std::filesystem::path const& folder, std::string_view secret, io&, rng&);

  void put(handed_task const&);  // durable when it returns
  void clear();
  // Nothing when there is none, or when it was sealed with another secret.
  std::optional<handed_task> read() const;

 private:
  std::filesystem::path const file_;
  cipher const seal_;
  io& files_;
};

}  // namespace chepiao::agent
