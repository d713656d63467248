#pragma once

#include <cstddef>
#include <filesystem>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "platform/base/io.h"
#include "platform/runtime/job.h"

namespace chepiao {

// The histories of jobs, by name, as the bytes of one file, and back. Throws corrupt_bytes.
std::vector<std::byte> to_bytes(std::map<std::string, job_history> const&);
std::map<std::string, job_history> histories_in(std::span<std::byte const>);
// Those of a file; none if it is missing or damaged. Throws std::system_error.
std::map<std::string, job_history> read_job_histories(io&, std::filesystem::path const&);

}  // namespace chepiao
