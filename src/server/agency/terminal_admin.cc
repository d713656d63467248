#include "server/agency/terminal_admin.h"

#include <algorithm>
#include <utility>

#include <boost/json.hpp>

#include "agency/service/cloud.h"
#include "agency/service/directory_updates.h"
#include "agency/service/numbers.h"
#include "server/agency/terminal_json.h"

namespace chepiao::api::cloud {

result<told> list_terminal_pnrs(asking const& a) {
  auto const terminal = TRY(terminal_in(a, deleted_terminals::shown));
  auto const kind = a.request.query_value("kind").value_or("produced");
  if (kind != "produced" && kind != "ticketed") {
    return refuse(refusal_code::invalid_field, "kind");
  }
  auto const use = kind == "produced" ? bureau::pnr_use::produced : bureau::pnr_use::ticketed;
  auto const place = TRY(place_in(a.request));
  auto const found = a.all.tasks.terminals().pnrs(terminal.id, use, place);
  return told{.body = paged("pnrs", pnrs_json(a.all, found), found.next)};
}

result<told> list_terminal_history(asking const& a) {
  auto const terminal = TRY(terminal_in(a, deleted_terminals::shown));
  auto const place = TRY(place_in(a.request));
  auto const found = a.all.tasks.terminals().history(terminal.id, place);
  return told{.body = paged("history", status_changes_json(a.all, found), found.next)};
}

// Only the first bytes were checked, so a browser must never take the file for anything but a
// picture. Every response says nosniff.
result<told> get_screen_image(asking const& a) {
  auto const images = a.all.images.list(TRY(terminal_in(a)).id);
  auto const image =
      std::ranges::find(images, number_in(a.capture(1)).value_or(0), &agency::screen_image::number);
  auto file = image == images.end() ? std::nullopt : a.all.images.read(*image);
  if (!file) {
    return refuse(refusal_code::not_found);
  }
  auto const is_png = image->header.format == image_format::png;
  return told{.file = http::response{
                  .content_type = is_png ? "image/png" : "image/jpeg",
                  .headers = {{"Cache-Control", "no-store"},
                              {"Content-Security-Policy", "default-src 'none'; sandbox"}},
                  .body = *std::move(file)}};
}

result<told> create_terminal_secret(asking const& a) {
  auto const id = TRY(terminal_in(a)).id;
  auto const made =
      TRY(a.all.back.terminals.renew_secret(id, offices::old_secret::ends_now, a.by()));
  return told{.body = boost::json::object{{"terminal_id", text_of(id)}, {"secret", made.text}},
              .changed = made.what.text()};
}

result<told> delete_terminal(asking const& a) {
  auto const id = TRY(terminal_in(a)).id;
  return told{.changed = TRY(agency::delete_terminal(a.all, id, a.by())).text()};
}

}  // namespace chepiao::api::cloud
