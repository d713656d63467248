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
#include "server/common/json_body.h"

// Terminals, as those who administer their office see them.

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

constexpr auto kHundred = 100;
constexpr auto kSlotsMax = 16;
constexpr auto kTerminalWordMax = std::size_t{64};
constexpr auto kPnrsShown = std::size_t{50};

result<offices::terminal> terminal_in(asking const& a) {
  auto const records = a.all.back.now();
  auto const id = id_in<agency::terminal_id>(a.capture());
  auto const where = id ? records->where_is(*id) : std::nullopt;
  return where && a.over.covers(*where) ? result<offices::terminal>{*records->terminals->find(*id)}
                                        : refuse(refusal_code::not_found);
}

json::object line_of(asking const& a, offices::terminal const& t) {
  auto const& d = t.details;
  auto const seen = a.all.back.watch.last_of(t.id);
  auto const work = a.all.tasks.terminals().find(t.id).value_or(bureau::terminal_row{});
  auto const facts = seen ? seen->facts : offices::terminal_facts{};
  return {{"terminal_id", text_of(t.id)},
          {"office", d.terms.office.text()},
          {"pid", d.pid},
          {"name", d.name},
          {"kind", d.kind},
          {"remark", d.remark},
          {"group", d.group},
          {"types", names_of(d.terms.types)},
          {"slots", d.terms.slots},
          {"queue", d.terms.queue_max},
          {"weight", d.terms.weight},
          {"mode", offices::name_of(d.terms.mode)},
          {"addresses", json::value_from(d.addresses.texts())},
          {"enrolled", !t.secret.current.empty()},
          {"online", work.is_online},
          {"waiting", work.waiting},
          {"running", work.running},
          {"done", work.done},
          {"failed", work.failed},
          {"produced", work.produced},
          {"ticketed", work.ticketed},
          {"seen_at", time_text(a.all, seen ? std::optional{seen->seen_at} : std::nullopt)},
          {"version", facts.version},
          {"system", facts.system},
          {"cpu", facts.cpu},
          {"memory", facts.memory},
          {"disk", facts.disk},
          {"commands", facts.commands}};
}

// The newest rows of one of a terminal's lists.
struct newest_rows {
  json::array rows;
  bool more = false;
};

newest_rows pnrs_of(asking const& a, agency::terminal_id id, bureau::pnr_use use) {
  auto out = json::array{};
  auto const found = a.all.tasks.terminals().pnrs(id, use, {.limit = kPnrsShown});
  for (auto const& each : found.rows) {
    out.push_back(json::object{{"pnr", each.pnr.text()},
                               {"task_id", text_of(each.task)},
                               {"tickets", each.tickets},
                               {"at", time_text(a.all, each.at)}});
  }
  return {std::move(out), found.next != 0};
}

newest_rows history_of(asking const& a, agency::terminal_id id) {
  auto out = json::array{};
  auto const found = a.all.tasks.terminals().history(id, {});
  for (auto const& each : found.rows) {
    using enum bureau::terminal_step;
    out.push_back(json::object{{"at", time_text(a.all, each.at)},
                               {"what", each.what == online    ? "online"
                                        : each.what == offline ? "offline"
                                                               : "changed"},
                               {"mode", offices::name_of(each.mode)}});
  }
  return {std::move(out), found.next != 0};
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

result<std::string> text_or(json_fields const& fields,
                            std::string_view name,
                            std::string otherwise) {
  return fields.has(name) ? std::string{TRY(fields.text(name, kTextBytesMax))}
                          : std::move(otherwise);
}

// What is not said stays as it is.
result<offices::terminal_details> read(http::request const& request, offices::terminal_details d) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"office", "pid", "name", "kind", "remark", "group", "types", "slots", "queue",
                   "weight", "mode", "addresses"}));
  if (fields.has("office")) {
    auto const office = agency::office_no::parse(TRY(fields.text("office", kTerminalWordMax)));
    if (!office) return refuse(refusal_code::invalid_field, "office");
    d.terms.office = *office;
  }
  d.pid = TRY(text_or(fields, "pid", d.pid));
  d.name = TRY(text_or(fields, "name", d.name));
  d.kind = TRY(text_or(fields, "kind", d.kind));
  d.remark = TRY(text_or(fields, "remark", d.remark));
  d.group = TRY(text_or(fields, "group", d.group));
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
  if (fields.has("addresses")) {
    d.addresses = TRY(read_addresses(fields, "addresses"));
  }
  return d;
}

}  // namespace

result<told> list_terminals(asking const& a) {
  auto out = json::array{};
  auto const records = a.all.back.now();
  for (auto const* const each : records->terminals_within(a.over)) {
    out.push_back(line_of(a, *each));
  }
  return told{.body = json::object{{"terminals", out}}};
}

result<told> get_terminal(asking const& a) {
  using enum agency::task_state;
  auto const found = TRY(terminal_in(a));
  auto out = line_of(a, found);
  auto more_in = json::array{};
  auto const add = [&](std::string_view name, newest_rows list) {
    out[name] = std::move(list.rows);
    if (list.more) {
      more_in.emplace_back(name);
    }
  };
  add("queue_now", tasks_of(a, found.id, {assigned, running}));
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
  return told{.body = line_of(a, *records->terminals->find(made.id)),
              .status = 201,
              .changed = made.what.text()};
}

result<told> change_terminal(asking const& a) {
  auto const found = TRY(terminal_in(a));
  auto next = TRY(read(a.request, found.details));
  auto const what = TRY(a.all.back.terminals.update(found.id, std::move(next), a.by()));
  TRY(agency::apply_terminal_terms(a.all, found.id));
  auto const records = a.all.back.now();
  return told{.body = line_of(a, *records->terminals->find(found.id)), .changed = what.text()};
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
  return told{.body = json::object{{"screens", out}}};
}

result<told> ask_for_screen(asking const& a) {
  a.all.tasks.terminals().ask_for_screenshot(TRY(terminal_in(a)).id);
  return told{.changed = "terminal " + a.capture() + ": screen asked for"};
}

}  // namespace chepiao::api::cloud
