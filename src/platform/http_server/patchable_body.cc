#include "platform/http_server/patchable_body.h"

#include <utility>

namespace chepiao::http {
namespace {

// Smaller sections are quicker to change, but each adds about 600 bytes to a search response.
constexpr auto kSectionSize = std::size_t{16} * 1024;
constexpr auto kRoomToGrow = std::size_t{128};

}  // namespace

std::string_view text_items::operator[](std::size_t position) const {
  auto const begin = position == 0 ? 0 : ends[position - 1];
  return std::string_view{text}.substr(begin, ends[position] - begin);
}

patchable_body::patchable_body(text_items const& items, bool may_compress)
    : is_compressed_{may_compress && items.text.size() >= kCompressedSizeMin} {
  auto out = std::string{header()};
  if (!is_compressed_) out.reserve(items.text.size());
  item_sizes_.reserve(items.ends.size());
  auto begin = std::size_t{0};
  for (auto const end : items.ends) {
    item_sizes_.push_back(static_cast<std::uint32_t>(items[item_sizes_.size()].size()));
    auto const is_full = end - begin >= kSectionSize && items.text.size() - end >= kSectionSize / 4;
    if (is_full || item_sizes_.size() == items.ends.size()) {
      sections_.push_back({.items_end = item_sizes_.size()});
      append(out, sections_.back(), std::string_view{items.text}.substr(begin, end - begin));
      begin = end;
    }
  }
  publish(std::move(out));
}

bool patchable_body::replace(std::span<std::size_t const> positions, text_items const& items) {
  auto out = std::string{header()};
  out.reserve(content_->size() + kRoomToGrow);
  auto offset = out.size();
  auto item = std::size_t{0};
  auto next = std::size_t{0};
  auto has_changed = false;
  for (auto& each : sections_) {
    auto const stored = std::string_view{*content_}.substr(offset, each.size);
    offset += each.size;
    auto const has_more = [&] {
      return next < positions.size() && positions[next] < each.items_end;
    };
    auto text = std::string{};
    if (has_more())
      text = is_compressed_ ? inflate_section(stored, each.plain.size) : std::string{stored};
    auto differs = false;
    for (auto at = std::size_t{0}; has_more(); ++next) {
      for (; item < positions[next]; ++item) at += item_sizes_[item];
      differs = differs || text.compare(at, item_sizes_[item], items[next]) != 0;
      text.replace(at, item_sizes_[item], items[next]);
      item_sizes_[item] = static_cast<std::uint32_t>(items[next].size());
    }
    item = each.items_end;
    if (differs) {
      append(out, each, text);
      has_changed = true;
    } else {
      out += stored;
    }
  }
  if (has_changed) publish(std::move(out));
  return has_changed;
}

std::size_t patchable_body::bytes() const {
  return content_->capacity() + kRoomToGrow + (item_sizes_.capacity() * sizeof(std::uint32_t)) +
         (sections_.capacity() * sizeof(section));
}

void patchable_body::append(std::string& out, section& part, std::string_view plain) const {
  auto const begin = out.size();
  if (is_compressed_) {
    part.plain = append_gzip_section(out, plain);
  } else {
    out += plain;
  }
  part.size = out.size() - begin;
}

void patchable_body::publish(std::string out) {
  if (is_compressed_) {
    auto whole = text_checksum{};
    for (auto const& each : sections_) whole.append(each.plain);
    append_gzip_trailer(out, whole);
  }
  if (out.capacity() > out.size() + (2 * kRoomToGrow)) out.shrink_to_fit();
  content_ = std::make_shared<std::string const>(std::move(out));
}

}  // namespace chepiao::http
