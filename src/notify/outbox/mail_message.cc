#include "notify/outbox/mail_message.h"

#include <algorithm>
#include <chrono>
#include <vector>

#include <fmt/chrono.h>
#include <fmt/format.h>

#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/utf8.h"

namespace chepiao::outbound {
namespace {

constexpr auto kLine = std::size_t{76};
// 39 bytes are 52 letters of base64; with what stands around them, and "Subject: ", they stay below
// 76.
constexpr auto kWordBytes = std::size_t{39};

std::string in_lines(std::string const& text) {
  auto out = std::string{};
  out.reserve(text.size() + (2 * (text.size() / kLine + 1)));
  for (auto at = std::size_t{0}; at < text.size(); at += kLine) {
    out.append(text, at, kLine).append("\r\n");
  }
  return out;
}

// As much as fits into one word without cutting a letter.
std::size_t word_size(std::string_view text) {
  auto size = std::min(text.size(), kWordBytes);
  while (size > 1 && size < text.size() && is_utf8_continuation(text[size])) {
    --size;
  }
  return size;
}

std::string in_header(mail_address const& who) {
  return who.name.empty() ? who.address : encoded_header(who.name) + " <" + who.address + ">";
}

std::string part(std::string_view boundary, std::string_view type, std::string_view text) {
  return fmt::format(
      "--{}\r\nContent-Type: {}; charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\n{}",
      boundary, type, in_lines(to_base64(chepiao::bytes_of(text))));
}

// What could end a quoted string or a header's line becomes an underscore.
std::string header_safe(std::string text) {
  std::ranges::replace_if(
      text, [](char c) { return c < ' ' || c > '~' || c == '"' || c == '\\'; }, '_');
  return text;
}

std::string file_part(std::string_view boundary,
                      std::string_view disposition,
                      mail_attachment const& file,
                      std::string_view more_headers = {}) {
  return fmt::format(
      "--{}\r\nContent-Type: {}\r\nContent-Transfer-Encoding: base64\r\n{}"
      "Content-Disposition: {}; filename=\"{}\"\r\n\r\n{}",
      boundary, header_safe(file.type), more_headers, disposition, header_safe(file.name),
      in_lines(to_base64(chepiao::bytes_of(file.bytes))));
}

std::string with_files(std::string const& boundary, std::string words, letter_text const& text) {
  auto files = std::string{};
  if (!text.picture.empty()) {
    files += file_part(boundary, "inline", {"picture.png", "image/png", text.picture});
  }
  for (auto const& file : text.attachments) {
    files += file_part(boundary, "attachment", file);
  }
  if (files.empty()) {
    return words;
  }
  return fmt::format(
      "Content-Type: multipart/mixed; boundary=\"{0}\"\r\n\r\n--{0}\r\n{1}{2}--{0}--\r\n", boundary,
      words, files);
}

std::string with_crlf(std::string_view text) {
  auto out = std::string{};
  for (auto end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
    out.append(text.substr(0, end)).append("\r\n");
    text.remove_prefix(end + 1);
  }
  return out.append(text);
}

// RFC 2387: the logo travels with the HTML, so that nothing is loaded from a server.
std::string html_part(std::string const& outer, std::string const& id, letter_text const& text) {
  if (!text.logo) {
    return part(outer, "text/html", with_crlf(text.html));
  }
  auto const inner = "=." + id;
  return fmt::format(
      "--{0}\r\nContent-Type: multipart/related; type=\"text/html\";\r\n boundary=\"{1}\"\r\n\r\n"
      "{2}{3}--{1}--\r\n",
      outer, inner, part(inner, "text/html", with_crlf(text.html)),
      file_part(inner, "inline", *text.logo, fmt::format("Content-ID: <{}>\r\n", kLogoContentId)));
}

}  // namespace

// Always encoded: one rule for all texts, and nothing in them can mean anything in a header.
std::string encoded_header(std::string_view text) {
  auto out = std::string{};
  while (!text.empty()) {
    auto const size = word_size(text);
    out += (out.empty() ? "=?UTF-8?B?" : "\r\n =?UTF-8?B?") +
           to_base64(chepiao::bytes_of(text.substr(0, size))) + "?=";
    text.remove_prefix(size);
  }
  return out;
}

std::string mail_message(mail_head const& head, letter_text const& text) {
  auto const domain = head.from.address.substr(head.from.address.find('@') + 1);
  auto const boundary = "=_" + head.id;  // no line of base64 begins like that
  auto const words = fmt::format(
      "Content-Type: multipart/alternative; boundary=\"{0}\"\r\n\r\n{1}{2}--{0}--\r\n", boundary,
      part(boundary, "text/plain", with_crlf(text.plain)), html_part(boundary, head.id, text));
  auto const date = std::chrono::floor<seconds>(head.at);
  return fmt::format(
      "Date: {:%a, %d %b %Y %H:%M:%S} +0000\r\nFrom: {}\r\nTo: {}\r\nSubject: {}\r\n"
      "Message-ID: <{}@{}>\r\nAuto-Submitted: auto-generated\r\nContent-Language: {}\r\n"
      "MIME-Version: 1.0\r\n{}",
      date, in_header(head.from), in_header(head.to), encoded_header(text.subject), head.id, domain,
      language_tag(head.in), with_files("=+" + head.id, words, text));
}

}  // namespace chepiao::outbound
