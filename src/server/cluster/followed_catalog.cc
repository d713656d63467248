#include "server/cluster/followed_catalog.h"

#include <exception>
#include <stdexcept>
#include <utility>

#include <spdlog/spdlog.h>

#include "planning/catalog_versions/snapshot_builder.h"
#include "platform/db/sql.h"
#include "server/storage/catalogue.h"
#include "server/storage/file_mirror.h"

namespace chepiao::app {
namespace {

constexpr auto kCatalogRetry = seconds{2};

}  // namespace

followed_catalog::followed_catalog(module_environment const& env)
    : env_{env},
      store_{env.files, env.config.folder},
      in_use_{env.catalog.current()->version, env.catalog.current()->digest} {}

bool followed_catalog::is_stored(version_key const& key) const {
  auto const info = store_.info(key.number);
  return info && info->digest == key.digest;
}

stored_version followed_catalog::load(version_key const& key) const {
  if (!is_stored(key)) {
    pull_files(env_.config.folder);
  }
  auto found = std::optional<stored_version>{};
  if (is_stored(key)) {
    found = store_.load(key.number);
  } else if (store_.current() > key.number) {
    found = store_.load(store_.current());  // it is no longer kept; a leader would do the same
  }
  if (!found) {
    throw std::runtime_error{"the database does not hold it"};
  }
  return *std::move(found);
}

void followed_catalog::fetch(catalog_version number, digest256 const& digest) const {
  try {
    if (!is_stored({number, digest})) {
      pull_files(env_.config.folder);
    }
  } catch (sql::error const&) {
    throw;
  } catch (std::exception const& e) {  // prepare() tries again, and reports it
    spdlog::debug("files were not pulled: {}", e.what());
  }
}

void followed_catalog::prepare(catalog_version number, digest256 const& digest) {
  auto const key = version_key{number, digest};
  if ((prepared_ && prepared_->key == key) || std::chrono::steady_clock::now() < next_attempt_) {
    return;
  }
  try {
    auto const version = load(key);
    auto catalog = build_snapshot(version.content, version.info.number, version.info.digest,
                                  env_.config.stored->overrides);
    auto switch_readers = env_.catalog.prepare(catalog);
    prepared_ = {key, std::move(catalog), std::move(switch_readers)};
  } catch (std::exception const& e) {
    spdlog::error("catalog version {} cannot be loaded, so searches are forwarded: {}",
                  std::to_underlying(number), e.what());
    next_attempt_ = std::chrono::steady_clock::now() + kCatalogRetry;
  }
}

bool followed_catalog::align_with(replica& sales) {
  auto const wanted = version_key{sales.version_in_force(), sales.digest_in_force()};
  if (wanted.number == catalog_version{} || wanted == in_use_) {
    return true;
  }
  prepare(wanted.number, wanted.digest);
  if (!prepared_ || prepared_->key != wanted) {
    return false;
  }
  sales.use_catalog(prepared_->catalog);
  prepared_->switch_readers();
  prepared_.reset();
  in_use_ = wanted;
  spdlog::info("searches use catalog version {}", std::to_underlying(wanted.number));
  return true;
}

}  // namespace chepiao::app
