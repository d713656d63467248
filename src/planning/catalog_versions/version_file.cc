#include "planning/catalog_versions/version_file.h"

#include <cstdint>
#include <exception>
#include <utility>

#include <boost/json.hpp>

#include "platform/crypto/hash.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

std::string checksum_of(boost::json::object const& fields) {
  return to_hex(sha256_of(bytes_of(boost::json::serialize(fields))));
}

// Throws when a field is missing or has the wrong type.
std::optional<version_info> info_from(boost::json::object const& fields) {
  auto const version = [&](std::string_view key) {
    return catalog_version{fields.at(key).to_number<std::uint32_t>()};
  };
  auto const text = [&](std::string_view key) {
    return std::string{std::string_view{fields.at(key).as_string()}};
  };
  auto info = version_info{
      .number = version("number"),
      .parent = version("parent"),
      .created_at = instant{milliseconds{fields.at("created_ms").to_number<std::int64_t>()}},
      .on_conflict = conflict_policy_named(text("on_conflict")).value(),
      .origin = {.source = version_source_named(text("source")).value(),
                 .comment = text("comment"),
                 .draft = text("draft"),
                 .restores = version("restores")}};
  if (auto const* const author = fields.if_contains("author")) {
    info.origin.author = account_id{author->to_number<std::uint64_t>()};
  }
  return from_hex(text("digest"), info.digest) ? std::optional{std::move(info)} : std::nullopt;
}

}  // namespace

std::string encode_version_file(version_info const& info) {
  auto fields = boost::json::object{{"number", std::to_underlying(info.number)},
                                    {"parent", std::to_underlying(info.parent)},
                                    {"digest", to_hex(info.digest)},
                                    {"created_ms", info.created_at.time_since_epoch().count()},
                                    {"on_conflict", name_of(info.on_conflict)},
                                    {"source", name_of(info.origin.source)},
                                    {"comment", info.origin.comment},
                                    {"draft", info.origin.draft},
                                    {"restores", std::to_underlying(info.origin.restores)}};
  if (info.origin.author) {
    fields["author"] = std::to_underlying(*info.origin.author);
  }
  return boost::json::serialize(
             boost::json::object{{"version", fields}, {"checksum", checksum_of(fields)}}) +
         '\n';
}

std::optional<version_info> decode_version_file(std::string_view text) {
  try {
    auto const file = boost::json::parse(text);
    auto const& fields = file.at("version").as_object();
    return file.at("checksum").as_string() == checksum_of(fields) ? info_from(fields)
                                                                  : std::nullopt;
  } catch (std::exception const&) {
    return std::nullopt;
  }
}

}  // namespace chepiao
