#include "server/listeners/server_assets.h"

#include <algorithm>
#include <iterator>
#include <vector>

#include "server/listeners/web_assets.h"

namespace chepiao::app {

std::span<http::asset const> server_assets() {
  static auto const kTable = [] {
    auto out = std::vector<http::asset>{};
    std::ranges::copy_if(embedded_assets(), std::back_inserter(out), [](http::asset const& each) {
      return each.path != "/watch.html" && each.path != "/vite-manifest.json";
    });
    return out;
  }();
  return kTable;
}

}  // namespace chepiao::app
