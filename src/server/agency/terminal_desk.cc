#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/limits.h"
#include "agency/service/cloud.h"
#include "agency/service/directory_updates.h"
#include "agency/service/numbers.h"
#include "agency/service/told_by.h"
#include "server/agency/endpoints.h"
#include "server/agency/read_types.h"
#include "server/agency/task_text.h"
#include "server/agency/terminal_json.h"
#include "server/common/json_body.h"

// Terminals, as those who administer their office see them.

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

constexpr auto kHundred = 100;
constexpr auto kSlotsMax = 16;
constexpr auto kTerminalWordMax = std::size_t{64};
constexpr auto kPnrsShown = std::size_t{50};

json::object line_of(asking const& a, offices::terminal const& t) {
  return terminal_json(a.all, t,
                       a.all.tasks.terminals().find(t.id).value_or(bureau::terminal_row{}));
}

// The newest rows of one of a terminal's lists.
struct newest_rows {
  json::array rows;
  bool more = false;
};

newest_rows pnrs_of(asking const& a, agency::terminal_id id, bureau::pnr_use use) {
  auto const found = a.all.tasks.terminals().pnrs(id, use, {.limit = kPnrsShown});
  return {pnrs_json(a.all, found), found.next != 0};
}

newest_rows history_of(asking const& a, agency::terminal_id id) {
  auto const found = a.all.tasks.terminals().history(id, {});
  return {status_changes_json(a.all, found), found.next != 0};
}

newest_rows tasks_of(asking const& a, agency::terminal_id id, std::vector<agency::task_state> in) {
  auto out = json::array{};
  auto const found =
      a.all.tasks.tasks().list({.terminals = {id}, .states = std::move(in)}, {.limit = kPnrsShown});
  for (auto const& each : found.rows) {
    out.push_back(cloud::line_of(a.all, each));
  }
  return {std::move(out), found.next != 0};
}

result<std::uint8_t> small(json_fields const& fields,
                           std::string_view name,
                           std::uint8_t otherwise,
                           int most) {
  return fields.has(name) ? static_cast<std::uint8_t>(TRY(fields.number(name, 1, most)))
                          : otherwise;
}

// An empty text clears the field.
result<std::string> text_or(json::object const& body,
                            std::string_view name,
                            std::string otherwise) {
  auto const* const given = body.if_contains(name);
  if (given == nullptr) {
    return otherwise;
  }
  return *given == json::value("")
             ? std::string{}
             : std::string{TRY(json_fields(body, "").text(name, kTextBytesMax))};
}

// What is not said stays as it is.
result<offices::terminal_details> read(http::request const& request, offices::terminal_details d) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"office", "pid", "name", "kind", "remark", "group", "types", "slots", "queue",
                   "weight", "mode", "addresses", "simple"}));
  if (fields.has("office")) {
    auto const office = agency::office_no::parse(TRY(fields.text("office", kTerminalWordMax)));
    if (!office) return refuse(refusal_code::invalid_field, "office");
    d.terms.office = *office;
  }
  d.pid = TRY(text_or(body, "pid", d.pid));
  d.name = TRY(text_or(body, "name", d.name));
  d.kind = TRY(text_or(body, "kind", d.kind));
  d.remark = TRY(text_or(body, "remark", d.remark));
  d.group = TRY(text_or(body, "group", d.group));
  d.terms.slots = TRY(small(fields, "slots", d.terms.slots, kSlotsMax));
  d.terms.queue_max = TRY(small(fields, "queue", d.terms.queue_max, kHundred));
  d.terms.weight = TRY(small(fields, "weight", d.terms.weight, kHundred));
  if (fields.has("types")) {
    d.terms.types = TRY(read_types(fields, "types"));
  }
  if (fields.has("mode")) {
    auto const mode = offices::terminal_mode_named(TRY(fields.text("mode", kTerminalWordMax)));
    if (!mode) return refuse(refusal_code::invalid_field, "mode");
    d.terms.mode = *mode;
  }
  if (fields.has("simple")) {
    d.terms.is_simple = TRY(fields.flag("simple"));
  }
  if (fields.has("addresses")) {
    d.addresses = TRY(read_addresses(fields, "addresses"));
  }
  return d;
}

}  // namespace

