#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

namespace chepiao {

// Unaligned packed encoding rules of ASN.1 (ITU-T X.691, UPER), as far as railway tickets need
// them. Bits follow each other without gaps.
class uper_writer {
 public:
  void flag(bool);
  // Within bounds that the reader knows: in the fewest bits. Requires least <= value <= most.
  void number(std::int64_t value, std::int64_t least, std::int64_t most);
  // Without bounds: its bytes are counted.
  void integer(std::int64_t);
  // Of lists and texts. Requires less than 16,384.
  void length(std::size_t);
  // Seven bits a character; `ia5` with its length, `ia5_fixed` where the reader knows it. Requires
  // ASCII.
  void ia5(std::string_view);
  void ia5_fixed(std::string_view);
  void utf8(std::string_view);
  void octets(std::span<std::byte const>);
  void append(uper_writer const&);

  // Filled up with zeros to whole bytes.
  std::vector<std::byte> bytes() const;

 private:
  void bits(std::uint64_t value, unsigned count);

  std::vector<bool> bits_;
};

// A SEQUENCE: first it tells which of its optional fields are there, then come the fields.
class uper_sequence {
 public:
  enum class shape : std::uint8_t { final, extensible };
  explicit uper_sequence(shape);

  // The next optional field; write(fields) where it is there. One with a default is not there when
  // it has it.
  template <typename Write>
  void optional(bool there, Write const& write) {
    which_.flag(there);
    if (there) write(fields_);
  }
  void absent(int optional_fields);
  // For fields that are always there.
  uper_writer& fields() { return fields_; }

  void write_to(uper_writer&) const;

 private:
  uper_writer which_;
  uper_writer fields_;
};

}  // namespace chepiao
