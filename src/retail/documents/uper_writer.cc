#include "retail/documents/uper_writer.h"

#include <algorithm>
#include <bit>

#include "platform/base/check.h"

namespace chepiao {

void uper_writer::bits(std::uint64_t value, unsigned count) {
  while (count-- > 0) {
    bits_.push_back((value >> count & 1U) != 0);
  }
}

void uper_writer::flag(bool value) {
  bits_.push_back(value);
}

void uper_writer::number(std::int64_t value, std::int64_t least, std::int64_t most) {
  CHECK(least <= value && value <= most);
  bits(static_cast<std::uint64_t>(value - least),
       static_cast<unsigned>(std::bit_width(static_cast<std::uint64_t>(most - least))));
}

void uper_writer::integer(std::int64_t value) {
  auto size = 1U;
  while (size < 8 && (value >> (8 * size - 1)) != 0 && (value >> (8 * size - 1)) != -1) {
    ++size;
  }
  length(size);
  bits(static_cast<std::uint64_t>(value), 8 * size);
}

void uper_writer::length(std::size_t count) {
  CHECK(count < 16'384);
  if (count < 128) {
    bits(count, 8);
  } else {
    bits(0b10, 2);
    bits(count, 14);
  }
}

void uper_writer::ia5(std::string_view text) {
  length(text.size());
  ia5_fixed(text);
}

void uper_writer::ia5_fixed(std::string_view text) {
  for (auto const c : text) {
    CHECK(static_cast<unsigned char>(c) < 128);
    bits(static_cast<unsigned char>(c), 7);
  }
}

void uper_writer::utf8(std::string_view text) {
  octets(std::as_bytes(std::span{text.data(), text.size()}));
}

void uper_writer::octets(std::span<std::byte const> data) {
  length(data.size());
  for (auto const b : data) {
    bits(std::to_integer<std::uint64_t>(b), 8);
  }
}

void uper_writer::append(uper_writer const& other) {
  bits_.insert(bits_.end(), other.bits_.begin(), other.bits_.end());
}

std::vector<std::byte> uper_writer::bytes() const {
  auto out = std::vector<std::byte>((bits_.size() + 7) / 8);
  for (auto i = std::size_t{0}; i < bits_.size(); ++i) {
    if (bits_[i]) {
      out[i / 8] |= std::byte{0x80} >> (i % 8);
    }
  }
  return out;
}

uper_sequence::uper_sequence(shape s) {
  if (s == shape::extensible) {
    which_.flag(false);  // nothing of a later version follows
  }
}

void uper_sequence::absent(int optional_fields) {
  for (auto i = 0; i < optional_fields; ++i) {
    which_.flag(false);
  }
}

void uper_sequence::write_to(uper_writer& out) const {
  out.append(which_);
  out.append(fields_);
}

}  // namespace chepiao
