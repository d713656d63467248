#include "platform/http_server/patchable_body.h"

#include <numeric>
#include <utility>

namespace chepiao::http {
namespace {

// Smaller sections are quicker to change, but each has an overhead of compressed bytes.
constexpr auto kSectionSize = std::size_t{16} * 1024;
constexpr auto kSectionOverhead = std::size_t{700};  // in a search response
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
  for (auto i = std::size_t{0}; i < items.ends.size(); ++i) {
    item_sizes_.push_back(static_cast<std::uint32_t>(items[i].size()));
  }
  add_section(out, items.text, item_sizes_.size());
  publish(std::move(out));
}

bool patchable_body::replace(std::span<std::size_t const> positions, text_items const& items) {
  auto out = std::string{header()};
  out.reserve(content_->size() + kRoomToGrow);
  auto offset = out.size();
  auto item = std::size_t{0};
  auto next = std::size_t{0};
  auto has_changed = false;
  auto const old_sections = std::exchange(sections_, {});
  sections_.reserve(old_sections.size());
  for (auto const& each : old_sections) {
    auto const stored = std::string_view{*content_}.substr(offset, each.size);
    offset += each.size;
    auto const has_more = [&] {
      return next < positions.size() && positions[next] < each.items_end;
    };
    auto text = std::string{};
    if (has_more())
      text = is_compressed_ ? inflate_section(stored, each.plain.size) : std::string{stored};
    auto changes = std::size_t{0};
    for (auto at = std::size_t{0}; has_more(); ++next) {
      for (; item < positions[next]; ++item) at += item_sizes_[item];
      if (text.compare(at, item_sizes_[item], items[next]) != 0) ++changes;
      text.replace(at, item_sizes_[item], items[next]);
      item_sizes_[item] = static_cast<std::uint32_t>(items[next].size());
    }
    item = each.items_end;
    has_changed = has_changed || changes > 0;
    if (changes == 0) {
      out += stored;
      sections_.push_back(each);
    } else if (changes * kSectionSize < text.size()) {
      add_small_sections(out, text, each.items_end);
    } else {
      add_section(out, text, each.items_end);
    }
  }
  if (has_changed) publish(std::move(out));
  return has_changed;
}

std::size_t patchable_body::bytes() const {
  auto const cuts_max = std::reduce(item_sizes_.begin(), item_sizes_.end()) / kSectionSize;
  return content_->capacity() + kRoomToGrow + (item_sizes_.capacity() * sizeof(std::uint32_t)) +
         sizeof(section) + (cuts_max * (sizeof(section) + kSectionOverhead));
}

void patchable_body::add_small_sections(std::string& out,
                                        std::string_view plain,
                                        std::size_t items_end) {
  auto size = std::size_t{0};
  for (auto item = sections_.empty() ? 0 : sections_.back().items_end; item < items_end; ++item) {
    size += item_sizes_[item];
    if (size >= kSectionSize && plain.size() - size >= kSectionSize / 4) {
      add_section(out, plain.substr(0, size), item + 1);
      plain.remove_prefix(std::exchange(size, 0));
    }
  }
  add_section(out, plain, items_end);
}

void patchable_body::add_section(std::string& out, std::string_view plain, std::size_t items_end) {
  auto& part = sections_.emplace_back(section{.items_end = items_end});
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
