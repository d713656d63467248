#include "server/storage/catalogue.h"

#include <utility>

#include "planning/catalog_versions/empty_bundle.h"

namespace chepiao::app {
namespace {

void share_large_parts(catalog_bundle& target, catalog_bundle const& source) {
  target.schedule = source.schedule;
  target.prices = source.prices;
  target.rules = source.rules;
}

}  // namespace

std::optional<catalog_bundle> load_catalogue(io& files, std::filesystem::path const& data_folder) {
  auto const store = version_store{files, data_folder};
  auto found = store.load(store.current());
  return found ? std::optional{std::move(found->content)} : std::nullopt;
}

stored_version current_version(version_store const& store) {
  auto found = store.load(store.current());
  return found ? *std::move(found) : stored_version{.info = {}, .content = empty_bundle()};
}

stored_catalog::stored_catalog(stored_version version, catalog_overrides given)
    : overrides{std::move(given)}, version_{std::move(version)} {
  share_large_parts(version_.content, {});
}

stored_version stored_catalog::version_with(catalog_bundle const& in_effect) const {
  auto out = version_;
  share_large_parts(out.content, in_effect);
  return out;
}

}  // namespace chepiao::app
