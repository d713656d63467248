#pragma once

#include <filesystem>
#include <functional>

namespace chepiao::api {
class endpoint_table;
}

namespace chepiao::app::connections {

class service;

// The endpoints of the go-live page. The service outlives the table.
void add_endpoints(api::endpoint_table&, service&);
void add_backup_endpoints(api::endpoint_table&,
                          service const&,
                          std::function<bool(std::filesystem::path const&)> const& is_own,
                          std::function<void()> const& wake_jobs);

}  // namespace chepiao::app::connections
