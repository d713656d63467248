#include "cli/watch/watch_console.h"

#include <memory>
#include <utility>

#include "cli/watch/console_answers.h"
#include "cli/watch/console_lookups.h"
#include "cli/watch/console_settings_routes.h"
#include "cli/watch/console_status.h"
#include "cli/watch/known_console.h"
#include "cli/watch/watch_page.h"
#include "platform/base/failure.h"
#include "platform/db/postgres.h"
#include "server/common/answers.h"

namespace chepiao::app {
namespace {

constexpr auto kConsoleBodyMax = std::size_t{4096};
constexpr auto kJobBytesMax = std::size_t{16'384};

using console_answer = http::response (*)(console_desk&, http::request const&);

template <console_answer Make>
http::response for_owner(console_desk& at, http::request const& asked) {
  auto const console = at.whose.plan().console;
  auto const right = digest_of_sign_in(console.username, console.password);
  try {
    return at.sessions.knows(token_in(asked), right) ? Make(at, asked)
                                                     : not_told(refusal_code::unauthenticated);
  } catch (postgres::connection_lost const& e) {
    constexpr auto kUnavailable = 503;
    report_failure("a request to the console", e);
    return console_error(
        kUnavailable,
        {.code = "database_unavailable",
         .zh = "无法连接各节点共用的数据库，恢复之前不能下单或修改",
         .en = "The nodes' database is out of reach; orders and edits wait until it is back"});
  }
}

}  // namespace

watch_console console_of(upstream::assistant& whose,
                         clock const& time,
                         rng& chance,
                         std::span<http::asset const> web) {
  auto const desk = std::make_shared<console_desk>(whose, time, chance);
  auto const route_on = [&](api::worker_pool& pool, char const* method, char const* path,
                            console_answer make, std::size_t body_max) {
    auto handle = [&at = *desk, &pool, make](http::request asked,
                                             std::unique_ptr<http::responder> reply) {
      api::respond_from(pool, urgency::browse, std::move(reply),
                        [&at, make, asked = std::move(asked)] { return make(at, asked); });
    };
    return http::route{
        .method = method, .pattern = path, .handle = std::move(handle), .body_max = body_max};
  };
  auto const route = [&](char const* method, char const* path, console_answer make,
                         std::size_t body_max = 0) {
    return route_on(desk->hands, method, path, make, body_max);
  };
  auto const remote = [&](char const* method, char const* path, console_answer make) {
    return route_on(desk->remote, method, path, make, 0);
  };
  return {
      .desk = desk,
      .routes = {route("POST", "/login", sign_in_at_console, kConsoleBodyMax),
                 route("GET", "/user/info", for_owner<console_owner>),
                 route("GET", "/users", for_owner<console_users>),
                 route("GET", "/query", for_owner<console_queries>),
                 route("GET", "/stat/dashboard", for_owner<console_figures>),
                 route("GET", "/stat/cluster", for_owner<console_cluster>),
                 route("GET", "/app/menus", for_owner<console_menus>),
                 route("GET", "/app/actions", for_owner<console_actions>),
                 route("GET", "/log/output", for_owner<console_log>),
                 route("GET", "/api/accounts", for_owner<page_accounts>),
                 route("GET", "/api/jobs", for_owner<page_jobs>),
                 route("GET", "/api/messages", for_owner<page_messages>),
                 route("GET", "/api/log", for_owner<page_log>),
                 route("POST", "/api/jobs", for_owner<add_job_from_page>, kJobBytesMax),
                 route("PUT", "/api/jobs/{name}", for_owner<change_job_from_page>, kJobBytesMax),
                 route("DELETE", "/api/jobs/{name}", for_owner<remove_job_from_page>),
                 route("GET", "/api/channels", for_owner<page_channels>),
                 remote("POST", "/api/channels/{name}/test", for_owner<test_channel_from_page>),
                 route("POST", "/api/accounts/{name}/sign_in", for_owner<sign_in_from_page>),
                 route("POST", "/api/jobs/{name}/stop", for_owner<stop_from_page>),
                 route("POST", "/api/jobs/{name}/take_over", for_owner<take_over_job>),
                 route("POST", "/api/jobs/{name}/restart", for_owner<restart_from_page>),
                 route("POST", "/api/accounts/{name}/answer", for_owner<answer_from_page>,
                       kConsoleBodyMax),
                 route("POST", "/api/accounts", for_owner<add_account>, kConsoleBodyMax),
                 route("PUT", "/api/accounts/{name}", for_owner<update_account>, kConsoleBodyMax),
                 route("DELETE", "/api/accounts/{name}", for_owner<delete_account>),
                 route("GET", "/api/channel_kinds", for_owner<list_channel_kinds>),
                 route("POST", "/api/channels", for_owner<add_channel>, kJobBytesMax),
                 route("PUT", "/api/channels/{name}", for_owner<update_channel>, kJobBytesMax),
                 route("DELETE", "/api/channels/{name}", for_owner<delete_channel>),
                 route("GET", "/api/hosts", for_owner<list_watch_hosts>),
                 route("GET", "/api/nodes", for_owner<list_watch_nodes>),
                 route("GET", "/api/server", for_owner<describe_server>),
                 remote("GET", "/api/stations", for_owner<search_stations>),
                 remote("GET", "/api/accounts/{name}/passengers", for_owner<list_passengers>),
                 remote("GET", "/api/orders", for_owner<list_job_orders>),
                 route("POST", "/api/sign_out", for_owner<sign_out_of_console>)},
      .page = watch_page(web)};
}

}  // namespace chepiao::app
