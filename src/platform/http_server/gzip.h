#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "platform/http_server/server.h"

// The gzip content coding. Any thread.

namespace chepiao::http {

// True for "gzip" or "gzip;q=0.5" in Accept-Encoding, but not for "gzip;q=0".
bool accepts_gzip(request const&);

enum class response_coding : std::uint8_t {
  fixed,     // not negotiated
  identity,  // the client does not accept gzip
  gzip,
};

// The size of a compressed response can give away a secret in it to somebody who can repeat the
// request with guesses (BREACH). So only reads are compressed, which hand out no credentials.
// Another site cannot make them as the user, because all cookies are SameSite=Strict.
response_coding coding_for(request const&);

// Compresses a long, successful text response, unless its handler has chosen the coding. It then
// has its own ETag.
void apply_coding(response&, response_coding);

// The ETag, with its quotes, of the compressed form.
std::string gzip_etag(std::string_view plain_etag);
// An If-Match header with the ETags of the plain forms.
std::string with_plain_etags(std::string_view);

// Tuned for speed, since it runs while a request waits.
std::string gzip(std::string_view plain);

inline constexpr auto kCompressedSizeMin = std::size_t{1024};  // less fits in one packet

struct text_checksum {
  std::uint32_t crc = 0;
  std::uint32_t size = 0;

  void append(text_checksum next);
};

// A gzip stream in parts: the header, any number of sections, and the trailer.
inline constexpr auto kGzipHeader = std::string_view{"\x1f\x8b\x08\0\0\0\0\0\0\xff", 10};
text_checksum append_gzip_section(std::string& out, std::string_view plain);
void append_gzip_trailer(std::string& out, text_checksum whole);

// Requires a section that was made from `plain_size` bytes.
std::string inflate_section(std::string_view, std::size_t plain_size);

}  // namespace chepiao::http
