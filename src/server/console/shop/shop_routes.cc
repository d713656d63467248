#include "server/console/shop/shop_routes.h"

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "back_office/shop/shop_store.h"
#include "sales/live_catalog/live_catalog.h"
#include "server/console/shop/shop_text.h"

namespace chepiao::api {
namespace {

// Caches revalidate it each time, so a change shows at the next page load.
http::response revalidated(http::request const& request,
                           std::string_view content_type,
                           std::string body) {
  auto const tag = content_tag(body);
  auto response = tagged_answer(request, tag, std::make_shared<std::string const>(std::move(body)));
  response.content_type = content_type;
  return response;
}

struct shop_reader {
  shop_store const& store;
  live_catalog const& catalog;

  result<http::response> summary(http::request const& request) const {
    auto const content = store.current();
    auto const body = boost::json::object{{"name", catalog.current()->schedule().name},
                                          {"appearance", appearance_json(content->appearance)},
                                          {"pages", shop_page_list_json(*content)}};
    return revalidated(request, "application/json", boost::json::serialize(body));
  }

  result<http::response> theme(http::request const& request) const {
    return revalidated(request, "text/css; charset=utf-8", theme_css(store.current()->appearance));
  }

  result<http::response> manifest(http::request const& request) const {
    auto const body =
        web_manifest_json(catalog.current()->schedule().name, store.current()->appearance);
    return revalidated(request, "application/manifest+json", boost::json::serialize(body));
  }

  result<http::response> page(http::request const& request) const {
    auto const content = store.current();
    auto const found = content->pages.find(request.captures[0]);
    if (found == content->pages.end()) {
      return refuse(refusal_code::not_found);
    }
    auto const body = shop_page_json(found->first, *found->second);
    return tagged_answer(request, std::string{body.at("etag").as_string()},
                         std::make_shared<std::string const>(boost::json::serialize(body)));
  }

  result<http::response> image(http::request const& request) const {
    auto const content = store.current();
    auto const found = content->appearance.images.find(request.captures[0]);
    if (found == content->appearance.images.end()) {
      return refuse(refusal_code::not_found);
    }
    auto const& stored = found->second;
    auto response = tagged_answer(request, fmt::format("\"{}\"", stored.digest), stored.file);
    response.content_type = media_type_of(stored.header.format);
    for (auto& [name, value] : response.headers) {
      if (name == "Cache-Control" && request.query_value("v") == stored.digest) {
        value = "public, max-age=31536000, immutable";
      }
    }
    return response;
  }
};

}  // namespace

route_table shop_routes(shop_store const& store, live_catalog const& catalog) {
  auto const row = [reader = shop_reader{store, catalog}](char const* path, auto handle,
                                                          std::optional<urgency> priority = {}) {
    return route_row{"GET",
                     path,
                     {.access = kPublic, .priority = priority},
                     synchronous(std::bind_front(handle, reader))};
  };
  return {row("/api/v1/shop", &shop_reader::summary), row("/theme.css", &shop_reader::theme),
          row("/api/v1/shop/images/{name}", &shop_reader::image),
          row("/api/v1/shop/pages/{name}", &shop_reader::page, urgency::browse),
          row("/manifest.webmanifest", &shop_reader::manifest)};
}

}  // namespace chepiao::api
