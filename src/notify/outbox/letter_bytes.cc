#include "notify/outbox/letter_bytes.h"

#include <span>

#include "platform/base/bytes.h"

namespace chepiao::outbound {
namespace {

std::string as_text(byte_writer const& out) {
  auto const bytes = out.bytes();
  return {reinterpret_cast<char const*>(bytes.data()), bytes.size()};
}

byte_reader reader_of(std::string_view bytes) {
  return byte_reader{std::as_bytes(std::span{bytes})};
}

// The content is stored like one more fact.
constexpr auto kContentFact = std::string_view{"#content"};

std::string encode_content(email_content const& content) {
  auto out = byte_writer{};
  out.put_text(content.subject);
  for (auto const& block : content.blocks) {
    out.put(block.style);
    out.put_text(block.text);
    out.put_text(block.detail);
    out.put(static_cast<std::uint32_t>(block.rows.size()));
    for (auto const& row : block.rows) {
      out.put_text(row.label);
      out.put_text(row.value);
    }
  }
  return as_text(out);
}

email_content decode_content(std::string_view bytes) {
  auto in = reader_of(bytes);
  auto out = email_content{.subject = std::string{in.get_text()}};
  while (!in.at_end()) {
    auto& block = out.blocks.emplace_back();
    block.style = in.get<block_style>();
    if (block.style > block_style::amounts) {
      throw corrupt_bytes{"an email of a later release"};
    }
    block.text = in.get_text();
    block.detail = in.get_text();
    for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
      auto& row = block.rows.emplace_back();
      row.label = in.get_text();
      row.value = in.get_text();
    }
  }
  return out;
}

}  // namespace

std::string bytes_of(letter const& about) {
  auto out = byte_writer{};
  out.put(about.kind);
  out.put(about.in);
  out.put_text(about.to);
  for (auto const& [name, fact] : about.facts) {
    out.put_text(name);
    out.put_text(fact);
  }
  if (about.content) {
    out.put_text(kContentFact);
    out.put_text(encode_content(*about.content));
  }
  return as_text(out);
}

letter letter_in(std::string_view bytes) {
  auto in = reader_of(bytes);
  auto out = letter{};
  out.kind = in.get<letter_kind>();
  out.in = in.get<language>();
  out.to = in.get_text();
  while (!in.at_end()) {
    auto const name = std::string{in.get_text()};
    if (name == kContentFact) {
      out.content = decode_content(in.get_text());
    } else {
      out.facts[name] = in.get_text();
    }
  }
  if (out.kind > kLastLetterKind || out.in > kLanguages.back()) {
    throw corrupt_bytes{"a letter of another release"};
  }
  return out;
}

std::string bytes_of(letter_trace const& left) {
  auto out = byte_writer{};
  out.put_text(left.to);
  out.put_text(left.said);
  if (!left.title.empty() || !left.booking.empty()) {
    out.put_text(left.title);
  }
  if (!left.booking.empty()) {
    out.put_text(left.booking);
  }
  return as_text(out);
}

letter_trace trace_in(std::string_view bytes) {
  auto in = reader_of(bytes);
  auto out = letter_trace{};
  out.to = in.get_text();
  out.said = in.get_text();
  if (!in.at_end()) {
    out.title = in.get_text();
  }
  if (!in.at_end()) {
    out.booking = in.get_text();
  }
  return out;
}

}  // namespace chepiao::outbound
