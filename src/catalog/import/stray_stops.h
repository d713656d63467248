#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace chepiao {

// Tracker of stop rows whose service key is empty, mistyped or unreadable. It finds the service
// that such a row was meant for among its neighbours in the file, so that this service is not sold
// without the stop.
class stray_stops {
 public:
  struct loss {
    std::size_t service = 0;  // as passed to add_known
    std::uint64_t line = 0;   // of the stray row
  };

  // Call one of these for each row, in the order of the file.
  void add_known(std::size_t service, std::int64_t sequence);
  void add_stray(std::string_view key, std::optional<std::int64_t> sequence, std::uint64_t line);

  // A stray row belongs to the service before or after it if its sequence number continues that
  // service's, or if it lies within the service. Several rows with one key are a service of their
  // own, unless they fill a gap in another.
  std::vector<loss> losses() const;

 private:
  struct neighbour {
    std::size_t service = 0;
    std::int64_t sequence = 0;
  };
  struct stray {
    std::string key;
    std::optional<std::int64_t> sequence;
    std::uint64_t line = 0;
    std::optional<neighbour> before;
    std::optional<neighbour> after;
  };

  std::vector<stray> strays_;
  std::size_t settled_ = 0;  // strays that know the row after them
  std::optional<neighbour> last_;
};

}  // namespace chepiao
