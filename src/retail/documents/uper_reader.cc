#include "retail/documents/uper_reader.h"

#include "platform/base/bytes.h"

namespace chepiao {

std::uint64_t uper_reader::bits(unsigned count) {
  if (at_ + count > in_.size() * 8) {
    throw corrupt_bytes{"a ticket ends too early"};
  }
  auto value = std::uint64_t{0};
  for (auto const end = at_ + count; at_ < end; ++at_) {
    value = value << 1U | (std::to_integer<std::uint64_t>(in_[at_ / 8]) >> (7 - at_ % 8) & 1U);
  }
  return value;
}

std::size_t uper_reader::length() {
  if (!flag()) {
    return bits(7);
  }
  if (flag()) {
    throw corrupt_bytes{"a ticket in fragments"};
  }
  return bits(14);
}

std::string uper_reader::ia5() {
  auto out = std::string{};
  for (auto left = length(); left > 0; --left) {
    out += static_cast<char>(bits(7));
  }
  return out;
}

std::vector<std::byte> uper_reader::octets() {
  auto out = std::vector<std::byte>{};
  for (auto left = length(); left > 0; --left) {
    out.push_back(static_cast<std::byte>(bits(8)));
  }
  return out;
}

std::vector<std::byte> uper_reader::part(std::size_t begin, std::size_t end) const {
  auto out = std::vector<std::byte>((end - begin + 7) / 8);
  for (auto i = begin; i < end; ++i) {
    if ((in_[i / 8] & std::byte{0x80} >> (i % 8)) != std::byte{0}) {
      out[(i - begin) / 8] |= std::byte{0x80} >> ((i - begin) % 8);
    }
  }
  return out;
}

}  // namespace chepiao
