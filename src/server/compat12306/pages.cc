#include <chrono>
#include <span>
#include <string>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "platform/text/base64url.h"
#include "platform/text/json_text.h"
#include "server/compat12306/endpoints.h"
#include "server/compat12306/told.h"

// Clients find what they need on these pages with expressions of their own: not a blank may change.

namespace chepiao::api::wire12306 {
namespace {

constexpr auto kScript = std::string_view{"application/javascript;charset=UTF-8"};
constexpr auto kDeviceDays = std::chrono::days{365};

http::response script(std::string text) {
  return {.status = 200,
          .content_type = kScript,
          .headers = {{"Cache-Control", "public, max-age=3600"}},
          .body = std::move(text)};
}

}  // namespace

void ticket_page(desk const& d, asked const&, reply_to reply) {
  reply->respond(html(fmt::format(R"(<!DOCTYPE html>
<html><head><meta charset="utf-8"><title>车票预订</title>
<script src="/otn/resources/js/framework/station_name.js?station_version=1.1"></script>
<script>
var CLeftTicketUrl = 'leftTicket/{}';
</script></head><body></body></html>
)",
                                  query_name(d))));
}

void transfer_page(desk const&, asked const&, reply_to reply) {
  reply->respond(html(R"(<!DOCTYPE html>
<html><head><meta charset="utf-8"><title>中转换乘</title><script>
 var lc_search_url = '/lcquery/queryG';
</script></head><body></body></html>
)"));
}

void station_script(desk const& d, asked const&, reply_to reply) {
  reply->respond(script(d.station_script));
}

// Asked for under the name of the device service, this says where to get an id.
void front_page(desk const& d, asked const& a, reply_to reply) {
  if (a.request().header("host").value_or("").starts_with("12306-rail-id")) {
    constexpr auto kWhere =
        std::string_view{"https://kyfw.12306.cn/otn/HttpZF/logdevice?algID=chepiao"};
    return reply->respond(flat({{"id", to_base64(std::as_bytes(std::span{kWhere}))}}));
  }
  reply->respond(html(fmt::format(R"(<!DOCTYPE html>
<html><head><meta charset="utf-8"><title>12306</title>
<script src="./script/core/common/station_name_new_v1.js"></script></head>
<body><a href="{}">{}</a></body></html>
)",
                                  d.with.site.get(), d.with.site.get())));
}

// An id is for who wants one; nothing is decided by it.
void device_id(desk const& d, asked const&, reply_to reply) {
  auto const until = (d.c.time.now() + kDeviceDays).time_since_epoch().count();
  auto id = std::string{};
  append_hex(id, d.c.random.next_u64());
  append_hex(id, d.c.random.next_u64());
  reply->respond(
      {.status = 200,
       .content_type = "text/plain;charset=UTF-8",
       .headers = {{"Cache-Control", "no-store"}},
       .body = fmt::format(R"(callbackFunction('{{"exp":"{}","cookieCode":"{}","dfp":"{}"}}'))",
                           until, id.substr(0, 8), id)});
}

void device_script(desk const&, asked const&, reply_to reply) {
  reply->respond(script(R"(var url='/otn/HttpZF/logdevice?algID\x3dchepiao\x26hashCode\x3d';)"));
}

void nothing_special(desk const&, asked const&, reply_to reply) {
  reply->respond(html("<!DOCTYPE html><html><body></body></html>"));
}

}  // namespace chepiao::api::wire12306
