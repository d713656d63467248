#include "server/listeners/agency_home.h"

#include <memory>
#include <string>
#include <string_view>
#include <utility>

namespace chepiao::app {
namespace {

// Empty for a path that stays. Links in emails and from payment providers lead to pages of the
// shop.
std::string_view agency_page_for(std::string_view path) {
  if (path == "/" || path == "/console" || path == "/console/") return "/agency";
  return path == "/console/setup" ? "/agency/setup" : "";
}

}  // namespace

http::handler with_agency_home(http::handler pages) {
  return [pages = std::move(pages)](http::request const& asked,
                                    std::unique_ptr<http::responder> reply) {
    auto const target = agency_page_for(asked.path);
    if (target.empty()) {
      return pages(asked, std::move(reply));
    }
    // Not permanent: the server may run without the flag tomorrow.
    auto answer = http::response{.status = 302, .content_type = "text/plain; charset=utf-8"};
    answer.headers = {{"Location", std::string{target}}, {"Cache-Control", "no-store"}};
    reply->respond(std::move(answer));
  };
}

}  // namespace chepiao::app
