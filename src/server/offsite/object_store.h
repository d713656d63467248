#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>

namespace chepiao::app::offsite {

inline constexpr auto kObjectBytesMax = std::size_t{256} << 20U;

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
};

}  // namespace chepiao::app::offsite
