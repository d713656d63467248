#include "server/storage/store_manifest.h"

#include <exception>

#include <boost/json.hpp>

#include "platform/base/bytes.h"
#include "platform/base/io.h"
#include "platform/text/byte_view.h"

namespace chepiao::app {

std::optional<store_manifest> read_manifest(std::filesystem::path const& folder) {
  constexpr auto kBytesMax = std::uint64_t{1} << 20U;
  auto const bytes = system_io{}.read(folder / kManifestFile, kBytesMax);
  if (!bytes) {
    return std::nullopt;
  }
  try {
    auto const json = boost::json::parse(chars_of(*bytes));
    auto out =
        store_manifest{.folder_id = json.at("folder_id").to_number<std::int32_t>(), .stores = {}};
    for (auto const& each : json.at("stores").as_object()) {
      out.stores.emplace(std::string_view{each.key()}, std::string_view{each.value().as_string()});
    }
    if (json.at("version") == 1 && out.folder_id > 0) {
      return out;
    }
  } catch (std::exception const&) {
    // The parser's own message is of no use to an operator.
    throw corrupt_bytes{"it is not a manifest"};
  }
  throw corrupt_bytes{"it is not a version 1 manifest"};
}

void write_manifest(std::filesystem::path const& folder, store_manifest const& manifest) {
  auto stores = boost::json::object{};
  for (auto const& [name, fingerprint] : manifest.stores) {
    stores[name] = fingerprint;
  }
  auto const json =
      boost::json::object{{"version", 1}, {"folder_id", manifest.folder_id}, {"stores", stores}};
  system_io{}.write_atomic(folder / kManifestFile, bytes_of(boost::json::serialize(json) + '\n'));
}

}  // namespace chepiao::app
