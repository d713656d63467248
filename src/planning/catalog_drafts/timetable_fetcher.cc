#include "planning/catalog_drafts/timetable_fetcher.h"

#include <algorithm>
#include <mutex>
#include <optional>

#include <fmt/format.h>

#include "platform/http_client/destination.h"
#include "platform/http_client/no_answer_text.h"

namespace chepiao {
namespace {

constexpr auto kTimetableBytesMax = std::size_t{64} << 20U;
constexpr auto kTimetableTimeout = seconds{300};
constexpr auto kRedirectsMax = 5;

// A Location header as a whole address.
std::string resolved(std::string const& location, std::string const& base) {
  auto const host = base.find("//");
  auto const path = std::min(base.find_first_of("/?", host + 2), base.size());
  if (location.starts_with('/')) {
    return base.substr(0, location.starts_with("//") ? host : path) + location;
  }
  if (location.substr(0, location.find('?')).contains("://")) {
    return location;
  }
  auto const folder_end = base.rfind('/', base.find('?'));
  return base.substr(0, std::max(folder_end, path)) + '/' + location;
}

bool is_same_origin(std::string const& a, std::string const& b) {
  auto const first = outbound::destination_in(a);
  auto const second = outbound::destination_in(b);
  return first && second && first->scheme == second->scheme && first->host == second->host &&
         first->port == second->port;
}

}  // namespace

struct timetable_fetcher::mailbox {
  std::mutex mutex;
  std::optional<std::expected<outbound::answer, outbound::no_answer>> arrived;
  bell_thread worker{"timetable"};
};

timetable_fetcher::timetable_fetcher(options given, dependencies with)
    : options_{std::move(given)}, with_{with}, mailbox_{std::make_shared<mailbox>()} {}

timetable_fetcher::~timetable_fetcher() {
  stop();
}

void timetable_fetcher::start() {
  if (!options_.url.empty()) {
    mailbox_->worker.start([this] { return work(); });
  }
}

void timetable_fetcher::stop() {
  mailbox_->worker.stop();
}

milliseconds timetable_fetcher::work() {
  auto lock = std::unique_lock{mailbox_->mutex};
  auto const arrived = std::exchange(mailbox_->arrived, std::nullopt);
  lock.unlock();
  if (arrived) {
    take(*arrived);
  }
  if (auto const now = with_.time.now(); fetching_.empty() && due_ <= now) {
    due_ = now + options_.interval;
    redirects_ = 0;
    fetch(options_.url);
  }
  return fetching_.empty() ? due_ - with_.time.now() : milliseconds::max();
}

void timetable_fetcher::fetch(std::string url) {
  fetching_ = std::move(url);
  auto request = outbound::call{
      .url = fetching_, .timeout = kTimetableTimeout, .answer_bytes_max = kTimetableBytesMax};
  auto const is_own_site = is_same_origin(fetching_, options_.url);
  if (is_own_site) {
    request.headers = options_.headers;
  }
  (is_own_site ? with_.calls : with_.public_calls)
      .send(std::move(request), [box = mailbox_](auto answer) {
        auto const lock = std::scoped_lock{box->mutex};
        box->arrived = std::move(answer);
        box->worker.ring();
      });
}

void timetable_fetcher::take(std::expected<outbound::answer, outbound::no_answer> const& answer) {
  auto const asked = std::exchange(fetching_, {});
  if (!answer) {
    auto const is_misled = answer.error() == outbound::no_answer::not_allowed && redirects_ > 0;
    return fail("fetch", failure_reason::unavailable,
                is_misled ? "it redirects to an address that is not a public HTTPS one"
                          : outbound::cause_of(answer.error()));
  }
  auto const location =
      std::ranges::find(answer->headers, "location", &std::pair<std::string, std::string>::first);
  if (answer->status / 100 == 3 && location != answer->headers.end() &&
      ++redirects_ <= kRedirectsMax) {
    return fetch(resolved(location->second, asked));
  }
  if (answer->status != 200) {
    auto const is_denied = answer->status == 401 || answer->status == 403;
    return fail("fetch", is_denied ? failure_reason::credentials : failure_reason::unavailable,
                fmt::format("HTTP status {}", answer->status));
  }
  try {
    auto const done = with_.drafts.import_fetched("Timetable from " + host(), answer->body);
    if (done) {
      with_.failures.record_success(kServiceName);
    } else if (done.error().why.code != refusal_code::stopping) {
      fail("import", failure_reason::refused, done.error().cause_en);
    }
  } catch (std::exception const& error) {
    fail("import", failure_reason::unavailable, error.what());
  }
}

// Only the host is named: keys stand in paths and queries.
std::string timetable_fetcher::host() const {
  auto const to = outbound::destination_in(options_.url);
  return to ? to->host : "?";
}

void timetable_fetcher::fail(std::string_view operation,
                             failure_reason reason,
                             std::string_view what) {
  with_.failures.record(
      {.service = kServiceName,
       .operation = operation,
       .reason = reason,
       .message = fmt::format("timetable at {}: {}", host(), what),
       .advice = operation == "fetch"
                     ? "Check --timetable-url and its headers."
                     : "A file that could be read waits as a draft for your review."});
}

}  // namespace chepiao
