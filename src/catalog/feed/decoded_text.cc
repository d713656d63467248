#include "catalog/feed/decoded_text.h"

#include <algorithm>
#include <utility>

#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr std::size_t kPieceBytes = std::size_t{128} * 1024;
constexpr std::size_t kSampleBytes = std::size_t{4} << 20U;

}  // namespace

bool read_up_to(byte_source& source, std::string& bytes, std::size_t size) {
  auto filled = bytes.size();
  while (filled < size) {
    if (filled == bytes.size()) {
      bytes.resize(std::min(size, std::max({bytes.capacity(), 2 * filled, std::size_t{4096}})));
    }
    auto const got = source.read(std::span{bytes}.subspan(filled));
    if (got == 0) {
      bytes.resize(filled);
      return false;
    }
    filled += got;
  }
  return true;
}

decoded_text::decoded_text(byte_source& source, std::string start, std::string encoding)
    : source_{source}, bytes_{std::move(start)}, encoding_{std::move(encoding)} {
  source_has_more_ = read_up_to(source_, bytes_, kPieceBytes);
  auto evident = marked_encoding(bytes_);
  evident = evident ? evident : unmarked_utf16(bytes_);
  if (evident) {
    encoding_ = *evident;
    chosen_ = true;
  }
  if (this->encoding() != kUtf8) {
    decoder_.emplace(encoding_);
  }
}

void decoded_text::choose_encoding() {
  chosen_ = true;
  source_has_more_ = source_has_more_ && read_up_to(source_, bytes_, kSampleBytes);
  // The sample begins with the ASCII byte that append_utf8 held back, so never with a false mark.
  auto const found = detect_encoding(bytes_, !source_has_more_);
  if (!encoding_.empty()) {
    // One override serves all files of a feed, and may not be meant for this one.
    certain_ = encoding_ == found.name || found.name != kUtf8 || !found.certain;
    return;
  }
  encoding_ = found.name;
  certain_ = found.certain;
  if (encoding_ != kUtf8) {
    decoder_.emplace(encoding_);
  }
}

void decoded_text::append_utf8(std::string& out) {
  // The last character waits for the next piece, which may hold the rest of it.
  auto size = bytes_.size();
  if (source_has_more_) {
    size -= 1;
    while (bytes_.size() - size < 4 && is_utf8_continuation(bytes_[size])) {
      --size;
    }
    size = is_utf8_continuation(bytes_[size]) ? bytes_.size() : size;
  }
  auto const piece = std::string_view{bytes_}.substr(0, size);
  if (is_utf8(piece)) {
    out += piece;
  } else {
    out += repaired_utf8(piece);
  }
  bytes_.erase(0, size);
}

bool decoded_text::append_to(std::string& out) {
  if (!source_has_more_ && bytes_.empty()) {
    return false;
  }
  source_has_more_ = source_has_more_ && read_up_to(source_, bytes_, kPieceBytes);
  if (!chosen_ && !is_ascii_text(bytes_)) {
    choose_encoding();
  }
  auto const before = out.size();
  if (decoder_) {
    decoder_->decode(bytes_, !source_has_more_, out);
    bytes_.clear();
  } else {
    append_utf8(out);
  }
  has_replacements_ =
      has_replacements_ || std::string_view{out}.substr(before).contains(kUtf8Replacement);
  return true;
}

}  // namespace chepiao
