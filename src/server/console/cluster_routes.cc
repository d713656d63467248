#include "server/console/cluster_routes.h"

#include "server/common/answers.h"

namespace chepiao::api::admin {

route_table cluster_routes(std::function<std::string()> const& status) {
  auto const get = [&status](http::request const&, reply_to reply) {
    reply->respond(private_json(200, status ? status() : R"({"mode":"embedded","nodes":[]})"));
  };
  return {{"GET",
           "/api/v1/admin/cluster",
           {.access = needs("getCluster"), .priority = urgency::money},
           get}};
}

}  // namespace chepiao::api::admin
