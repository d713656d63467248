#include "server/console/catalog/export_routes.h"

#include <exception>
#include <memory>
#include <mutex>
#include <span>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/export/gtfs_export.h"
#include "catalog/export/gtfs_export_trips.h"
#include "catalog/export/native_export.h"
#include "platform/base/failure.h"
#include "platform/crypto/hash.h"
#include "platform/text/hex.h"
#include "server/console/catalog/activation_answer.h"
#include "server/console/catalog/version_number.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kZipType = std::string_view{"application/zip"};

result<http::response> native_export_of(catalog_service const& service, catalog_version number) {
  auto const found = TRY(service.load(number));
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
  published_gtfs(catalog_service& service,
                 live_catalog const& live,
                 std::string site,
                 clock const& time)
      : service_{service}, live_{live}, site_{std::move(site)}, time_{time} {}

  void serve(http::request const& request, reply_to reply) {
    auto const wanted = edition_of(*live_.current());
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

  using edition_key = std::pair<catalog_version, service_day>;
  struct built_feed {
    edition_key edition{};
    std::string tag{};
    std::shared_ptr<std::string const> bytes{};
  };

  edition_key edition_of(catalog_snapshot const& catalog) const {
    return {catalog.version, gtfs_edition_day(catalog.schedule().today(time_.now()))};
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
    auto const catalog = live_.current();
    auto const edition = edition_of(*catalog);
    auto bytes = zip_archive(
        export_gtfs(catalog->content, {.site_url = site_,
                                       .version = std::to_string(std::to_underlying(edition.first)),
                                       .today = edition.second}));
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

  catalog_service& service_;
  live_catalog const& live_;
  std::string site_;
  clock const& time_;
  std::mutex mutex_;
  built_feed feed_;
  std::vector<std::pair<http::request, reply_to>> waiting_;  // not empty: a build is queued
};

}  // namespace

route_table export_routes(catalog_service& service,
                          live_catalog const& live,
                          std::string site,
                          clock const& time) {
  auto const gtfs = std::make_shared<published_gtfs>(service, live, std::move(site), time);
  return {
      // Its readers are programs, which cannot answer a challenge.
      {"GET",
       "/api/v1/gtfs.zip",
       {.access = kPublic,
        .priority = urgency::browse,
        .rate_limit = errand::browse,
        .scores_risk = false},
       [gtfs](http::request const& request, reply_to reply) {
         gtfs->serve(request, std::move(reply));
       }},
      {"GET",
       "/api/v1/admin/catalog/versions/{n}/export",
       {.access = needs("exportCatalogVersion"), .priority = urgency::browse},
       [&service](http::request const& request, reply_to reply) {
         respond_from(service, std::move(reply),
                      [&service, number = version_in(request)]() -> result<http::response> {
                        return number ? native_export_of(service, *number)
                                      : std::unexpected{number.error()};
                      });
       }},
  };
}

}  // namespace chepiao::api::admin
