#pragma once

#include <filesystem>
#include <memory>
#include <stop_token>
#include <variant>

#include "platform/base/ids.h"
#include "server/offsite/object_store.h"
#include "server/offsite/s3_store.h"

namespace chepiao::app::offsite {

// Where an off-site copy is, and the key that opens it.
struct destination {
  std::variant<std::filesystem::path, s3_address> place;
  digest256 key{};
};

// From at least 32 hex digits, with any blanks and hyphens. Throws std::invalid_argument.
digest256 parse_recovery_key(std::string_view typed);

// Throws std::invalid_argument.
std::unique_ptr<object_store> open_store(destination const&,
                                         outbound::caller&,
                                         std::stop_token = {});

}  // namespace chepiao::app::offsite
