#include "cli/watch/watch_page.h"

#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <boost/json.hpp>

#include "platform/text/json_members.h"

namespace chepiao::app {
namespace {

constexpr auto kWatchPolicy = std::string_view{
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
    "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"};

// Adds the paths of a chunk of the manifest and of everything that it imports.
void collect_chunk(boost::json::value const& manifest,
                   std::string_view name,
                   std::set<std::string>& paths) {
  auto const* const chunk = member_at(manifest, name);
  if (chunk == nullptr || !paths.insert('/' + stringified_at(*chunk, "file")).second) {
    return;
  }
  for (auto const* const key : {"css", "assets"}) {
    for (auto const& file : array_at(*chunk, key)) {
      paths.insert('/' + std::string{file.as_string()});
    }
  }
  for (auto const* const key : {"imports", "dynamicImports"}) {
    for (auto const& imported : array_at(*chunk, key)) {
      collect_chunk(manifest, imported.as_string(), paths);
    }
  }
}

// Sorted by path, with the page as /index.html.
std::vector<http::asset> watch_assets(std::span<http::asset const> web) {
  auto paths = std::set<std::string>{"/favicon.svg"};
  auto const manifest = std::ranges::find(web, "/vite-manifest.json", &http::asset::path);
  if (manifest != web.end()) {
    collect_chunk(boost::json::parse(manifest->bytes), "watch.html", paths);
  }
  auto out = std::vector<http::asset>{};
  for (auto const& each : web) {
    if (each.path == "/watch.html") {
      out.emplace_back(each).path = "/index.html";
    } else if (paths.contains(std::string{each.path})) {
      out.push_back(each);
    }
  }
  std::ranges::sort(out, {}, &http::asset::path);
  return out;
}

}  // namespace

http::handler watch_page(std::span<http::asset const> web) {
  auto const table = std::make_shared<std::vector<http::asset> const>(watch_assets(web));
  return [table, serve = http::static_files(*table, kWatchPolicy)](
             http::request request, std::unique_ptr<http::responder> reply) {
    serve(std::move(request), std::move(reply));
  };
}

}  // namespace chepiao::app
