#include "server/settings/realtime_options.h"

#include <algorithm>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/http_client/destination.h"
#include "platform/text/ascii.h"
#include "platform/text/scan.h"
#include "platform/text/settings_text.h"

namespace chepiao::app {
namespace {

// Messages quote neither a URL nor a header, because both may hold a key.
std::vector<std::pair<std::string, std::string>> headers_in(std::filesystem::path const& file) {
  auto out = std::vector<std::pair<std::string, std::string>>{};
  auto const text = file.empty() ? std::string{} : read_settings_text(file);
  auto rest = std::string_view{text};
  for (auto number = 1; !rest.empty(); ++number) {
    auto value = trim(take_field(rest, '\n'), kWhitespace);
    if (value.empty()) {
      continue;
    }
    auto const name = take_field(value, ':');
    value = trim(value, kWhitespace);
    auto const is_token = [](char c) { return is_alnum(c) || c == '-' || c == '_'; };
    if (name.empty() || value.empty() || !std::ranges::all_of(name, is_token)) {
      throw std::invalid_argument{
          fmt::format("{}: line {}: write a header as Name: value (请按“名称: 值”填写请求头)",
                      file.string(), number)};
    }
    out.emplace_back(name, value);
  }
  return out;
}

void check_feed_url(std::string const& url,
                    std::string_view option,
                    std::string_view header_option) {
  auto const to = outbound::destination_in(url);
  if (!to || (to->scheme != "https" && to->scheme != "http")) {
    throw std::invalid_argument{
        fmt::format("{} must be an http or https URL without a user name; put credentials in {} "
                    "(须为不含用户名的 http 或 https 地址)",
                    option, header_option)};
  }
}

}  // namespace

timetable_fetcher::options fetcher_options_of(realtime_settings const& settings) {
  if (!settings.timetable_url.empty()) {
    check_feed_url(settings.timetable_url, "--timetable-url", "--timetable-header-file");
  }
  return {.url = settings.timetable_url,
          .headers = headers_in(settings.timetable_header_file),
          .interval = seconds{settings.timetable_seconds}};
}

gtfs_rt::poller_options poller_options_of(realtime_settings const& settings) {
  auto out = gtfs_rt::poller_options{.urls = settings.urls,
                                     .headers = headers_in(settings.header_file),
                                     .interval = seconds{settings.interval_seconds},
                                     .cancel_after = {}};
  std::erase(out.urls, "");  // how a settings file says "none"
  for (auto i = std::size_t{0}; i < out.urls.size(); ++i) {
    check_feed_url(out.urls[i], fmt::format("--gtfs-rt-url number {}", i + 1),
                   "--gtfs-rt-header-file");
  }
  if (settings.cancellations == "cancel") {
    out.cancel_after = seconds{settings.cancel_after_seconds};
  }
  return out;
}

}  // namespace chepiao::app
