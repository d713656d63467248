#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "server/offsite/repository.h"

namespace chepiao::app::offsite {

struct restored_copy {
  instant until{};
  // Why it is not the moment that was asked for; empty if it is.
  std::string shortfall{};
};

// Fills a folder with the last complete moment that can be restored, up to `until`. It goes around
// bad objects where it can, and writes nothing to the repository. A failure leaves the folder as it
// was. Throws storage_error, and what the store throws.
restored_copy restore_copy(repository const&,
                           std::filesystem::path const& folder,
                           std::optional<instant> until);

}  // namespace chepiao::app::offsite
