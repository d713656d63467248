#pragma once

#include <functional>

namespace chepiao::api {
class endpoint_table;
}

namespace chepiao::app {
class backup_repository;
}

namespace chepiao::app::connections {

class service;

using repository_source = std::function<backup_repository()>;

// The endpoints of the go-live page. The service outlives the table.
void add_endpoints(api::endpoint_table&, service&, repository_source const&);
void add_backup_endpoints(api::endpoint_table&,
                          service const&,
                          repository_source const&,
                          std::function<void()> const& wake_jobs);

}  // namespace chepiao::app::connections
