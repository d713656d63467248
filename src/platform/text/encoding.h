#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

struct UConverter;

// Detection of text encodings and conversion to UTF-8. Encodings are passed by name.

namespace chepiao {

constexpr auto kUtf8 = std::string_view{"UTF-8"};
constexpr auto kUtf16Le = std::string_view{"UTF-16LE"};
constexpr auto kUtf16Be = std::string_view{"UTF-16BE"};
constexpr auto kGb18030 = std::string_view{"GB18030"};
constexpr auto kWindows1252 = std::string_view{"Windows-1252"};

// U+FFFD, which stands for bytes that cannot be decoded, and U+FEFF.
constexpr auto kUtf8Replacement = std::string_view{"\xEF\xBF\xBD"};
constexpr auto kUtf8Mark = std::string_view{"\xEF\xBB\xBF"};

bool is_ascii_text(std::string_view);

// The standard name of an encoding as a user types it: "utf8", "gbk", "cp1252", or any other that
// ICU knows, such as "big5". Nothing for an unknown one.
std::optional<std::string> encoding_named(std::string_view);

// The encoding that a byte order mark at the start names.
std::optional<std::string_view> marked_encoding(std::string_view bytes);

// The byte order of UTF-16 without a mark, judged by its zero bytes; nothing for other text.
std::optional<std::string_view> unmarked_utf16(std::string_view bytes);

struct detected_encoding {
  std::string_view name = kUtf8;
  bool certain = true;  // false: another encoding is about as likely, or none fits well
};

// Tells UTF-8, UTF-16, GB18030 and Windows-1252 apart. ASCII is UTF-8, and so is UTF-8 with a few
// damaged bytes. Pass `complete = false` when the bytes may end within a character.
detected_encoding detect_encoding(std::string_view bytes, bool complete = true);

// Streaming converter to UTF-8. Each malformed sequence becomes U+FFFD.
class text_decoder {
 public:
  // Throws std::invalid_argument for an unknown encoding.
  explicit text_decoder(std::string_view encoding);

  // Appends to `out`. A character may be split between calls; `last` ends the text.
  void decode(std::string_view bytes, bool last, std::string& out);

 private:
  struct closer {
    void operator()(UConverter*) const;
  };
  std::unique_ptr<UConverter, closer> converter_;
};

// A whole text in UTF-8, without its byte order mark.
std::string to_utf8(std::string_view bytes, std::string_view encoding);

}  // namespace chepiao
