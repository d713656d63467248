#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <unordered_map>

#include "platform/base/ids.h"

namespace chepiao::agency {

// What a request led to. In 256 parts, so that growth never moves more than one of them. Digests
// are spread evenly already. It is never iterated over.
template <typename Outcome>
class request_table {
 public:
  std::optional<Outcome> find(digest128 const& request) const {
    auto const& those = part_of(request);
    auto const found = those.find(request);
    return found == those.end() ? std::nullopt : std::optional{found->second};
  }
  // False when the request is there already.
  bool add(digest128 const& request, Outcome const& outcome) {
    return part_of(request).emplace(request, outcome).second;
  }
  bool remove(digest128 const& request) { return part_of(request).erase(request) == 1; }

 private:
  struct bits {
    std::size_t operator()(digest128 const& digest) const noexcept {
      auto out = std::uint64_t{};
      std::memcpy(&out, digest.data() + 1, sizeof out);  // the first byte chose the part
      return out;
    }
  };
  using part = std::unordered_map<digest128, Outcome, bits>;

  part& part_of(digest128 const& x) { return parts_[std::to_integer<std::size_t>(x.front())]; }
  part const& part_of(digest128 const& x) const {
    return parts_[std::to_integer<std::size_t>(x.front())];
  }

  std::array<part, 256> parts_;
};

}  // namespace chepiao::agency
