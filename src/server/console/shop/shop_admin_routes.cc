#include <algorithm>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "back_office/shop/shop_store.h"
#include "platform/base/clock.h"
#include "server/console/catalog/draft_requests.h"
#include "server/console/shop/shop_body.h"
#include "server/console/shop/shop_routes.h"
#include "server/console/shop/shop_text.h"

namespace chepiao::api {
namespace {

constexpr auto kShopBodyBytesMax = std::size_t{1} << 20U;
constexpr auto kAdminPagePath = "/api/v1/admin/shop/pages/{name}";

std::string etag_in(boost::json::object const& body) {
  return std::string{body.at("etag").as_string()};
}

// Empty if there is no such page.
std::string page_tag(shop_content const& content, std::string_view slug) {
  auto const found = content.pages.find(slug);
  return found == content.pages.end() ? "" : etag_in(shop_page_json(slug, *found->second));
}

void check_help_page_count(shop_content const& content) {
  auto const count = std::ranges::count_if(
      content.pages, [](auto const& page) { return !is_legal_page(page.first); });
  if (std::cmp_greater(count, kHelpPagesMax)) {
    reject_field("slug",
                 fmt::format("A shop has at most {} help pages; delete one first", kHelpPagesMax),
                 fmt::format("帮助页面最多 {} 个，请先删除一个", kHelpPagesMax));
  }
}

// The handlers. They block, and throw draft_error.
struct shop_editor {
  shop_store& store;
  clock const& time;

  http::response change_appearance(http::request const& request) const {
    auto const body = admin::draft_body(request);
    auto const changed = store.change([&](shop_content& content) {
      admin::precondition_of(request).check(etag_in(appearance_json(content.appearance)));
      apply_appearance_body(body, content.appearance);
    });
    auto const out = appearance_json(changed->appearance);
    return admin::tagged_json(200, out, etag_in(out));
  }

  http::response put_page(http::request const& request) const {
    auto const& slug = request.captures[0];
    check_page_slug(slug);
    auto const page =
        std::make_shared<shop_page const>(read_page_body(admin::draft_body(request), time.now()));
    store.change([&](shop_content& content) {
      admin::precondition_of(request).check(page_tag(content, slug));
      content.pages.insert_or_assign(slug, page);
      check_help_page_count(content);
    });
    auto const out = shop_page_json(slug, *page);
    return admin::tagged_json(200, out, etag_in(out));
  }

  http::response delete_page(http::request const& request) const {
    auto const& slug = request.captures[0];
    store.change([&](shop_content& content) {
      if (!content.pages.contains(slug)) {
        throw draft_error{refusal_code::not_found};
      }
      admin::precondition_of(request).check(page_tag(content, slug));
      content.pages.erase(slug);
    });
    return no_content();
  }
};

http::response preview_palette(http::request const& request) {
  auto const typed = request.query_value("color");
  auto const color = typed ? read_shop_color(*typed) : kDefaultShopColor;
  return private_json(200, boost::json::serialize(palette_json(color)));
}

http::handler on_pool(worker_pool& pool, admin::draft_handler handle) {
  return [&pool, handle = std::move(handle)](http::request request, reply_to reply) {
    respond_from(pool, urgency::money, std::move(reply), [handle, request = std::move(request)] {
      try {
        return handle(request);
      } catch (draft_error const& error) {
        return admin::draft_problem(error);
      }
    });
  };
}

}  // namespace

route_table shop_admin_routes(shop_store& store, clock const& time, worker_pool& pool) {
  auto const queued = [&](auto handle) {
    return on_pool(pool, std::bind_front(handle, shop_editor{store, time}));
  };
  auto const policy = [](std::string_view permission, audit_rule audit = {}) {
    return route_policy{
        .access = needs(permission), .priority = urgency::money, .audit = std::move(audit)};
  };
  auto const appearance = [&store](http::request const&) {
    return boost::json::serialize(appearance_json(store.current()->appearance));
  };
  auto const page = [&store](http::request const& request) {
    auto const content = store.current();
    auto const found = content->pages.find(request.captures[0]);
    return found == content->pages.end()
               ? std::string{}
               : boost::json::serialize(shop_page_json(found->first, *found->second));
  };
  return {
      {"PATCH", "/api/v1/admin/shop/appearance",
       policy("changeShopAppearance", {audit_mode::without_bodies, appearance}),
       queued(&shop_editor::change_appearance), kShopBodyBytesMax},
      {"GET", "/api/v1/admin/shop/palette", policy("previewShopPalette"),
       on_pool(pool, preview_palette)},
      {"PUT", kAdminPagePath, policy("putShopPage", {audit_mode::without_bodies, page}),
       queued(&shop_editor::put_page), kShopBodyBytesMax},
      {"DELETE", kAdminPagePath, policy("deleteShopPage", {audit_mode::without_bodies, page}),
       queued(&shop_editor::delete_page)},
  };
}

}  // namespace chepiao::api
