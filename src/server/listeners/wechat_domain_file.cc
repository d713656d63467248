#include "server/listeners/wechat_domain_file.h"

#include <cstdint>
#include <memory>
#include <stdexcept>
#include <string>
#include <utility>

#include "platform/base/io.h"
#include "platform/text/byte_view.h"

namespace chepiao::app {

http::handler with_wechat_domain_file(http::handler pages,
                                      std::optional<std::filesystem::path> const& file) {
  constexpr auto kBytesMax = std::uint64_t{4096};
  if (!file) return pages;
  auto path = "/" + file->filename().string();
  auto const is_named_right = path.starts_with("/MP_verify_") && path.ends_with(".txt");
  auto const bytes = is_named_right ? system_io{}.read(*file, kBytesMax) : std::nullopt;
  if (!bytes) {
    throw std::runtime_error{
        "--wechat-domain-file must be the MP_verify_*.txt from WeChat, with its name unchanged"};
  }
  return [pages = std::move(pages), path = std::move(path), text = std::string{chars_of(*bytes)}](
             http::request const& request, std::unique_ptr<http::responder> reply) {
    if (request.method != "GET" || request.path != path) return pages(request, std::move(reply));
    auto response = http::response{.content_type = "text/plain; charset=utf-8"};
    response.body = text;
    reply->respond(std::move(response));
  };
}

}  // namespace chepiao::app
