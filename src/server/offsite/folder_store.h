#pragma once

#include <filesystem>
#include <stop_token>
#include <utility>

#include "platform/base/instant.h"
#include "server/offsite/object_store.h"

namespace chepiao::app::offsite {

// The name of an object that tells a store's folder from a mount point without its disk. A bucket
// has it too, so that it can be downloaded and restored as a folder.
inline constexpr auto kStoreMarker = "chepiao-off-site-copy";

// An object store in a folder. Its methods time out if the mount hangs.
class folder_store final : public object_store {
 public:
  explicit folder_store(std::filesystem::path folder, std::stop_token stop = {})
      : folder_{std::move(folder)}, stop_{std::move(stop)} {}

  // Bases count too, so that a lost marker costs nothing.
  static bool is_marked(std::filesystem::path const&);
  // Whether it has the marker. If not, it checks that mark() could write there, and leaves nothing.
  bool probe() const;
  // Creates the folder and its marker.
  void mark() const;

  // All need the marker.
  void put(std::string const& name, std::string_view bytes) override;
  std::optional<std::string> get(std::string const& name) override;
  void remove(std::string const& name) override;
  void list(std::string const& folder, name_visitor const&) override;
  std::vector<std::string> names_after(std::string const& folder, std::string const& name) override;

 private:
  auto run(seconds timeout, auto work) const;

  std::filesystem::path folder_;
  std::stop_token stop_;
};

}  // namespace chepiao::app::offsite
