#include <cstddef>
#include <exception>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/export/gtfs_export.h"
#include "catalog/export/gtfs_export_trips.h"
#include "catalog/export/native_export.h"
#include "contract/catalog_versions.h"
#include "identity/accounts/guest_checkouts.h"
#include "platform/base/failure.h"
#include "platform/crypto/hash.h"
#include "platform/text/hex.h"
#include "server/console/catalog/catalog_requests.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

constexpr auto kZipType = std::string_view{"application/zip"};

result<http::response> export_catalog_version(request_context const& c) {
  auto const number = TRY(version_in_path(c));
  auto const found = TRY(c.catalogs.load(number));
  auto answer = private_json(200, zip_archive(export_native(found.content)));
  answer.content_type = kZipType;
  answer.headers.emplace_back(
      "Content-Disposition",
      fmt::format("attachment; filename=\"catalog-{}.zip\"", std::to_underlying(number)));
  return answer;
}

// The GTFS feed of the version in force. However many ask, one build is queued at a time, so the
// public cannot fill the catalog service's queue.
class published_gtfs : public std::enable_shared_from_this<published_gtfs> {
 public:
  explicit published_gtfs(std::shared_ptr<endpoint_environment const> environment)
      : environment_{std::move(environment)}, service_{environment_->leader.value().catalogs} {}

  void serve(http::request const& request, reply_to reply) {
    auto const wanted = edition_of(*environment_->current_version()->catalog);
    auto lock = std::unique_lock{mutex_};
    if (feed_.bytes != nullptr && feed_.edition == wanted) {
      auto const feed = feed_;
      lock.unlock();
      reply->respond(answer_with(feed, request));
      return;
    }
    auto const can_wait =
        waiting_.empty() ? service_.run([self = shared_from_this()] { self->build_and_answer(); })
                         : waiting_.size() < kWaitingMax;
    if (can_wait) {
      waiting_.emplace_back(request, std::move(reply));
      return;
    }
    lock.unlock();
    reply->respond(refused(refusal_code::overloaded));
  }

 private:
  static constexpr auto kWaitingMax = std::size_t{256};

  struct edition_key {
    catalog_version version{};
    service_day day{};
    std::string site{};
    bool operator==(edition_key const&) const = default;
  };
  struct built_feed {
    edition_key edition{};
    std::string tag{};
    std::shared_ptr<std::string const> bytes{};
  };

  edition_key edition_of(catalog_snapshot const& catalog) const {
    return {catalog.version,
            gtfs_edition_day(catalog.schedule().today(environment_->node.time.now())),
            environment_->leader.value().accounts.checkouts().site()};
  }

  static http::response answer_with(built_feed const& feed, http::request const& request) {
    if (feed.bytes == nullptr) {
      return refused(refusal_code::internal);
    }
    auto answer = tagged_answer(request, feed.tag, feed.bytes);
    answer.content_type = kZipType;
    return answer;
  }

  built_feed build() const {
    auto const catalog = environment_->current_version()->catalog;
    auto const edition = edition_of(*catalog);
    auto bytes = zip_archive(export_gtfs(
        catalog->content, {.site_url = edition.site,
                           .version = std::to_string(std::to_underlying(edition.version)),
                           .today = edition.day}));
    auto tag = '"' + to_hex(first_half(sha256_of(std::as_bytes(std::span{bytes})))) + '"';
    return {edition, std::move(tag), std::make_shared<std::string const>(std::move(bytes))};
  }

  void build_and_answer() {
    auto feed = built_feed{};
    try {
      feed = build();
    } catch (std::exception const& e) {
      report_failure("building the GTFS feed", e);
    }
    auto lock = std::unique_lock{mutex_};
    feed_ = feed;
    auto const waiting = std::exchange(waiting_, {});
    lock.unlock();
    for (auto const& [request, reply] : waiting) {
      reply->respond(answer_with(feed, request));
    }
  }

  std::shared_ptr<endpoint_environment const> environment_;
  catalog_service& service_;
  std::mutex mutex_;
  built_feed feed_;
  std::vector<std::pair<http::request, reply_to>> waiting_;  // not empty: a build is queued
};

}  // namespace

void add_catalog_export_endpoints(endpoint_table& table) {
  table.add<op::exportCatalogVersion>(export_catalog_version);
  auto const gtfs = std::make_shared<published_gtfs>(table.environment);
  table.add_raw<op::getGtfsFeed>([gtfs](http::request const& request, reply_to reply) {
    gtfs->serve(request, std::move(reply));
  });
}

}  // namespace chepiao::api::console
