#include "server/agency/terminal_screens.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <boost/json.hpp>

#include "agency/service/cloud.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/json_fields.h"

namespace chepiao::api::cloud {
namespace {

// Base64 as libraries write it: in lines, or as a data URL.
result<std::string> decode_image(std::string_view text) {
  if (text.starts_with("data:")) {
    text.remove_prefix(std::min(text.find(','), text.size() - 1) + 1);
  }
  auto compact = std::string{text};
  std::erase_if(compact, [](char c) { return c == '\n' || c == '\r'; });
  auto const bytes = from_base64_lenient(compact);
  if (!bytes) {
    return refuse(refusal_code::invalid_field, "screen.body");
  }
  if (bytes->size() > agency::kImageBytesMax) {
    return refuse(refusal_code::body_too_large, "screen.body");
  }
  return std::string{chars_of(*bytes)};
}

result<screen_upload> accept_image(agency_cloud& all, image_format format, std::string_view text) {
  auto reservation = all.images.reserve(text.size());
  if (!reservation) {
    return refuse(refusal_code::overloaded);
  }
  auto file = TRY(decode_image(text));
  auto const header = read_image_header(file);
  if (!header || header->format != format ||
      std::max(header->width, header->height) > agency::kImageSideMax) {
    return refuse(refusal_code::invalid_field, "screen.body");
  }
  return std::make_shared<pending_image const>(
      pending_image{*header, std::move(file), std::move(reservation)});
}

}  // namespace

result<screen_upload> accept_screen(agency_cloud& all,
                                    agency::terminal_id id,
                                    boost::json::value const& given) {
  constexpr auto kKindBytesMax = std::size_t{16};
  auto const fields = TRY(json_fields::of(given, "screen"));
  TRY(fields.only({"kind", "body"}));
  auto const kind = lower_case(TRY(fields.text("kind", kKindBytesMax)));
  auto const is_jpeg = kind == "jpeg" || kind == "jpg";
  if (kind != "text" && kind != "svg" && kind != "png" && !is_jpeg) {
    return refuse(refusal_code::invalid_field, "screen.kind");
  }
  auto const* const body = given.as_object().if_contains("body");
  if (body == nullptr || !body->is_string()) {
    return refuse(refusal_code::invalid_field, "screen.body");
  }
  if (kind == "png" || is_jpeg) {
    return accept_image(all, is_jpeg ? image_format::jpeg : image_format::png, body->as_string());
  }
  using form = offices::terminal_screen::form;
  auto screen = offices::terminal_screen{.at = all.with.time.now(),
                                         .kind = kind == "svg" ? form::svg : form::text,
                                         .body = std::string{body->as_string()}};
  std::erase(screen.body, '\r');
  TRY(all.back.watch.show(id, screen));
  all.screens.add(id, screen);
  return screen_upload{};
}

result<void> store_screen(agency_cloud& all,
                          agency::terminal_id id,
                          result<screen_upload> const& accepted) {
  if (!accepted) {
    return std::unexpected{accepted.error()};
  }
  auto const& image = *accepted;
  return image ? all.images.add(id, image->header, image->file, all.with.time.now())
               : result<void>{};
}

}  // namespace chepiao::api::cloud
