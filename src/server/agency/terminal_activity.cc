#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "agency/service/cloud.h"
#include "agency/tasks/terminal_log.h"
#include "contract/agency_activity.h"
#include "contract/agency_admin_activity.h"
#include "contract/agency_admin_terminals.h"
#include "platform/base/await_result.h"
#include "platform/base/enum_table.h"
#include "platform/text/text.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"
#include "server/agency/task_json.h"
#include "server/agency/terminal_json.h"

// The tasks, PNRs, status changes and screens of terminals.

namespace chepiao::api::agencies {
namespace {

// In the order of the enum.
constexpr auto kTerminalStepNames =
    std::to_array<std::string_view>({"changed", "online", "offline"});

contract::AgencyTerminalPnr terminal_pnr_json(request_context const& c,
                                              bureau::terminal_pnr_row const& row) {
  return {.pnr = row.pnr.text(),
          .task_id = text_of(row.task),
          .tickets = row.tickets,
          .at = time_json(c, row.at)};
}

contract::AgencyTerminalChange terminal_change_json(request_context const& c,
                                                    bureau::terminal_event_row const& row) {
  return {.at = time_json(c, row.at),
          .what = enum_entry(kTerminalStepNames, row.what),
          .mode = offices::name_of(row.mode)};
}

// With the first page of each of its lists.
result<contract::AgencyTerminalDetail> get_terminal(request_context const& c,
                                                    contract::GetTerminalQuery const& query) {
  using enum agency::task_state;
  auto const deleted =
      query.deleted == "true" ? deleted_terminals::shown : deleted_terminals::hidden;
  auto const found = TRY(terminal_in(c, deleted));
  auto const id = found.id;
  auto& stores = c.agencies->tasks;
  auto more_in = text_list{};
  auto const list = [&](char const* name, auto const& page, auto const& convert) {
    if (page.next != 0) more_in.emplace_back(name);
    return rows_json(c, page.rows, convert);
  };
  auto const tasks = [&](std::vector<agency::task_state> states) {
    return stores.tasks().list({.terminals = {id}, .states = std::move(states)}, {});
  };
  auto const pnrs = [&](bureau::pnr_use use) { return stores.terminals().pnrs(id, use, {}); };
  return contract::AgencyTerminalDetail{
      .base = terminal_json(c, id),
      .queue_now = list("queue_now", tasks({assigned, running}), task_json),
      .in_review = list("in_review", tasks({uncertain, manual}), task_json),
      .tasks = list("tasks", tasks({done, failed}), task_json),
      .produced_pnrs = list("produced_pnrs", pnrs(bureau::pnr_use::produced), terminal_pnr_json),
      .ticketed_pnrs = list("ticketed_pnrs", pnrs(bureau::pnr_use::ticketed), terminal_pnr_json),
      .history = list("history", stores.terminals().history(id, {}), terminal_change_json),
      .more_in = more_in,
      .watched = stores.notices().is_watching(id, c.caller),
      .manages_office =
          c.agencies->back.now()->administers_all(caller_reach(c), found.details.terms.office)};
}

result<contract::AgencyTerminalPnrs> list_terminal_pnrs(
    request_context const& c, result<contract::ListTerminalPnrsQuery> const& input) {
  auto const id = TRY(terminal_in(c, deleted_terminals::shown)).id;
  auto const query = TRY(input);
  auto const place = TRY(page_at(query.before, query.limit));
  auto const use = query.kind == "produced" ? bureau::pnr_use::produced : bureau::pnr_use::ticketed;
  auto const found = c.agencies->tasks.terminals().pnrs(id, use, place);
  return contract::AgencyTerminalPnrs{.pnrs = rows_json(c, found.rows, terminal_pnr_json),
                                      .next = cursor_json(found.next)};
}

result<contract::AgencyTerminalHistory> list_terminal_history(
    request_context const& c, result<contract::ListTerminalHistoryQuery> const& input) {
  auto const id = TRY(terminal_in(c, deleted_terminals::shown)).id;
  auto const query = TRY(input);
  auto const place = TRY(page_at(query.before, query.limit));
  auto const found = c.agencies->tasks.terminals().history(id, place);
  return contract::AgencyTerminalHistory{.history = rows_json(c, found.rows, terminal_change_json),
                                         .next = cursor_json(found.next)};
}

result<contract::AgencyTerminalEvents> list_terminal_events(
    request_context const& c, contract::AgencyTerminalEventQuery const& query) {
  auto const records = c.agencies->back.now();
  auto terminals = visible_terminals(c, caller_reach(c), *records);
  if (query.terminal) {
    auto const id = TRY(parsed(trimmed(*query.terminal), id_in<agency::terminal_id>, "terminal"));
    std::erase_if(terminals, [&](auto const* each) { return each->id != id; });
  }
  if (query.office) {
    auto const office = TRY(parsed(trimmed(*query.office), agency::office_no::parse, "office"));
    std::erase_if(terminals,
                  [&](auto const* each) { return each->details.terms.office != office; });
  }
  auto filter = bureau::terminal_log_filter{
      .terminals = contract::list_of(terminals, &offices::terminal::id)};
  filter.what =
      TRY(parsed_if(query.what, enum_parser<bureau::terminal_step>(kTerminalStepNames), "what"));
  filter.from = instant_of(query.from);
  filter.until = instant_of(query.until);
  auto const place = TRY(page_at(query.before, query.limit));
  auto const found = c.agencies->tasks.terminal_events().list(filter, place);
  auto out = contract::AgencyTerminalEvents{.events = {}, .next = cursor_json(found.next)};
  for (auto const& each : found.rows) {
    auto const& details = records->terminals->find(each.terminal)->details;
    auto const change = terminal_change_json(c, each.event);
    out.events.push_back({.event_id = std::to_string(each.event.id),
                          .at = change.at,
                          .terminal_id = text_of(each.terminal),
                          .office = details.terms.office.text(),
                          .pid = details.pid,
                          .name = details.name,
                          .what = change.what,
                          .mode = change.mode});
  }
  return out;
}

result<contract::AgencyScreens> get_screens(request_context const& c) {
  auto const id = TRY(terminal_in(c)).id;
  auto out = contract::AgencyScreens{};
  for (auto const& each : c.agencies->back.watch.screens_of(id)) {
    auto const is_svg = each.kind == offices::terminal_screen::form::svg;
    out.screens.push_back(
        {.at = time_json(c, each.at), .kind = is_svg ? "svg" : "text", .body = each.body});
  }
  for (auto const& each : c.agencies->images.list(id)) {
    out.images.push_back({.image_id = std::to_string(each.number),
                          .at = time_json(c, each.at()),
                          .kind = each.header.format == image_format::png ? "png" : "jpeg",
                          .width = each.header.width,
                          .height = each.header.height,
                          .bytes = each.bytes});
  }
  return out;
}

// Only the first bytes were checked, so a browser must never take the file for anything but a
// picture. Every response says nosniff.
result<http::response> get_screen_image(request_context const& c) {
  auto const images = c.agencies->images.list(TRY(terminal_in(c)).id);
  auto const image =
      std::ranges::find(images, number_in(c.path(1)).value_or(0), &agency::screen_image::number);
  auto file = image == images.end() ? std::nullopt : c.agencies->images.read(*image);
  if (!file) return refuse(refusal_code::not_found);
  return http::response{
      .content_type = image->header.format == image_format::png ? "image/png" : "image/jpeg",
      .headers = {{"Cache-Control", "no-store"},
                  {"Content-Security-Policy", "default-src 'none'; sandbox"}},
      .body = *std::move(file)};
}

result<void> request_screen(request_context const& c) {
  auto const id = TRY(terminal_in(c)).id;
  c.audit_summary = "terminal " + c.path() + ": screen asked for";
  return await_result<void>(
      [&](auto done) { c.agencies->tasks.terminals().ask_for_screenshot(id, std::move(done)); });
}

}  // namespace

void add_terminal_activity_endpoints(endpoint_table& table) {
  add_scoped<op::getTerminal>(table, get_terminal);
  add_scoped<op::listTerminalPnrs>(table, list_terminal_pnrs);
  add_scoped<op::listTerminalHistory>(table, list_terminal_history);
  add_scoped<op::listOwnTerminalEvents, op::listTerminalEvents>(table, list_terminal_events);
  add_scoped<op::getTerminalScreens>(table, get_screens);
  add_scoped<op::getScreenImage>(table, get_screen_image);
  add_scoped<op::askForScreen>(table, request_screen);
}

}  // namespace chepiao::api::agencies
