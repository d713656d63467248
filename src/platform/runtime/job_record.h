#pragma once

#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "platform/runtime/job.h"

namespace chepiao {

// The histories of jobs, by name, as the bytes of one file, and back. Throws corrupt_bytes.
std::vector<std::byte> to_bytes(std::map<std::string, job_history> const&);
std::map<std::string, job_history> histories_in(std::span<std::byte const>);

}  // namespace chepiao