result<told> get_terminal(asking const& a) {
  using enum agency::task_state;
  auto const deleted = a.request.query_value("deleted") == "true" ? deleted_terminals::shown
                                                                  : deleted_terminals::hidden;
  auto const found = TRY(terminal_in(a, deleted));
  auto out = line_of(a, found);
  auto more_in = json::array{};
  auto const add = [&](std::string_view name, newest_rows list) {
    out[name] = std::move(list.rows);
    if (list.more) {
      more_in.emplace_back(name);
    }
  };
  add("queue_now", tasks_of(a, found.id, {assigned, running}));
  add("in_review", tasks_of(a, found.id, {uncertain, manual}));
  add("tasks", tasks_of(a, found.id, {agency::task_state::done, agency::task_state::failed}));
  add("produced_pnrs", pnrs_of(a, found.id, bureau::pnr_use::produced));
  add("ticketed_pnrs", pnrs_of(a, found.id, bureau::pnr_use::ticketed));
  add("history", history_of(a, found.id));
  out["more_in"] = std::move(more_in);
  return told{.body = out};
}

result<told> add_terminal(asking const& a) {
  auto asked = TRY(read(a.request, {.kind = "host"}));
  auto const made = TRY(a.all.back.terminals.add(std::move(asked), a.by()));
  TRY(agency::apply_terminal_terms(a.all, made.id));
  auto const records = a.all.back.now();
  return told{.body = line_of(a, *records->terminals->find_or_deleted(made.id)),
              .status = 201,
              .changed = made.what.text()};
}

result<told> change_terminal(asking const& a) {
  auto const found = TRY(terminal_in(a));
  auto next = TRY(read(a.request, found.details));
  auto const what = TRY(a.all.back.terminals.update(found.id, std::move(next), a.by()));
  TRY(agency::apply_terminal_terms(a.all, found.id));
  auto const records = a.all.back.now();
  return told{.body = line_of(a, *records->terminals->find_or_deleted(found.id)),
              .changed = what.text()};
}

result<told> invite_terminal(asking const& a) {
  auto const found = TRY(terminal_in(a));
  auto const made = TRY(a.all.back.terminals.invite(found.id, a.by()));
  auto const until = a.all.with.time.now() + offices::kInvitationLasts;
  return told{.body = json::object{{"code", made.text}, {"until", time_text(a.all, until)}},
              .changed = made.what.text()};
}

// Their inbox hears when it goes offline.
result<told> watch_terminal(asking const& a) {
  auto const found = TRY(terminal_in(a));
  TRY(told_by<void>(
      [&](auto tell) { a.all.tasks.notices().watch(found.id, a.who, std::move(tell)); }));
  return told{};
}

result<told> unwatch_terminal(asking const& a) {
  auto const found = TRY(terminal_in(a));
  TRY(told_by<void>(
      [&](auto tell) { a.all.tasks.notices().unwatch(found.id, a.who, std::move(tell)); }));
  return told{};
}

result<told> get_screens(asking const& a) {
  auto const found = TRY(terminal_in(a));
  auto out = json::array{};
  for (auto const& each : a.all.back.watch.screens_of(found.id)) {
    auto const is_svg = each.kind == offices::terminal_screen::form::svg;
    out.push_back(json::object{
        {"at", time_text(a.all, each.at)}, {"kind", is_svg ? "svg" : "text"}, {"body", each.body}});
  }
  auto images = json::array{};
  for (auto const& each : a.all.images.list(found.id)) {
    images.push_back(
        json::object{{"image_id", std::to_string(each.number)},
                     {"at", time_text(a.all, each.at())},
                     {"kind", each.header.format == image_format::png ? "png" : "jpeg"},
                     {"width", each.header.width},
                     {"height", each.header.height},
                     {"bytes", each.bytes}});
  }
  return told{.body = json::object{{"screens", out}, {"images", images}}};
}

result<told> ask_for_screen(asking const& a) {
  auto const id = TRY(terminal_in(a)).id;
  TRY(told_by<void>(
      [&](auto done) { a.all.tasks.terminals().ask_for_screenshot(id, std::move(done)); }));
  return told{.changed = "terminal " + a.capture() + ": screen asked for"};
}

}  // namespace chepiao::api::cloud
