#include "server/offsite/s3_store.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "platform/crypto/hash.h"
#include "platform/crypto/legacy_hash.h"
#include "platform/http_client/destination.h"
#include "platform/http_client/no_answer_text.h"
#include "platform/http_client/send_and_wait.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/form.h"
#include "platform/text/hex.h"
#include "platform/text/scan.h"
#include "platform/text/utf8.h"

namespace chepiao::app::offsite {
namespace {

// Other characters are escaped in different ways by libcurl's versions and by the services.
std::string plain_name(std::string_view field, std::string_view value, std::string_view others) {
  if (value.contains("..") || value.contains("//") ||
      !std::ranges::all_of(value, [&](char c) { return is_alnum(c) || others.contains(c); })) {
    throw std::invalid_argument{fmt::format("{} may have letters, digits and {}", field, others)};
  }
  return std::string{value};
}

// As in s3.eu-central-1.amazonaws.com, which Backblaze, Wasabi and Scaleway follow.
std::string region_in(std::string const& host) {
  auto const dotted = "." + host;
  auto const label = between(dotted, ".s3.", ".");
  return std::string{label.contains('-') ? label : "us-east-1"};
}

// Services quote names in their messages.
std::string with_quotation_marks(std::string text) {
  for (auto const entity :
       std::to_array<std::string_view>({"&#39;", "&apos;", "&#34;", "&quot;"})) {
    for (auto at = text.find(entity); at != text.npos; at = text.find(entity, at)) {
      text.replace(at, entity.size(), "'");
    }
  }
  return text;
}

// The contents of each <tag> in a list.
std::vector<std::string_view> elements_in(std::string_view page, std::string_view tag) {
  auto const open = fmt::format("<{}>", tag);
  auto out = std::vector<std::string_view>{};
  for (auto at = page.find(open); at != page.npos; at = page.find(open, at + 1)) {
    out.push_back(between(page.substr(at), open, fmt::format("</{}>", tag)));
  }
  return out;
}

}  // namespace

s3_store::s3_store(s3_address const& at, outbound::caller& client, std::stop_token stop)
    : bucket_url_{trim_end(at.endpoint, "/")},
      prefix_{plain_name("prefix", trim(at.prefix, "/"), "-_./")},
      client_{client},
      stop_{std::move(stop)} {
  auto const server = outbound::destination_in(bucket_url_);
  if (!server || std::ranges::count(bucket_url_, '/') != 2 ||
      bucket_url_.find_first_of("?@") != bucket_url_.npos) {
    throw std::invalid_argument{"endpoint must be a URL without a path"};
  }
  for (auto const& [field, value] : {std::pair{"bucket", at.bucket},
                                     {"access_key", at.access_key},
                                     {"secret_key", at.secret_key}}) {
    if (value.empty()) throw std::invalid_argument{fmt::format("{} is required", field)};
  }
  // The bucket "backup" of backup.example.org is not in the host name.
  if (!server->host.starts_with(at.bucket + ".") || std::ranges::count(server->host, '.') < 3) {
    bucket_url_ += "/" + plain_name("bucket", at.bucket, "-_.");
  }
  if (!prefix_.empty()) prefix_ += '/';
  signer_ = {
      .region = at.region.empty() ? region_in(server->host) : plain_name("region", at.region, "-"),
      .service = "s3",
      .access_key = at.access_key,
      .secret_key = at.secret_key};
}

std::optional<std::string> s3_store::call(char const* method,
                                          std::string const& target,
                                          std::string_view body) {
  constexpr auto kSlowestBytesPerSecond = std::size_t{16'384};
  constexpr auto kQuotedBytesMax = std::size_t{200};
  auto const is_read = std::string_view{method} == "GET";
  auto headers = decltype(outbound::call::headers){
      {"Content-Type", "application/octet-stream"},
      {"x-amz-content-sha256", to_hex(sha256_of(bytes_of(body)))}};
  // A bucket with Object Lock demands a checksum, and this is the one that all services know.
  if (std::string_view{method} == "PUT") {
    headers.emplace_back("Content-MD5", to_base64(md5_of(bytes_of(body))));
  }
  auto const got =
      send_and_wait(client_,
                    {.method = method,
                     .url = bucket_url_ + "/" + target,
                     .headers = std::move(headers),
                     .body = std::string{body},
                     .timeout = seconds{is_read ? 120 : 20 + body.size() / kSlowestBytesPerSecond},
                     .answer_bytes_max = kObjectBytesMax,
                     .signer = signer_},
                    stop_);
  if (!got)
    throw store_unavailable{fmt::format("{}: {}", bucket_url_, outbound::cause_of(got.error()))};
  if (std::string_view{method} == "DELETE" &&
      std::ranges::count(got->headers,
                         std::pair<std::string, std::string>{"x-amz-delete-marker", "true"}) > 0) {
    has_hidden_ = true;
  }
  if (got->status / 100 == 2) return got->body;
  auto const code = between(got->body, "<Code>", "</Code>");
  if (got->status == 404 && code == "NoSuchKey" && body.empty()) return std::nullopt;
  auto const said = fmt::format("{} {}", code, between(got->body, "<Message>", "</Message>"));
  throw store_unavailable{
      fmt::format("the storage answered {} with status {}: {}", method, got->status,
                  shortened(repaired_utf8(with_quotation_marks(said)), kQuotedBytesMax))};
}

void s3_store::put(std::string const& name, std::string_view bytes) {
  call("PUT", prefix_ + name, bytes);
}

std::optional<std::string> s3_store::get(std::string const& name) {
  return call("GET", prefix_ + name);
}

void s3_store::remove(std::string const& name) {
  call("DELETE", prefix_ + name);
}

// The names that matter need no XML escapes, so no parser is needed.
void s3_store::list_pages(std::string const& folder,
                          std::string const& after,
                          std::function<bool(std::vector<std::string>)> const& visit) {
  for (auto token = std::string{};;) {
    // Old versions of libcurl sign the parameters as they come, so they must be in order.
    auto const page =
        call("GET", fmt::format("?{}list-type=2&prefix={}{}",
                                token.empty() ? "" : "continuation-token=" + escaped(token) + "&",
                                escaped(prefix_ + folder),
                                after.empty() || !token.empty()
                                    ? ""
                                    : "&start-after=" + escaped(prefix_ + after)));
    if (!page) return;
    if (!page->contains("<ListBucketResult")) {
      throw store_unavailable{"the endpoint does not answer as S3 does"};
    }
    auto names = std::vector<std::string>{};
    for (auto const key : elements_in(*page, "Key")) {
      if (key.starts_with(prefix_ + folder) && key > prefix_ + after) {
        names.emplace_back(key.substr(prefix_.size()));
      }
    }
    if (!visit(std::move(names)) || between(*page, "<IsTruncated>", "<") != "true") return;
    auto const next = between(*page, "<NextContinuationToken>", "<");
    if (next.empty() || next == token) throw store_unavailable{"the storage's list does not end"};
    token = next;
  }
}

void s3_store::list(std::string const& folder, name_visitor const& visit) {
  list_pages(folder, {}, [&](std::vector<std::string> const& names) {
    std::ranges::for_each(names, visit);
    return true;
  });
}

std::vector<std::string> s3_store::names_after(std::string const& folder, std::string const& name) {
  auto out = std::vector<std::string>{};
  list_pages(folder, name, [&](std::vector<std::string> names) {
    out = std::move(names);
    return out.empty();
  });
  std::ranges::sort(out);
  return out;
}

std::optional<std::string> s3_store::purge(name_filter const& is_expired) {
  if (!has_hidden_) return std::nullopt;
  auto refusal = std::optional<std::string>{};
  auto locked = std::set<std::string>{};  // their markers must stay, or they would show again
  auto const remove_version = [&](std::string_view entry) {
    auto const key = std::string{between(entry, "<Key>", "</Key>")};
    if (!key.starts_with(prefix_) || locked.contains(key) ||
        !is_expired(key.substr(prefix_.size())))
      return;
    try {
      call("DELETE", key + "?versionId=" + escaped(between(entry, "<VersionId>", "</VersionId>")));
    } catch (store_unavailable const& e) {
      if (stop_.stop_requested()) throw;
      refusal = e.what();
      locked.insert(key);
    }
  };
  try {
    for (auto after = std::string{};;) {
      auto const page =
          call("GET", fmt::format("?{}prefix={}&versions=",
                                  after.empty() ? "" : "key-marker=" + escaped(after) + "&",
                                  escaped(prefix_)))
              .value_or("");
      auto const next = between(page, "<IsTruncated>", "<") == "true"
                            ? between(page, "<NextKeyMarker>", "<")
                            : "";
      std::ranges::for_each(elements_in(page, "Version"), remove_version);
      locked.emplace(next);  // the page may lack some of its versions
      std::ranges::for_each(elements_in(page, "DeleteMarker"), remove_version);
      if (next.empty() || next == after) return refusal;
      after = next;
    }
  } catch (store_unavailable const& e) {
    return e.what();
  }
}

}  // namespace chepiao::app::offsite
