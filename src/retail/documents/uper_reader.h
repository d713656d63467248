#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace chepiao {

// Reads what uper_writer wrote, out of bytes that anybody may have made. Throws corrupt_bytes when
// there is too little.
class uper_reader {
 public:
  explicit uper_reader(std::span<std::byte const> in) : in_{in} {}

  bool flag() { return bits(1) != 0; }
  std::uint64_t bits(unsigned count);  // at most 64
  std::size_t length();
  std::string ia5();
  std::vector<std::byte> octets();

  std::size_t position() const { return at_; }  // in bits
  // What stands between two positions, as if it were written alone.
  std::vector<std::byte> part(std::size_t begin, std::size_t end) const;

 private:
  std::span<std::byte const> in_;
  std::size_t at_ = 0;
};

}  // namespace chepiao
