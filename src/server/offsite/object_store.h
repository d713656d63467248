#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace chepiao::app::offsite {

inline constexpr auto kObjectBytesMax = std::size_t{256} << 20U;

inline constexpr auto kNamesPerPage = std::size_t{1000};

// A failure of the storage, which may pass.
class store_unavailable : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

// A store of named objects, which are written whole or not at all. Any thread. Methods block, and
// throw store_unavailable.
class object_store {
 public:
  using name_visitor = std::function<void(std::string const&)>;

  virtual ~object_store() = default;

  virtual void put(std::string const& name, std::string_view bytes) = 0;
  virtual std::optional<std::string> get(std::string const& name) = 0;
  virtual void remove(std::string const& name) = 0;
  // The names that begin with `folder`, which ends with a slash, in any order.
  virtual void list(std::string const& folder, name_visitor const&) = 0;
  // The first of them that sort after `name`, in order; none only if there are none.
  virtual std::vector<std::string> names_after(std::string const& folder,
                                               std::string const& name) = 0;
  // For a bucket with versions, where remove() only hides an object: deletes the hidden ones that
  // are wanted no more. Returns why some stay, or nothing.
  using name_filter = std::function<bool(std::string const&)>;
  virtual std::optional<std::string> purge(name_filter const& /*is_expired*/) {
    return std::nullopt;
  }
};

}  // namespace chepiao::app::offsite
