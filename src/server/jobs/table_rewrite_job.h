#pragma once

#include <filesystem>
#include <functional>
#include <stop_token>
#include <string>

namespace chepiao::app {

// The work of the daily job that removes erased personal data from PostgreSQL's files. Empty if the
// folder is not mounted: SQLite overwrites deleted values at once. The job fails if a table was
// left out, so that the operator learns of it.
std::function<std::string()> table_rewrite_job(std::filesystem::path const& data_folder,
                                               std::stop_token);

}  // namespace chepiao::app
